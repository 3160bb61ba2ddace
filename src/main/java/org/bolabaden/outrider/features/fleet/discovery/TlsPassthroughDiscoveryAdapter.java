package org.bolabaden.outrider.features.fleet.discovery;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.settings.DiscoverySettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.LocalOnlyRouterReasons;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.LocalPassthroughSharingPolicy;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.NodePublicEntryPoints;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.OneAtATimeRelays;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughPeers;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRouteClassifier;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRouting;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.UnavailablePassthroughCopies;
import org.bolabaden.outrider.features.fleet.discovery.routes.LocalOnlyRouter;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeAddresses;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.TraefikCapabilities;
import org.bolabaden.outrider.features.fleet.discovery.services.TcpRouterHosts;
import org.bolabaden.outrider.features.fleet.ownership.AbsentNodes;
import org.bolabaden.outrider.features.fleet.ownership.HostNameOwnershipRules;
import org.bolabaden.outrider.features.fleet.traefik.HopProbeRouters;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostResolver;

/** Gives the decision on passthrough names what discovery knows of this node's Traefik and of the fleet. Pure. */
public final class TlsPassthroughDiscoveryAdapter {

    private TlsPassthroughDiscoveryAdapter() {}

    /**
     * Works out which names this node's Traefik shares for passing through.
     *
     * @param resolved the addresses of the nodes that are given by name
     */
    public static PassthroughRouteClassifier classifier(
            TraefikPollResult traefik, Configuration configured, Map<String, List<InetAddress>> resolved) {
        Registry registry = configured.registry();
        NodeSettings settings = configured.settings();
        LocalPassthroughSharingPolicy policy = new LocalPassthroughSharingPolicy(
                new LocalOnlyRouterReasons(registry.nameOf(settings.node()), registry.discovery(), traefik.config()),
                new HostNameOwnershipRules(registry, AbsentNodes.ALL_ALIVE),
                NodeAddresses.of(settings, registry, resolved),
                HopProbeRouters.canBeWritten(settings.templates()));
        Optional<String> clients = NodePublicEntryPoints.find(
                        traefik.edge(), settings.traefik(), traefik.config().entryPoints())
                .names()
                .secure();
        return new PassthroughRouteClassifier(traefik.config(), traefik.version(), clients, policy);
    }

    /** Describes the other nodes, as far as passing connections through needs it. */
    public static PassthroughPeers peers(
            Configuration configured, HopChoices hops, UnavailablePassthroughCopies unavailable) {
        Set<String> claimed = hops.routesByNode().values().stream()
                .flatMap(TlsPassthroughDiscoveryAdapter::claimedHosts)
                .collect(Collectors.toSet());
        Map<NodeName, PassthroughPeers.Peer> peers = new TreeMap<>();
        hops.routesByNode().forEach((node, nodeRoutes) -> peers.put(node, peer(nodeRoutes, claimed, hops.probes())));
        OneAtATimeRelays relays = relayPort(configured.settings(), hops)
                .map(port ->
                        OneAtATimeRelays.of(unavailable.holders(), hops.self(), peers, port, hops.haproxyAnswers()))
                .orElse(OneAtATimeRelays.NONE);
        peers.remove(hops.self());
        HostNameOwnershipRules rules = new HostNameOwnershipRules(configured.registry(), AbsentNodes.ALL_ALIVE);
        Map<NodeName, Set<String>> refused = new TreeMap<>();
        hops.routesByNode()
                .forEach((node, nodeRoutes) -> refused.put(
                        node,
                        claimedHosts(nodeRoutes)
                                .filter(host -> rules.whyNot(host, node).isPresent())
                                .collect(Collectors.toSet())));
        return new PassthroughPeers(
                        hops.self(),
                        hops.nodes().peers().keySet(),
                        peers,
                        refused,
                        hops.nodes().ofAll(),
                        unavailable)
                .with(relays);
    }

    /** Relays need a Traefik that shares HAProxy's loopback, and the socket by which sessions are ended. */
    private static Optional<Integer> relayPort(NodeSettings settings, HopChoices hops) {
        return settings.discovery()
                .map(DiscoverySettings::hopBind)
                .filter(bind -> bind.host().startsWith("127.")
                        && settings.haproxy().socket().isPresent()
                        && !hops.targets().isEmpty())
                .map(Endpoint::port);
    }

    private static Stream<String> claimedHosts(NodeRoutes nodeRoutes) {
        return nodeRoutes.passthrough().claims().stream()
                .map(route -> route.name().host());
    }

    private static PassthroughPeers.Peer peer(NodeRoutes nodeRoutes, Set<String> claimed, HopProbeSnapshot snapshot) {
        Endpoint edge = Endpoint.of(nodeRoutes.edge());
        return new PassthroughPeers.Peer(
                NodeAddresses.addresses(Stream.of(edge.host()), snapshot.resolved()).stream()
                        .findFirst()
                        .map(address -> new Endpoint(HostResolver.text(address), edge.port())),
                nodeRoutes.passthrough(),
                httpsHosts(nodeRoutes).filter(claimed::contains).collect(Collectors.toSet()),
                nodeRoutes
                        .capabilities()
                        .map(capabilities -> capabilities.entryPoints().toString())
                        .orElse(""),
                nodeRoutes.capabilities().filter(TraefikCapabilities::quiet).isPresent());
    }

    /** Returns the hosts for which the node has an HTTPS router, whether it shares that router or keeps it local. */
    private static Stream<String> httpsHosts(NodeRoutes nodeRoutes) {
        return Stream.concat(
                        nodeRoutes.routes().stream()
                                .filter(TcpRouterHosts::servesHttps)
                                .map(NodeRoute::host),
                        nodeRoutes.localOnly().stream()
                                .filter(TcpRouterHosts::servesHttps)
                                .map(NodeRoutes.UnsharedRouter::host))
                .map(ClaimedHost::text);
    }

    /**
     * Returns the routers that no other node serves: the HTTP routers of the list that are not passed through, and the
     * TCP and UDP routers that are not.
     */
    public static List<LocalOnlyRouter> localOnly(List<LocalOnlyRouter> byHttp, PassthroughRouting passthrough) {
        return Stream.concat(
                        byHttp.stream().filter(one -> !passthrough.hasJudged(one.router()) || isPlain(one)),
                        passthrough.kept().stream()
                                .map(one -> new LocalOnlyRouter(
                                        one.router(), one.rule(), one.reason(), List.of(), List.of(), one.unasked())))
                .toList();
    }

    /**
     * Returns true for a router at the plain HTTP entry point. Traefik splits a router by entry point, and only the
     * parts with TLS are passed through.
     */
    private static boolean isPlain(LocalOnlyRouter router) {
        return router.forPeers().stream().anyMatch(part -> part.schemes().contains(EntryPointScheme.HTTP));
    }
}
