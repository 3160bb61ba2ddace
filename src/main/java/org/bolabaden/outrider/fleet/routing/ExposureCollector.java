package org.bolabaden.outrider.fleet.routing;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.routes.NodeAddresses;
import org.bolabaden.outrider.fleet.docker.Container;
import org.bolabaden.outrider.fleet.docker.LabelledNames;
import org.bolabaden.outrider.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.fleet.docker.OutriderLabels;
import org.bolabaden.outrider.fleet.ownership.FleetExposure;
import org.bolabaden.outrider.fleet.ownership.NodeExposure;
import org.bolabaden.outrider.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.fleet.routing.reports.ConfiguredNodes;
import org.bolabaden.outrider.fleet.routing.reports.FleetRouteClaims;

/** The step of {@link FleetRoutingCalculator} that finds which nodes and sites are public. Pure. */
record ExposureCollector(FleetRoutingInput input, ConfiguredNodes nodes, Map<NodeName, NodeExposure> before) {
    /** A peer that is out of reach keeps its last report, and one that has never answered is judged by its address. */
    FleetExposure of(NodeAddresses addresses, FleetRouteClaims claims) {
        Map<NodeName, NodeExposure> all = new TreeMap<>(before);
        input.peers().exposures().forEach((peer, reported) -> all.compute(peer, (_, _) -> reported.orElse(null)));
        NodeSettings settings = input.configured().settings();

        addresses.peers().forEach((peer, its) -> {
            if (settings.isOfAFleet() && !input.peers().exposures().containsKey(peer)) {
                all.putIfAbsent(
                        peer, new NodeExposure(its.stream().anyMatch(NodeExposure::isPublicIpv4), false, List.of()));
            }
        });
        all.keySet().retainAll(nodes.peers());
        all.put(
                nodes.self(),
                new NodeExposure(
                        isPublic(settings, addresses), settings.declaredPublic().isPresent(), published(claims)));
        return new FleetExposure(
                nodes.self(), all, addresses.ofAll(), !nodes.peers().isEmpty());
    }

    /** A command that has not read the interfaces goes by what the sidecar has saved. */
    private boolean isPublic(NodeSettings settings, NodeAddresses addresses) {
        Optional<List<InetAddress>> interfaces = input.own().publicAddresses();
        return NodeExposure.isPublic(
                        settings, Stream.concat(interfaces.orElse(List.of()).stream(), addresses.own().stream()))
                || (interfaces.isEmpty()
                        && settings.declaredPublic().isEmpty()
                        && last().filter(NodeExposure::isPublic).isPresent());
    }

    /** A site whose container has stopped stays as it was, so that its clients can wait for the successor. */
    private List<String> published(FleetRouteClaims claims) {
        List<Container> running =
                input.own().docker().map(LocalPublishedServices::running).orElse(List.of());
        List<String> earlier = last().map(NodeExposure::published).orElse(List.of());
        List<LabelledNames> labelled = names(running.stream().filter(OutriderLabels::isPublic));
        List<LabelledNames> all = earlier.isEmpty() ? List.of() : names(running.stream());
        return claims.all().stream()
                .filter(claim -> claim.node().equals(nodes.self()) && claim.hasHost())
                .filter(claim -> make(labelled, claim)
                        || (earlier.contains(claim.host().text())
                                && !make(all, claim)
                                && all.stream()
                                        .noneMatch(
                                                names -> names.name(claim.host().text()))))
                .map(claim -> claim.host().text())
                .distinct()
                .sorted()
                .toList();
    }

    private static List<LabelledNames> names(Stream<Container> containers) {
        return containers.map(LabelledNames::of).toList();
    }

    private static boolean make(List<LabelledNames> containers, RouteClaim claim) {
        return containers.stream().anyMatch(names -> names.make(claim));
    }

    private Optional<NodeExposure> last() {
        return Optional.ofNullable(before.get(nodes.self()));
    }
}
