package org.bolabaden.outrider.cli.nodes;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.nodes.ChangedDefault.Finding;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.LabelledNames;
import org.bolabaden.outrider.features.fleet.docker.OutriderLabels;
import org.bolabaden.outrider.features.fleet.holders.ApplicationId;
import org.bolabaden.outrider.features.fleet.ownership.AbsentNodes;
import org.bolabaden.outrider.features.fleet.ownership.HostNameOwnershipRules;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.features.fleet.reports.FleetRouteClaims;
import org.bolabaden.outrider.features.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;

/**
 * Finds a node's names and ports that have no word on their copies, and share their clients with another node or
 * between Compose projects. Pure.
 *
 * @param running the claims of all nodes that get clients
 */
record UnlabelledCopies(NodeBeforeUpgrade node, FleetRouteClaims claims, List<RouteClaim> running) {
    private static final String BY_DOCKER = "@" + LabelConfigParser.PROVIDER;
    private static final String FIX = "If the copies share their data or have none, label each"
            + " 'outrider.copies: pool' and recreate it. Otherwise merge their data, and take all but one copy down.";

    static Stream<Finding> of(NodeBeforeUpgrade node) {
        SavedRouting saved = node.saved();
        FleetRouteClaims claims = node.claims();
        var rules = new HostNameOwnershipRules(node.registry(), new AbsentNodes(Map.of(), Map.of()));
        List<RouteClaim> running = claims.all().stream()
                .filter(claim ->
                        claim.runs() && claim.isShared() && !saved.gone().lacks(claim.node(), claim.id()))
                .filter(claim -> !claim.hasHost()
                        || rules.whyNot(claim.host().text(), claim.node()).isEmpty())
                .toList();
        UnlabelledCopies copies = new UnlabelledCopies(node, claims, running);
        return running.stream()
                .filter(claim -> claim.node().equals(node.name()))
                .flatMap(own -> copies.finding(own).stream());
    }

    private Optional<Finding> finding(RouteClaim own) {
        List<Container> behind = node.containers().stream()
                .filter(container -> !container.isOneOff() && leadsTo(own, container))
                .toList();
        List<String> others =
                Stream.concat(otherNodes(own), projects(own, behind)).toList();
        if (others.isEmpty() || !lacksLabel(own, behind)) {
            return Optional.empty();
        }
        String change =
                "%s on %s has no label outrider.copies, and also runs %s. Without it, only one copy gets clients."
                        .formatted(
                                own.hasHost()
                                        ? own.host().text()
                                        : own.requester().name(),
                                own.node(),
                                String.join(" and ", others));
        return Optional.of(new Finding(change, FIX));
    }

    /** A stored word may come from a header, which counts as the label, or from the label of another container at the host. */
    private boolean lacksLabel(RouteClaim own, List<Container> behind) {
        if (!own.copyPolicy().isSaid() || node.formerPools().contains(own.id())) {
            return !behind.isEmpty()
                    || own.source() == RouteClaim.Source.OUTRIDER
                    || own.requester().name().endsWith(BY_DOCKER);
        }
        return own.copyPolicy() != CopyPolicy.SINGLE
                && node.saved()
                        .labels()
                        .getOrDefault(own.host().text(), CopyPolicy.UNSAID)
                        .isSaid()
                && behind.stream()
                        .anyMatch(container -> !OutriderLabels.copies(container).isSaid());
    }

    /** Where one copy keeps its data to itself, the others are refused already. */
    private Stream<String> otherNodes(RouteClaim own) {
        List<RouteClaim> copies =
                running.stream().filter(other -> isCopy(own, other)).toList();
        return copies.stream().anyMatch(copy -> copy.copyPolicy().isSingle())
                ? Stream.empty()
                : copies.stream()
                        .map(RouteClaim::node)
                        .filter(other -> !other.equals(own.node()))
                        .distinct()
                        .map(other -> "on " + other);
    }

    /** Any container stands in for a passthrough name, whatever its router is called. */
    private static boolean isCopy(RouteClaim own, RouteClaim other) {
        return own.place().equals(other.place())
                && (own.isPassthrough()
                        || (ApplicationId.of(own).equals(ApplicationId.of(other))
                                && own.access().letsInLike(other.access())));
    }

    /** Traefik mixes all projects that it sees. Outrider's own labels mix them only without a holder. */
    private Stream<String> projects(RouteClaim own, List<Container> behind) {
        List<String> served = behind.stream()
                .filter(container -> !node.refused().hasNameOf(container))
                .map(container -> container.project().isEmpty() ? "(none)" : container.project())
                .distinct()
                .sorted()
                .toList();
        boolean held =
                own.source() == RouteClaim.Source.OUTRIDER && own.copyPolicy().isSingle();
        return served.size() > 1 && !held
                ? Stream.of("in each of the Compose projects " + String.join(", ", served))
                : Stream.empty();
    }

    /** Returns true if the container gets the claim's clients: by its own labels, or by a file's router to its service. */
    private boolean leadsTo(RouteClaim own, Container container) {
        return LabelledNames.of(container).make(own)
                || claims.route(own)
                        .map(NodeRoute::service)
                        .filter(service -> container.hasLabelBelow("traefik.http.services." + service + ".")
                                || OutriderLabels.defaultRouter(container).equals(service + BY_DOCKER))
                        .isPresent();
    }
}
