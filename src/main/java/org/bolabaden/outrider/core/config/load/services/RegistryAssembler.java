package org.bolabaden.outrider.core.config.load.services;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.BackendProtocol;
import org.bolabaden.outrider.core.config.BackendTls;
import org.bolabaden.outrider.core.config.DiscoveredHostnameSettings;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.HaproxyBackendOverride;
import org.bolabaden.outrider.core.config.LocalInterfaceAddresses;
import org.bolabaden.outrider.core.config.Node;
import org.bolabaden.outrider.core.config.NodeLookup;
import org.bolabaden.outrider.core.config.OneBackendRule;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.load.checks.CheckKind;
import org.bolabaden.outrider.core.config.load.checks.CheckKinds;
import org.bolabaden.outrider.core.config.load.checks.DeclaredHealthCheck;
import org.bolabaden.outrider.core.config.load.services.BackendSchema.RawBackend;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.DuplicateNameChecker;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.ValueWithPosition;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.names.HostResolver;

/** Combines the files of a registry. It checks that names are unique, and fills in inherited values. */
public final class RegistryAssembler {
    // The size limit of a registry, which allows 6,000 services with three backends each.
    private static final int MAX_SIZE = 30_000;
    private static final int SERVICE_SIZE = 2;

    /** Every node keeps connections to every other, so their number has a limit of its own. */
    public static final int MAX_NODES = 1_000;

    private final NodeSettings settings;
    private final ErrorCollector errors;
    private final List<DecodedServiceEntry> services = new ArrayList<>();
    private final Map<NodeName, Node> nodes = new LinkedHashMap<>();
    private final DuplicateNameChecker nodeNames;
    private final ServiceOverlapValidator overlaps;
    private final HealthCheckMemoryLimit checkMemory;
    private DecodedValuesByKey defaults = DecodedValuesByKey.NONE;
    private DiscoverySchema.Written discovered = DiscoverySchema.Written.NOTHING;
    private boolean discovers;
    private int size;
    private boolean allowShrink;

    /**
     * Begins an empty registry.
     *
     * @param settings this node's name and the fallback defaults of checks
     */
    public RegistryAssembler(NodeSettings settings, ErrorCollector errors) {
        this.settings = settings;
        this.errors = errors;
        this.nodeNames = new DuplicateNameChecker("duplicate node", errors);
        this.overlaps = new ServiceOverlapValidator(errors);
        this.checkMemory = new HealthCheckMemoryLimit(errors);
    }

    public void add(DecodedRegistryFile file) {
        defaults = file.keys().get(RegistrySchema.DEFAULTS).orElse(defaults);
        discovered = file.keys().get(RegistrySchema.DISCOVERY).orElse(discovered);
        discovers |= file.keys().has(RegistrySchema.DISCOVERY);
        allowShrink |= file.keys().value(RegistrySchema.ALLOW_SHRINK);
        file.keys().list(RegistrySchema.NODES).forEach(row -> {
            if (nodeNames.claim(NodeLookup.lower(row.name().value()), row.name())) {
                NodeName name = new NodeName(row.name().value());
                nodes.put(
                        name,
                        new Node(
                                name,
                                row.value().get(RegistrySchema.ADDRESS),
                                row.value().list(MaintenanceSchema.KEY)));
                if (nodes.size() == MAX_NODES + 1) {
                    errors.add(
                            row.name(),
                            "more than " + MAX_NODES + " nodes, expected fewer; divide them into separate fleets");
                }
            }
        });
        for (DecodedServiceEntry service : file.services()) {
            size += SERVICE_SIZE + service.keys().list(ServiceSchema.BACKENDS).size();
            if (isTooLarge()) {
                errors.add(
                        service.name(),
                        "services.yaml is too large once this service is added, expected at most " + MAX_SIZE
                                + " backends in all its files, counting an overhead of " + SERVICE_SIZE
                                + " backends per service; divide the services among several groups of nodes");
                services.clear();
                return;
            }
            services.add(service);
        }
    }

    /**
     * Returns whether the registry has exceeded its size limit. That was reported, and no more files should be read.
     */
    public boolean isTooLarge() {
        return size > MAX_SIZE;
    }

