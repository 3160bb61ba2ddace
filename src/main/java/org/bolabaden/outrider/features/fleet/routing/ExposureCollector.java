package org.bolabaden.outrider.features.fleet.routing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.LabelledNames;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.features.fleet.docker.OutriderLabels;
import org.bolabaden.outrider.features.fleet.ownership.FleetExposure;
import org.bolabaden.outrider.features.fleet.ownership.NodeExposure;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.features.fleet.reports.ConfiguredNodes;
import org.bolabaden.outrider.features.fleet.reports.FleetRouteClaims;

/** The step of {@link FleetRoutingCalculator} that finds which nodes and sites are public. Pure. */
record ExposureCollector(FleetRoutingInput input, ConfiguredNodes nodes, Map<NodeName, NodeExposure> before) {
    /** A node keeps its last report while it is a peer or has claims. A lone Outrider may list machines that run none, and so never answer. */
    FleetExposure of(FleetRouteClaims claims) {
        NodeSettings settings = input.configured().settings();
        Map<NodeName, NodeExposure> all = new TreeMap<>(before);
        input.peers()
                .exposures()
                .forEach((peer, reported) ->
                        all.put(peer, reported.orElse(before.getOrDefault(peer, NodeExposure.UNSAID))));
        Set<NodeName> unheard = new TreeSet<>(settings.isOfAFleet() ? nodes.peers() : Set.of());
        unheard.removeIf(peer -> input.peers().exposures().containsKey(peer)
                || before.getOrDefault(peer, NodeExposure.UNSAID).declared());
        unheard.forEach(peer -> all.putIfAbsent(peer, NodeExposure.UNSAID));
        all.keySet()
                .removeIf(node -> !nodes.peers().contains(node)
                        && claims.all().stream().noneMatch(claim -> claim.node().equals(node)));
        Optional<Boolean> said = settings.declaredPublic();
        all.put(nodes.self(), new NodeExposure(said.orElse(false), said.isPresent(), published(claims)));
        return new FleetExposure(nodes.self(), all, unheard, !nodes.peers().isEmpty());
    }

    /** A site whose container has stopped stays as it was, so that its clients can wait for the successor. */
    private List<String> published(FleetRouteClaims claims) {
        List<Container> running =
                input.own().docker().map(LocalPublishedServices::running).orElse(List.of());
        List<String> earlier =
                before.getOrDefault(nodes.self(), NodeExposure.UNSAID).published();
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
}
