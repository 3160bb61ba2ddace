package org.bolabaden.outrider.features.fleet.discovery.hops;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.BrokenPeerLinkDetector;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HaproxyHopProber;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.PeerEntryPointProber;
import org.bolabaden.outrider.features.fleet.discovery.routes.TraefikCapabilities;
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
                .filter(entryPoint -> choices.isProvable(entryPoint) && !isMissing(entryPoint.node()))
                .forEach(entryPoint -> choices.address(entryPoint)
                        .ifPresent(address -> requests.put(
                                entryPoint,
                                new PeerEntryPointProber.Request(
                                        address,
                                        choices.settingsOf(entryPoint).toString(),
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

    /** Returns what to test of this node's HAProxy: the entry points that its file has. */
    HaproxyHopProber.Request listenerRequest(Endpoint bind) {
        Set<NodeEntryPoint> entryPoints = choices.targets().isEmpty()
                ? Set.of()
                : Stream.concat(choices.entryPoints(), new HaproxyToLocalTraefikHop(choices).returning())
                        .filter(choices::takesProxy)
                        .collect(Collectors.toSet());
        List<Endpoint> ownEdges = choices.own().map(nodeRoutes -> Endpoint.of(nodeRoutes.edge())).stream()
                .flatMap(edge -> Stream.concat(
                        choices.resolved(edge).stream(), Stream.of(new Endpoint("127.0.0.1", edge.port()))))
                .toList();
        return new HaproxyHopProber.Request(bind, choices.probes().key(), ownEdges, entryPoints);
    }
}