    /**
     * Makes the registry of all files that were added.
     *
     * @param shared may replace a finished service by an equal one
     */
    public Registry build(String version, UnaryOperator<Service> shared) {
        overlaps.claim(services);
        DependsOnValidator.check(services, errors);
        LocalInterfaceAddresses machine = LocalInterfaceAddresses.read();
        NodeLookup lookup = new NodeLookup(nodes.values(), directHosts(), settings.node(), machine::has);
        ProxyLoopDetector loops = ProxyLoopDetector.here(settings, machine::has);
        boolean usesOneBackend = OneBackendRule.holdsOn(settings);
        Map<ServiceName, Service> built = new LinkedHashMap<>();
        for (RegistrySection section : RegistrySection.values()) {
            services.stream()
                    .filter(service ->
                            service.section() == section && service.keys().has(ServiceSchema.BACKENDS))
                    .takeWhile(_ -> !checkMemory.isExhausted())
                    .forEach(service -> build(service, lookup, built)
                            .map(made -> usesOneBackend ? PrimaryDetectionSettingsParser.withDefault(made) : made)
                            .map(made -> made.withPortConflicts(loops.among(made)))
                            .ifPresent(made -> {
                                SiteSchema.verify(made, service.keys(), errors);
                                overlaps.agree(made, service.name());
                                built.putIfAbsent(made.name(), shared.apply(made));
                            }));
        }
        HealthCheckDefinition.Schedule schedule = RegistrySchema.inherited(defaults, RegistrySection.HTTP)
                .common(settings.healthChecks().schedule(), lookup::addressOf)
                .schedule();
        return new Registry(
                version,
                nodes,
                built,
                allowShrink,
                new DiscoveryRules(discovered.names(), discovered.harmless(), schedule, hosts(lookup)),
                HopConfig.among(peerAddresses(lookup)),
                entries(lookup),
                ActionsSchema.of(defaults));
    }

    /** Returns the other nodes' IP addresses, as far as the file has them. Only discovery resolves names. */
    private List<String> peerAddresses(NodeLookup lookup) {
        return nodes.values().stream()
                .filter(node -> !lookup.isSelf(node.name()))
                .flatMap(node -> node.address().flatMap(HostName::literal).stream())
                .map(HostResolver::text)
                .distinct()
                .sorted()
                .toList();
    }

    public boolean followsHaproxy() {
        return settings.haproxy().followed();
    }

    private Map<String, HaproxyBackendOverride> entries(NodeLookup lookup) {
        HaproxyBackendOverrideCollector entries = new HaproxyBackendOverrideCollector(followsHaproxy(), errors);
        services.stream()
                .filter(entries::accepts)
                .takeWhile(_ -> !checkMemory.isExhausted())
                .forEach(service -> entries.add(service, check(service, lookup), lookup));
        return entries.all();
    }

    /** Returns the settings of the hosts whose backends come from container labels. */
    private Map<String, DiscoveredHostnameSettings> hosts(NodeLookup lookup) {
        DiscoveredServiceOverrides hosts = new DiscoveredServiceOverrides(
                discovers || settings.discovery().isPresent(), nodes.keySet(), lookup, errors);
        services.stream()
                .filter(service -> DiscoveredServiceOverrides.has(service) && !followsHaproxy())
                .takeWhile(_ -> !checkMemory.isExhausted())
                .forEach(service -> hosts.add(
                        service, service.keys().located(ServiceSchema.CHECK).map(own -> check(service, lookup))));
        return hosts.all();
    }

    private List<String> directHosts() {
        return services.stream()
                .flatMap(service -> service.keys().list(ServiceSchema.BACKENDS).stream())
                .map(ValueWithPosition::value)
                .filter(backend -> backend.url().isEmpty())
                .map(backend -> backend.endpoint().host())
                .toList();
    }

    private Optional<Service> build(DecodedServiceEntry service, NodeLookup lookup, Map<ServiceName, Service> earlier) {

        return service.readsOf().isEmpty()
                ? Optional.of(build(service, lookup))
                : new PrimaryDetectionSettingsParser(lookup, errors)
                        .readPool(
                                service,
                                service.readsOf().flatMap(of -> Optional.ofNullable(earlier.get(of.service()))));
    }

