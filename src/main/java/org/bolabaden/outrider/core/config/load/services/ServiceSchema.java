package org.bolabaden.outrider.core.config.load.services;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.BalanceAlgorithm;
import org.bolabaden.outrider.core.config.CachePolicy;
import org.bolabaden.outrider.core.config.load.checks.CheckSchema;
import org.bolabaden.outrider.core.config.load.checks.DeclaredHealthCheck;
import org.bolabaden.outrider.core.config.load.common.RestrictedSchema;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.load.common.TraefikNameSchemas;
import org.bolabaden.outrider.core.config.load.services.BackendSchema.RawBackend;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.DecodedMapping;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.DurationText;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;
import org.bolabaden.outrider.core.config.yaml.ValueWithPosition;

/** Describes the keys under a service's name, in both the http and the tcp section. */
final class ServiceSchema {

    /** How many characters a tcp service's name may have. */
    static final int MAX_NAME = 253;

    static final ScalarSchema<String> TCP_NAME = ScalarSchemas.matching(
            "the name of a tcp service",
            "1 to " + MAX_NAME + " letters, digits, dots, hyphens or underscores",
            "[A-Za-z0-9][A-Za-z0-9._-]{0," + (MAX_NAME - 1) + "}");

    private static final Schema<List<ValueWithPosition<RawBackend>>> SOME_BACKENDS = new ListSchema<>(
            new RestrictedSchema<>(
                            BackendSchema.SCHEMA,
                            (rightsCheck, backend) ->
                                    rightsCheck.ofHost(backend.endpoint().host()))
                    .located(),
            1,
            "a list of at least one backend");
    static final Key<List<ValueWithPosition<RawBackend>>> BACKENDS = Key.optional(
            "backends",
            SOME_BACKENDS,
            "Where the service runs. Backends on this node serve first. Required, except with haproxy.follow.");
    private static final Key<List<ValueWithPosition<RawBackend>>> HTTP_BACKENDS = Key.optional(
            "backends",
            SOME_BACKENDS,
            "Where the service runs. Default: where [labels](labels.md) say; the service may then have only check, balance, maintenance and nodes.");
    static final Key<List<ValueWithPosition<String>>> NODES = Key.optional(
            "nodes",
            new ListSchema<>(ScalarSchemas.HOST.located(), 1, "a list of nodes"),
            "For a service without backends: the only nodes whose containers may serve it.");
    static final Key<BalanceAlgorithm> BALANCE = Key.optional(
                    "balance",
                    ScalarSchemas.word("a load-balancing algorithm", BalanceAlgorithm.class),
                    "How new requests or sessions are spread. Without this key, a tcp service"
                            + " [uses one backend](services.md#several-backends-of-a-tcp-service).")
            .byDefault(BalanceAlgorithm.ROUNDROBIN, BalanceAlgorithm.ROUNDROBIN.key());
    static final Key<DeclaredHealthCheck> CHECK =
            Key.optional("check", CheckSchema.SCHEMA, "How the backends are checked. What is left out is inherited.");
    static final Key<List<ValueWithPosition<String>>> ALIASES = Key.optional(
            "aliases",
            new ListSchema<>(SiteSchema.HOST.located(), 0, SiteSchema.MAX_HOSTS, "a list of host names"),
            "More host names of the service.");
    static final Key<CachePolicy> CACHE = Key.optional(
            "cache",
            ScalarSchema.text(
                    "a cache policy",
                    "a scope (static or all) and a duration from 1s to 365d, such as \"static, 10m\"",
                    ServiceSchema::cache,
                    schema -> schema.put(
                            "pattern", "^((static|all) *, *)?([0-9]{1,9}(ms|s|m|h|d))+( *, *(static|all))?$")),
            "What HAProxy, CDNs and browsers may cache, and for how long: \"static, 10m\" (images, styles, scripts,"
                    + " fonts) or \"all, 10m\" (HAProxy: every response that allows caching; Traefik: same as"
                    + " static).");
    static final Key<List<String>> MIDDLEWARES = Key.optional(
            "middlewares",
            new ListSchema<>(TraefikNameSchemas.MIDDLEWARE, 0, "a list of middlewares"),
            "Traefik middlewares that each request passes first, such as authentication:"
                    + " [auth@file]. Write [] to declare that none is needed.");
    static final Key<Integer> PORT = Key.optional(
            "port", ScalarSchemas.PORT, "The port that HAProxy binds on every node. Required with backends.");
    static final Key<Boolean> IGNORE =
            ScalarSchemas.flag("ignore", false, "With haproxy.follow: leave HAProxy's backend of this name alone.");
    static final Key<Boolean> STANDBYS = Key.optional(
            "standbys",
            IGNORE.schema(),
            "The check tests for a role, so a backend that responds but fails it is a"
                    + " [standby](services.md#standbys). Default: inferred from the check.");

