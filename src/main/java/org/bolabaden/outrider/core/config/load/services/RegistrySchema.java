package org.bolabaden.outrider.core.config.load.services;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.load.checks.CheckSchema;
import org.bolabaden.outrider.core.config.load.checks.DeclaredHealthCheck;
import org.bolabaden.outrider.core.config.load.common.RestrictedSchema;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.DecodedMapping;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.DictionarySchema;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;
import org.bolabaden.outrider.core.config.yaml.ValueWithPosition;

/** Describes services.yaml, and the files that it includes. */
public final class RegistrySchema {
    private static final ScalarSchema<Integer> FORMAT = ScalarSchemas.wholeNumber("a version of this format", 1, 1);
    private static final Key<Integer> VERSION = Key.optional("version", FORMAT, "The version of the format: 1.");
    public static final Key<List<ValueWithPosition<String>>> INCLUDE = Key.optional(
            "include",
            new ListSchema<>(
                    IncludePattern.SCHEMA.located(), 0, "a list of paths or globs such as [\"services.d/*.yaml\"]"),
            "More files with the same keys, relative to this one. `*`, `?`, `[]` and `**` are allowed.");
    static final Key<String> ADDRESS = Key.optional(
            "address", RestrictedSchema.host(ScalarSchemas.HOST), "Where the node is reached, if not by its name.");
    static final Key<List<DictionarySchema.Row<String, DecodedValuesByKey>>> NODES = Key.optional(
            "nodes",
            new DictionarySchema<>(
                    ScalarSchemas.HOST,
                    FixedKeyMappingSchema.of(
                            "a mapping such as {address: 10.8.0.1}, or {}",
                            List.of(ADDRESS, MaintenanceSchema.KEY),
                            mapping -> mapping),
                    "a mapping of nodes"),
            "The nodes: their names and addresses.");

    private static final Key<DeclaredHealthCheck> CHECK =
            Key.optional("check", CheckSchema.SCHEMA, "The keys that every check inherits.");
    private static final Schema<DeclaredHealthCheck> OF_SECTION = FixedKeyMappingSchema.of(
            "a mapping with check",
            List.of(CHECK),
            mapping -> mapping.get(CHECK).orElse(DeclaredHealthCheck.NOTHING));
    private static final Key<DeclaredHealthCheck> OF_HTTP =
            Key.optional("http", OF_SECTION, "What http services inherit. Overrides the general defaults.");
    private static final Key<DeclaredHealthCheck> OF_TCP =
            Key.optional("tcp", OF_SECTION, "What tcp services inherit. Overrides the general defaults.");
    static final Key<DecodedValuesByKey> DEFAULTS = Key.optional(
            "defaults",
            FixedKeyMappingSchema.of(
                    "a mapping with check, actions, http or tcp",
                    List.of(CHECK, ActionsSchema.KEY, OF_HTTP, OF_TCP),
                    mapping -> mapping),
            "What all services inherit.");
    static final Key<Boolean> ALLOW_SHRINK = ScalarSchemas.flag(
            "allow_shrink",
            false,
            "Allow removing more than half of the services or backends. Without it such a change needs confirmation.");
    static final Key<DiscoverySchema.Written> DISCOVERY = Key.optional(
            "discovery", DiscoverySchema.OF_REGISTRY, "Rules for the services discovered from container labels.");
    private static final Key<List<DictionarySchema.Row<String, DecodedValuesByKey>>> HTTP = Key.optional(
            "http",
            new DictionarySchema<>(SiteSchema.HOST, ServiceSchema.HTTP, "a mapping of host names to services"),
            "Services that clients reach by host name.");
    private static final Key<List<DictionarySchema.Row<String, DecodedValuesByKey>>> TCP = Key.optional(
            "tcp",
            new DictionarySchema<>(ServiceSchema.TCP_NAME, ServiceSchema.TCP, "a mapping of names to services"),
            "Services that clients reach by port.");

    private static final String NO_UDP =
            "is not supported, because HAProxy does not proxy UDP; use udp routers in Traefik's file"
                    + " provider, or a DNS record for each node that has the service";

