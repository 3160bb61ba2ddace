package org.bolabaden.outrider.fleet.discovery.hops;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.routes.EntryPointScheme;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.connectivity.BrokenPeerLinkDetector;
import org.bolabaden.outrider.fleet.discovery.connectivity.HaproxyHopProber;
import org.bolabaden.outrider.fleet.discovery.connectivity.HopProbeResult;
import org.bolabaden.outrider.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.fleet.discovery.connectivity.PeerEntryPointProber;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.fleet.discovery.routes.TraefikCapabilities;
import org.bolabaden.outrider.support.names.Endpoint;

/** Says what this node has to test and to watch of its hops. Pure. */
record HopProbeTargets(HopChoices choices) {
    /** Describes the other nodes for the {@link BrokenPeerLinkDetector}. */
    Map<NodeName, BrokenPeerLinkDetector.Other> linked() {
        Map<NodeName, BrokenPeerLinkDetector.Other> others = new TreeMap<>();
        choices.routesByNode()
                .forEach((node, nodeRoutes) -> choices.resolved(Endpoint.of(nodeRoutes.edge()))
                        .ifPresent(edge -> others.put(
                                node,
                                new BrokenPeerLinkDetector.Other(
                                        edge,
                                        nodeRoutes.capabilities().map(TraefikCapabilities::links),
                                        choices.probes()
                                                .through()
                                                .contains(new NodeEntryPoint(node, EntryPointScheme.HTTPS))))));
        others.remove(choices.self());
        return others;
    }

    /**
     * Returns the entry points that this node has to test. A node without a direct link is left out, so
     * that it is tested anew as soon as the link is back.
     */
    Map<NodeEntryPoint, PeerEntryPointProber.Request> ownerRequests() {
        Map<NodeEntryPoint, PeerEntryPointProber.Request> requests = new TreeMap<>();
        Stream.concat(choices.entryPoints(), new HaproxyToLocalTraefikHop(choices).entryPoints())
                .filter(entryPoint -> !isMissing(entryPoint.node()))
                .forEach(entryPoint -> choices.address(entryPoint)
                        .ifPresent(address -> requests.put(
                                entryPoint,
                                new PeerEntryPointProber.Request(
                                        address,
                                        choices.routesOf(entryPoint)
                                                .capabilities()
                                                .filter(TraefikCapabilities::provable)
                                                .map(capabilities -> capabilities
                                                        .entryPoints()
                                                        .get(entryPoint.scheme()))
                                                .map(Object::toString),
                                        choices.areSetUpForProxy(entryPoint),
                                        choices.routesOf(entryPoint)
                                                .capabilities()
                                                .filter(TraefikCapabilities::quiet)
                                                .isPresent()))));
        return requests;
    }

    private boolean isMissing(NodeName node) {
        return choices.detour(node).isPresent()
                && choices.own()
                        .filter(nodeRoutes -> nodeRoutes.links().unreached().contains(node))
                        .isPresent();
    }

    /**
     * Returns what to test through this node's own Traefik and HAProxy: the other nodes' entry points that accept the
     * PROXY header according to {@code results}, each with its host names.
     */
    HaproxyHopProber.Request listenerRequest(Endpoint bind, Map<NodeEntryPoint, HopProbeResult> results) {
        Map<NodeEntryPoint, List<String>> hosts = new TreeMap<>();
        choices.entryPoints()
                .filter(entryPoint -> choices.wantsProxy(entryPoint)
                        && Optional.ofNullable(results.get(choices.entered(entryPoint)))
                                .filter(HopProbeResult::carries)
                                .isPresent())
                .forEach(entryPoint -> hosts.put(
                        entryPoint,
                        choices.routesOf(entryPoint).routes().stream()
                                .filter(route -> route.gone().isEmpty()
                                        && route.variant(entryPoint.scheme()).isPresent())
                                // A pattern is the likeliest to lack its certificate, and only the first names are
                                // tried.
                                .sorted(Comparator.comparing(
                                        route -> route.host().isPattern()))
                                .map(NodeRoute::probeHost)
                                .distinct()
                                .toList()));
        if (!hosts.isEmpty()) {
            new HaproxyToLocalTraefikHop(choices)
                    .forWebSockets()
                    .filter(choices::takesProxy)
                    .forEach(own -> hosts.put(own, List.of()));
        }
        List<Endpoint> ownEdges = choices.own().map(nodeRoutes -> Endpoint.of(nodeRoutes.edge())).stream()
                .flatMap(edge -> Stream.concat(
                        choices.resolved(edge).stream(), Stream.of(new Endpoint("127.0.0.1", edge.port()))))
                .toList();
        return new HaproxyHopProber.Request(bind, choices.probes().key(), ownEdges, hosts);
    }
}
