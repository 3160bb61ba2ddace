package org.bolabaden.outrider.core.config;

import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.AuthMiddlewarePresence;
import org.bolabaden.outrider.core.config.routes.ClientIpRequirements;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.names.ClaimedHost;

/** Builds a service that containers' labels gave to the Traefik of some nodes, with good defaults. */
public final class DiscoveredServices {
    private final String host;
    private TraefikEntryPointNames entryPoints = TraefikEntryPointNames.UNKNOWN;
    private final List<Node> nodes = new ArrayList<>();
    private String rule;
    private String path = "/";
    private int priority;
    private boolean secure = true;
    private boolean plain;
    private boolean http2;
    private boolean sticky;
    private boolean ownerOnly;
    private HopRouterSettings.HopKind hopKind = HopRouterSettings.HopKind.HEADERS;
    private List<String> allowed = List.of();
    private CopyPolicy copyPolicy = CopyPolicy.UNSAID;
    private AuthMiddlewarePresence auth = AuthMiddlewarePresence.NONE;

    private record Node(String name, boolean local, String edge) {}

    private DiscoveredServices(String host) {
        this.host = host;
        rule = "Host(`" + host + "`)";
        priority = rule.length() - 1;
    }

    /** One that its owners answer for at that host. */
    public static DiscoveredServices of(String host) {
        return new DiscoveredServices(host);
    }

    /** Another node has it, and takes clients there. */
    public DiscoveredServices at(String node, String edge) {
        nodes.add(new Node(node, false, edge));
        return this;
    }

    /** This node has it. */
    public DiscoveredServices here(String node, String edge) {
        nodes.add(new Node(node, true, edge));
        return this;
    }

    /** Its rule, a path that this takes, and the priority of the routers that others get for it. */
    public DiscoveredServices rule(String other, String matching, int below) {
        rule = other;
        path = matching;
        priority = below;
        return this;
    }

    /** Over plain HTTP besides. */
    public DiscoveredServices alsoPlain() {
        plain = true;
        return this;
    }

    /** Over plain HTTP alone. */
    public DiscoveredServices onlyPlain() {
        plain = true;
        secure = false;
        return this;
    }

    public DiscoveredServices http2() {
        http2 = true;
        return this;
    }

    public DiscoveredServices auth(AuthMiddlewarePresence other) {
        auth = other;
        return this;
    }

    public DiscoveredServices sticky() {
        sticky = true;
        return this;
    }

    public DiscoveredServices allowing(String... addresses) {
        allowed = List.of(addresses);
        return this;
    }

    /** Its owners have to see the client's address. */
    public DiscoveredServices ownerOnly() {
        ownerOnly = true;
        return this;
    }

    public DiscoveredServices oneAtATime() {
        copyPolicy = CopyPolicy.ONE_AT_A_TIME;
        return this;
    }

    public DiscoveredServices by(HopRouterSettings.HopKind other) {
        hopKind = other;
        return this;
    }

    private HopRouterSettings variant(EntryPointScheme scheme, List<Backend> backends) {
        boolean here = nodes.stream().anyMatch(Node::local);
        ClientIpRequirements requirements = new ClientIpRequirements(allowed, ownerOnly, false);
        Map<NodeName, URI> edges = new LinkedHashMap<>();
        backends.stream()
                .filter(backend -> !backend.local())
                .forEach(backend -> edges.put(
                        backend.node(),
                        scheme == EntryPointScheme.HTTPS
                                ? backend.url().orElseThrow()
                                : URI.create("http://" + backend.address())));
        return new HopRouterSettings(
                scheme,
                priority,
                here ? OptionalInt.of(priority + 2) : OptionalInt.empty(),
                List.of(),
                Optional.empty(),
                requirements,
                Optional.of(new HopRouterSettings.Guard(priority + 2, requirements, List.of()))
                        .filter(_ -> here && requirements.matter()),
                edges,
                hopKind,
                List.of());
    }

    /** This node's entry point for HTTPS has TLS settings. */
    public DiscoveredServices inheritingTls() {
        entryPoints = new TraefikEntryPointNames(Optional.of("websecure"), Optional.empty(), true, false);
        return this;
    }

    public Service build() {
        ServiceName name = new ServiceName(host);
        List<Backend> backends = nodes.stream()
                .map(node -> DiscoveredServiceBackendFactory.of(
                        new DiscoveredServiceBackendFactory.ProbeRequest(
                                name,
                                host,
                                Optional.of(path),
                                new ClientIpRequirements(allowed, ownerOnly, false),
                                false,
                                false,
                                Optional.empty(),
                                false,
                                Optional.empty()),
                        new NodeName(node.name()),
                        node.local(),
                        URI.create(node.edge()),
                        Optional.empty(),
                        TestBackends.SCHEDULE))
                .toList();
        List<HopRouterSettings> variants = Stream.of(EntryPointScheme.values())
                .filter(scheme -> scheme == EntryPointScheme.HTTPS ? secure : plain)
                .map(scheme -> variant(scheme, backends))
                .toList();
        DiscoveredRoute route = new DiscoveredRoute(
                "app",
                rule,
                new ClaimedHost(host),
                host,
                path,
                auth,
                http2,
                sticky,
                variants,
                entryPoints,
                Instant.EPOCH,
                List.of(),
                copyPolicy,
                Optional.empty());
        return new Service(
                name,
                RegistrySection.HTTP,
                List.of(),
                OptionalInt.empty(),
                BalanceAlgorithm.ROUNDROBIN,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                backends,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.of(route));
    }
}