    private Service build(DecodedServiceEntry service, NodeLookup lookup) {
        DecodedValuesByKey keys = service.keys();
        HealthCheckDefinition check = check(service, lookup);
        BackendProtocol protocol = BackendProtocolSchema.of(service, check);
        BackendTls tls = BackendProtocolSchema.tls(service, check, protocol);
        DuplicateNameChecker endpoints = new DuplicateNameChecker("duplicate backend", errors);
        List<Backend> backends = new ArrayList<>();
        for (ValueWithPosition<RawBackend> written : keys.list(ServiceSchema.BACKENDS)) {
            Endpoint at = written.value().endpoint();
            if (endpoints.claim(
                    new Endpoint(NodeLookup.lower(at.host()), at.port()),
                    new ValueWithPosition<>(at, written.position(), written.path()))) {
                backends.add(backend(
                        new BackendId(service.name().value(), at), written.value(), tls, check, protocol, lookup));
            }
        }
        return new Service(
                service.name().value(),
                service.section(),
                keys.list(ServiceSchema.ALIASES).stream()
                        .map(ValueWithPosition::value)
                        .toList(),
                service.boundPort(),
                keys.value(ServiceSchema.BALANCE),
                keys.get(ServiceSchema.CACHE),
                new PrimaryDetectionSettingsParser(lookup, errors).method(keys, check, backends),
                keys.list(ServiceSchema.DEPENDS_ON).stream()
                        .map(ValueWithPosition::value)
                        .toList(),
                keys.list(MaintenanceSchema.KEY),
                backends,
                Optional.empty(),
                List.of(),
                keys.get(ServiceSchema.MIDDLEWARES),
                Optional.empty(),
                SiteSchema.of(keys, lookup),
                CopyPolicy.UNSAID,
                Optional.empty(),
                keys.has(ServiceSchema.BALANCE),
                keys.get(ServiceSchema.STANDBYS),
                ActionsSchema.of(defaults).under(ActionsSchema.of(keys)));
    }

    private HealthCheckDefinition check(DecodedServiceEntry service, NodeLookup lookup) {
        DeclaredHealthCheck own = service.keys().get(ServiceSchema.CHECK).orElse(DeclaredHealthCheck.NOTHING);
        DeclaredHealthCheck all =
                RegistrySchema.inherited(defaults, service.section()).under(own);
        CheckKind kind = all.kind().orElse(CheckKinds.of(service.section()));
        if (own.kind().isEmpty()) {
            own.refuseUnfit(kind, errors);
        }
        if (all.parts().isEmpty()) {
            return single(all, kind, service, lookup);
        }
        DeclaredHealthCheck.Parts several = all.parts().get();
        List<HealthCheckDefinition> parts = several.checks().stream()
                .map(part -> part(all.baseForParts(kind), part, service, lookup))
                .toList();
        HealthCheckDefinition.Common common = all.common(settings.healthChecks().schedule(), lookup::addressOf);
        Duration timeout = parts.stream()
                .map(part -> part.schedule().timeout())
                .max(Comparator.naturalOrder())
                .orElseThrow();
        return new HealthCheckDefinition.Several(
                new HealthCheckDefinition.Common(
                        new HealthCheckDefinition.Schedule(common.schedule().interval(), timeout),
                        common.address(),
                        common.port()),
                several.mode(),
                parts);
    }

    private HealthCheckDefinition part(
            DeclaredHealthCheck base, DeclaredHealthCheck written, DecodedServiceEntry service, NodeLookup lookup) {
        DeclaredHealthCheck whole = base.under(written);
        CheckKind kind = whole.kind().orElseThrow();
        if (written.kind().isEmpty()) {
            written.refuseUnfit(kind, errors);
        }
        return single(whole, kind, service, lookup);
    }

    private HealthCheckDefinition single(
            DeclaredHealthCheck check, CheckKind kind, DecodedServiceEntry service, NodeLookup lookup) {
        HealthCheckDefinition made =
                check.resolve(kind, service.name(), settings.healthChecks().schedule(), lookup::addressOf, errors);
        checkMemory.add(service, made);
        return made;
    }

    private static Backend backend(
            BackendId id,
            RawBackend written,
            BackendTls tls,
            HealthCheckDefinition check,
            BackendProtocol protocol,
            NodeLookup lookup) {
        String host = id.endpoint().host();
        NodeName node = written.url().isPresent() ? lookup.nodeOfUrl(host) : lookup.nodeOf(host);
        Endpoint address = new Endpoint(lookup.addressOf(host), id.endpoint().port());
        return new Backend(
                id, node, address, lookup.isSelf(node), written.weight(), written.url(), tls, check, protocol);
    }
}
