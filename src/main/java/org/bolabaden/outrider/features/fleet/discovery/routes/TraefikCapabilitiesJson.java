package org.bolabaden.outrider.features.fleet.discovery.routes;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopSecret;
import org.bolabaden.outrider.core.config.values.AddressRange;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeLinkReport;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.json.JsonRecordCodec;
import org.bolabaden.outrider.support.json.SkipIfInvalidRecord;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.names.HostName;

/** Writes and reads {@link TraefikCapabilities} as JSON. Invalid entries are left out when reading. */
@RegisterForReflection(ignoreNested = false)
record TraefikCapabilitiesJson(
        boolean provable,
        boolean quiet,
        boolean carries,
        Optional<String> mark,
        List<Wildcard> wideRouters,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> unlistedPatterns,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> unservedHosts,
        Optional<Summary> summary,
        List<String> tlsOptions,
        List<String> unreached,
        Map<String, String> detours,
        Optional<EntryPoint> https,
        Optional<EntryPoint> http)
        implements JsonRecord {
    private static final int MAX = 1_000;

    record Wildcard(String router, String rule, int priority, String scheme) implements JsonRecord {
        static Wildcard of(WildcardRouter one) {
            return new Wildcard(
                    one.router(),
                    one.rule().map(Rule::text).orElse(""),
                    one.priority(),
                    one.scheme().word());
        }

        WildcardRouter toRouter() {
            return new WildcardRouter(
                    router,
                    Optional.of(rule)
                            .filter(_ -> NodeRouteValidator.isName(rule)
                                    && Rule.fault(rule, Protocol.HTTP).isEmpty())
                            .map(Rule::asWritten),
                    priority,
                    scheme.equals(EntryPointScheme.HTTP.word()) ? EntryPointScheme.HTTP : EntryPointScheme.HTTPS);
        }
    }

    record Port(
            String port,
            String name,
            String definitions,
            String settings,
            List<String> middlewares,
            List<String> guards)
            implements SkipIfInvalidRecord {}

    record Summary(boolean installed, List<Port> ports) implements JsonRecord {
        static Summary of(EntryPointSummary summary) {
            return new Summary(
                    summary.installed(),
                    summary.ports().stream()
                            .map(one -> new Port(
                                    one.port(),
                                    one.name(),
                                    one.definitions(),
                                    one.settings(),
                                    one.middlewares(),
                                    one.accessControl()))
                            .toList());
        }

        EntryPointSummary toSummary() {
            return new EntryPointSummary(
                    installed,
                    ports.stream()
                            .limit(MAX)
                            .filter(one ->
                                    NodeRouteValidator.isName(one.port + one.name + one.definitions + one.settings))
                            .map(one -> new EntryPointSummary.Port(
                                    one.port,
                                    one.name,
                                    names(one.middlewares),
                                    names(one.guards),
                                    one.definitions,
                                    one.settings))
                            .toList());
        }
    }

    record EntryPoint(
            String tlsOptions,
            List<String> trusted,
            List<String> proxyTrusted,
            List<String> guards,
            List<String> refusedCharacters,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean hidesClients)
            implements JsonRecord {
        static Optional<EntryPoint> of(TraefikCapabilities all, EntryPointScheme scheme) {
            return Optional.ofNullable(all.entryPoints().get(scheme))
                    .map(one -> new EntryPoint(
                            one.tlsOptions(),
                            one.trusted(),
                            one.proxyTrusted(),
                            one.accessControl(),
                            one.refusedCharacters(),
                            one.hidesClients()));
        }

        TraefikCapabilities.OfEntryPoint toEntryPoint() {
            return new TraefikCapabilities.OfEntryPoint(
                    ranges(trusted),
                    ranges(proxyTrusted),
                    names(guards),
                    names(refusedCharacters),
                    NodeRouteValidator.isName(tlsOptions) ? tlsOptions : "",
                    hidesClients);
        }
    }

    static JsonNode write(TraefikCapabilities all) {
        Map<String, String> detours = new TreeMap<>();
        all.links().detours().forEach((node, via) -> detours.put(node.value(), via.value()));
        return JsonRecordCodec.tree(new TraefikCapabilitiesJson(
                all.provable(),
                all.quiet(),
                all.carries(),
                all.secret().map(HopSecret::secret),
                all.wildcards().stream().map(Wildcard::of).toList(),
                all.patterns().unlisted().stream().map(ClaimedHost::text).toList(),
                all.patterns().unserved().stream().map(ClaimedHost::text).toList(),
                Optional.of(all.summary())
                        .filter(summary -> !summary.ports().isEmpty())
                        .map(Summary::of),
                List.copyOf(all.tlsOptions()),
                all.links().unreached().stream().map(NodeName::value).toList(),
                detours,
                EntryPoint.of(all, EntryPointScheme.HTTPS),
                EntryPoint.of(all, EntryPointScheme.HTTP)));
    }

    static Optional<TraefikCapabilities> read(JsonNode json) {
        return JsonRecordCodec.readIfValid(json, TraefikCapabilitiesJson.class)
                .map(TraefikCapabilitiesJson::toCapabilities);
    }

    private TraefikCapabilities toCapabilities() {
        Map<EntryPointScheme, TraefikCapabilities.OfEntryPoint> entryPoints = new EnumMap<>(EntryPointScheme.class);
        https.ifPresent(one -> entryPoints.put(EntryPointScheme.HTTPS, one.toEntryPoint()));
        http.ifPresent(one -> entryPoints.put(EntryPointScheme.HTTP, one.toEntryPoint()));
        return new TraefikCapabilities(
                provable,
                quiet,
                carries,
                wideRouters.stream().limit(MAX).map(Wildcard::toRouter).toList(),
                names(tlsOptions),
                entryPoints,
                links(),
                mark.flatMap(HopSecret::parse),
                new WildcardHostReport(hosts(unlistedPatterns), hosts(unservedHosts)),
                summary.map(Summary::toSummary).orElse(EntryPointSummary.UNKNOWN));
    }

    private NodeLinkReport links() {
        return new NodeLinkReport(
                unreached.stream()
                        .filter(HostName::isValid)
                        .limit(MAX)
                        .map(NodeName::new)
                        .collect(Collectors.toSet()),
                detours.entrySet().stream()
                        .filter(one -> HostName.isValid(one.getKey()) && HostName.isValid(one.getValue()))
                        .limit(MAX)
                        .collect(Collectors.toMap(
                                one -> new NodeName(one.getKey()), one -> new NodeName(one.getValue()))));
    }

    private static List<ClaimedHost> hosts(List<String> all) {
        return all.stream()
                .map(ClaimedHost::new)
                .filter(ClaimedHost::isFull)
                .limit(MAX)
                .toList();
    }

    private static List<String> names(List<String> all) {
        return all.stream().filter(NodeRouteValidator::isName).limit(MAX).toList();
    }

    private static List<String> ranges(List<String> all) {
        return all.stream()
                .filter(range -> AddressRange.parse(range).isPresent())
                .limit(MAX)
                .toList();
    }
}