    static final Key<List<ValueWithPosition<ServiceName>>> DEPENDS_ON = Key.optional(
            "depends_on",
            new ListSchema<>(TCP_NAME.map(ServiceName::new).located(), 0, "a list of services"),
            "Services that this one needs. While one of them is down, warnings about this one are muted.");

    static final FixedKeyMappingSchema<DecodedValuesByKey> HTTP = FixedKeyMappingSchema.<DecodedValuesByKey>checked(
                    "a mapping with backends",
                    with(SiteSchema.OF_HTTP, HTTP_BACKENDS, ALIASES, CACHE, MIDDLEWARES, NODES),
                    ServiceSchema::http)
            .refusing(Map.of(
                    "port",
                    "belongs to tcp services, an http service is found by its host name",
                    "sentinel",
                    "belongs to tcp services",
                    "primary",
                    "belongs to tcp services",
                    "read_pool",
                    "belongs to tcp services",
                    "accept_proxy",
                    "applies to all http services of a node, expected it under haproxy in watcher.yaml, or"
                            + " proxyProtocol at Traefik's entry point"));

    static final FixedKeyMappingSchema<DecodedValuesByKey> TCP = FixedKeyMappingSchema.<DecodedValuesByKey>checked(
                    "a mapping with port and backends",
                    with(
                            SiteSchema.OF_TCP,
                            BACKENDS,
                            PORT,
                            RedisPrimarySchema.SENTINEL,
                            RedisPrimarySchema.PRIMARY,
                            RedisPrimarySchema.READ_POOL),
                    mapping -> {
                        if (mapping.has(BACKENDS) && !mapping.has(PORT)) {
                            mapping.error("'port' is missing, expected "
                                    + PORT.schema().expected());
                        }
                        RedisPrimarySchema.verify(mapping);
                        return Optional.of(mapping);
                    })
            .refusing(Map.of(
                    "aliases",
                    "belongs to http services, a tcp service is found by its port",
                    "cache",
                    "belongs to http services",
                    "hosts",
                    "belongs to http services, expected sni for a tcp service",
                    "middlewares",
                    "belongs to http services"));

    private ServiceSchema() {}

    private static List<Key<?>> with(List<Key<?>> site, Key<?> backends, Key<?>... own) {
        return Stream.<List<Key<?>>>of(
                        List.of(own),
                        List.of(
                                BALANCE,
                                CHECK,
                                STANDBYS,
                                IGNORE,
                                ActionsSchema.KEY,
                                BackendProtocolSchema.TLS,
                                DEPENDS_ON,
                                MaintenanceSchema.KEY,
                                backends),
                        site)
                .flatMap(List::stream)
                .toList();
    }

    private static Optional<DecodedValuesByKey> http(DecodedMapping mapping) {
        if (mapping.has(BACKENDS)) {
            mapping.error(NODES, "cannot be combined with 'backends', expected one of the two");
        } else {
            Stream.concat(
                            Stream.<Key<?>>of(ALIASES, CACHE, MIDDLEWARES, BackendProtocolSchema.TLS, DEPENDS_ON),
                            SiteSchema.OF_HTTP.stream())
                    .forEach(key -> mapping.error(
                            key,
                            "applies only to a service with backends, expected this setting in the"
                                    + " containers' labels"));
        }
        return Optional.of(mapping);
    }

    private static Optional<CachePolicy> cache(String text) {
        List<String> parts = List.of(text.split(" *, *", -1));
        List<Duration> times = parts.stream()
                .flatMap(part -> DurationText.parse(part).stream())
                .toList();
        List<CachePolicy.Scope> scopes = Stream.of(CachePolicy.Scope.values())
                .filter(scope -> parts.contains(scope.key()))
                .toList();
        if (times.size() != 1 || scopes.size() > 1 || times.size() + scopes.size() != parts.size()) {
            return Optional.empty();
        }
        CachePolicy.Scope scope = scopes.isEmpty() ? CachePolicy.Scope.STATIC : scopes.getFirst();
        return Optional.of(new CachePolicy(scope, times.getFirst()));
    }
}