    /** The schema of services.yaml itself. */
    public static final FixedKeyMappingSchema<DecodedRegistryFile> ROOT = FixedKeyMappingSchema.checked(
                    "a file that begins with version: 1",
                    List.of(VERSION, INCLUDE, ALLOW_SHRINK, NODES, DEFAULTS, DISCOVERY, HTTP, TCP),
                    RegistrySchema::build)
            .refusing(Map.of("udp", NO_UDP));

    /** The schema of a file that services.yaml includes. */
    public static final FixedKeyMappingSchema<DecodedRegistryFile> INCLUDED = FixedKeyMappingSchema.checked(
                    "a mapping with http, tcp, nodes or include",
                    List.of(VERSION, INCLUDE, NODES, HTTP, TCP),
                    RegistrySchema::build)
            .refusing(Map.of(
                    "udp",
                    NO_UDP,
                    "defaults",
                    "is not allowed in an included file, expected it only in the main file",
                    "discovery",
                    "is not allowed in an included file, expected it only in the main file",
                    "allow_shrink",
                    "is not allowed in an included file, expected it only in the main file"));

    // The suffix that makes a read pool's name from the name of its service.
    private static final String ENDING = "-ro";

    private RegistrySchema() {}

    /** What the checks of a section's services inherit. */
    static DeclaredHealthCheck inherited(DecodedValuesByKey defaults, RegistrySection section) {
        Key<DeclaredHealthCheck> own = switch (section) {
            case HTTP -> OF_HTTP;
            case TCP -> OF_TCP;
        };
        return defaults.get(CHECK)
                .orElse(DeclaredHealthCheck.NOTHING)
                .under(defaults.get(own).orElse(DeclaredHealthCheck.NOTHING));
    }

    private static Optional<DecodedRegistryFile> build(DecodedMapping mapping) {
        List<DecodedServiceEntry> services = new ArrayList<>();
        mapping.list(HTTP).forEach(row -> services.add(service(RegistrySection.HTTP, row)));
        mapping.list(TCP).forEach(row -> {
            DecodedServiceEntry service = service(RegistrySection.TCP, row);
            services.add(service);
            row.value()
                    .located(RedisPrimarySchema.READ_POOL)
                    .flatMap(pool -> readPool(service, pool, mapping.cursor().errors()))
                    .ifPresent(services::add);
        });
        return Optional.of(new DecodedRegistryFile(mapping, List.copyOf(services)));
    }

    private static DecodedServiceEntry service(
            RegistrySection section, DictionarySchema.Row<String, DecodedValuesByKey> row) {
        ValueWithPosition<String> name = row.name();
        // A wildcard cannot be a name in HAProxy, a metric or a URL. So it becomes the service's host, and the service
        // is named after an example host that matches it.
        DecodedValuesByKey keys = name.value().contains("*")
                ? DecodedValuesByKey.of(
                                SiteSchema.HOSTS, new ValueWithPosition<>(List.of(name), name.position(), name.path()))
                        .under(row.value())
                : row.value().detached();
        return new DecodedServiceEntry(
                new ValueWithPosition<>(
                        new ServiceName(HostPattern.sample(name.value())), name.position(), name.path()),
                section,
                row.value().located(ServiceSchema.PORT),
                keys,
                Optional.empty());
    }

    private static Optional<DecodedServiceEntry> readPool(
            DecodedServiceEntry service, ValueWithPosition<DecodedValuesByKey> pool, ErrorCollector errors) {
        ServiceName primary = service.name().value();
        String name = primary.value() + ENDING;
        if (ServiceSchema.TCP_NAME.parse(name).isEmpty()) {
            errors.add(
                    pool,
                    "the service's name is too long for a read pool, expected at most "
                            + (ServiceSchema.MAX_NAME - ENDING.length()) + " characters");
            return Optional.empty();
        }
        return Optional.of(new DecodedServiceEntry(
                new ValueWithPosition<>(new ServiceName(name), pool.position(), pool.path()),
                RegistrySection.TCP,
                pool.value().located(RedisPrimarySchema.PORT),
                service.keys(),
                Optional.of(
                        new DecodedServiceEntry.ReadsOf(primary, pool.value().get(RedisPrimarySchema.MAX_LAG)))));
    }
}
