package org.bolabaden.outrider.cli.nodes;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.routes.CopySettingKeys;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.fleet.docker.Container;
import org.bolabaden.outrider.fleet.docker.LabelledNames;
import org.bolabaden.outrider.fleet.docker.OutriderLabels;
import org.bolabaden.outrider.fleet.holders.ApplicationId;
import org.bolabaden.outrider.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.fleet.routing.reports.FleetRouteClaims;
import org.bolabaden.outrider.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.fleet.traefik.model.LabelConfigParser;

/**
 * A site or port that a node serves for the fleet, and for which it has no word on copies. Its own label or header
 * would overrule its mounts, which another node's {@code pool} does not. Pure.
 *
 * @param service the Traefik service that it leads to
 * @param pooledWith the other nodes whose running copies get clients too, now or at a failover
 */
record SharedName(RouteClaim claim, Optional<String> service, List<NodeName> pooledWith) {
    /** Returns the node's names according to the state that its sidecar has saved. */
    static List<SharedName> of(SavedRouting saved, NodeName self) {
        FleetRouteClaims claims =
                FleetRouteClaims.of(saved.routesFor(self), saved.containers().services());
        List<RouteClaim> running = claims.all().stream()
                .filter(claim -> claim.runs() && !saved.gone().lacks(claim.node(), claim.id()))
                .filter(claim -> claim.sharing() == RouteClaim.Sharing.SHARED)
                .toList();
        return running.stream()
                .filter(claim ->
                        claim.node().equals(self) && !claim.copyPolicy().isSaid())
                .map(own -> new SharedName(own, claims.route(own).map(NodeRoute::service), pool(own, running)))
                .toList();
    }

    /** Where one copy is {@code single}, the others are refused already. */
    private static List<NodeName> pool(RouteClaim own, List<RouteClaim> running) {
        List<RouteClaim> copies = running.stream()
                .filter(other -> !other.node().equals(own.node()) && isCopy(own, other))
                .toList();
        return copies.stream().anyMatch(copy -> copy.copyPolicy().isSingle())
                ? List.of()
                : copies.stream().map(RouteClaim::node).toList();
    }

    /** Any container stands in for a passthrough name, whatever its router is called. */
    private static boolean isCopy(RouteClaim own, RouteClaim other) {
        return own.place().equals(other.place())
                && (own.isPassthrough()
                        || (ApplicationId.of(own).equals(ApplicationId.of(other))
                                && own.access().letsInLike(other.access())));
    }

    String name() {
        return claim.hasHost() ? claim.host().text() : claim.requester().name();
    }

    /** Returns true if the container gets the name's clients: by its own labels, or by a file's router to its service. */
    boolean leadsTo(Container container) {

        return LabelledNames.of(container).make(claim)
                || service.map(name -> CopySettingKeys.ofService(name + "@" + LabelConfigParser.PROVIDER))
                        .filter(OutriderLabels.read(List.of(container)).routers()::containsKey)
                        .isPresent();
    }
}
