package org.bolabaden.outrider.features.fleet.routing.services;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughName;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.UnavailablePassthroughCopies;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.gone.GoneNotes;
import org.bolabaden.outrider.features.fleet.holders.ApplicationCopyId;
import org.bolabaden.outrider.features.fleet.holders.ApplicationId;
import org.bolabaden.outrider.features.fleet.holders.ClaimRank;
import org.bolabaden.outrider.features.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.features.fleet.ownership.AbsentNodes;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.features.fleet.ownership.HostNameOwnership;
import org.bolabaden.outrider.features.fleet.ownership.HostNameOwnershipRules;
import org.bolabaden.outrider.features.fleet.ownership.RejectedHostNameClaim;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.features.fleet.ownership.StoppedContainerClaimRetention;
import org.bolabaden.outrider.features.fleet.ownership.StricterCopyRule;
import org.bolabaden.outrider.features.fleet.reports.FleetRouteClaims;

/**
 * The owners of all host names that containers ask for, by Traefik's labels or by {@code outrider.http}. Pure, and
 * equal on all nodes that have the same routes.
 *
 * @param routes the route behind each claim by Traefik's labels
 * @param waiting the server names of the copies that are closed for a lack of access control, each with the reason
 */
public record HostNameOwners(
        Map<RouteClaim, NodeRoute> routes,
        HostNameOwnership ownership,
        Map<UnavailablePassthroughCopies.Copy, String> waiting) {

    /**
     * Lets the claims of both kinds compete. A router takes no part if it was removed over ten minutes ago and no
     * gone note has its container as stopped, or if some node's TLS options keep its host from being shared.
     *
     * @param registry the registry of services.yaml
     */
    public static HostNameOwners of(
            Registry registry,
            Map<NodeName, NodeRoutes> routesByNode,
            FleetRouteClaims claims,
            AbsentNodes nodes,
            GoneNotes gone,
            HolderOutcome holders,
            Instant now) {
        BiPredicate<NodeName, String> awaited = gone.waitingHosts();
        Predicate<RouteClaim> counts = claim -> claim.gone()
                .filter(since -> StoppedContainerClaimRetention.isOver(since, now)
                        && !awaited.test(claim.node(), claim.host().text()))
                .isEmpty();
        Set<String> closed = routesByNode.values().stream()
                .flatMap(one -> one.closed().stream())
                .collect(Collectors.toSet());
        HostNameOwnershipRules rules = new HostNameOwnershipRules(registry, nodes);
        Map<RouteClaim, RejectedHostNameClaim> lessProtected = new StricterCopyRule(
                        rules,
                        claim -> gone.waiting(claim.node()).contains(claim.id()),
                        claim -> claims.route(claim).map(NodeRoute::service))
                .closedAmong(claims.all().stream().filter(counts).toList());
        List<RejectedHostNameClaim> refused = claims.all().stream()
                .distinct()
                .flatMap(claim -> Stream.ofNullable(lessProtected.get(claim)))
                .collect(Collectors.toCollection(ArrayList::new));

        List<RouteClaim> competing = new ArrayList<>();
        Stream.concat(
                        claims.routes().keySet().stream()
                                .filter(claim -> !closed.contains(claim.host().text()) && counts.test(claim)),
                        claims.all().stream()
                                .filter(claim -> claim.source() == RouteClaim.Source.OUTRIDER && claim.hasHost()))
                .filter(claim -> !lessProtected.containsKey(claim))
                .forEach(claim ->
                        secondCopy(claim, holders, nodes).ifPresentOrElse(refused::add, () -> competing.add(claim)));

        HostNameOwnership decided = rules.of(competing);
        refused.removeIf(refusal -> !refusal.claim().runs());
        refused.addAll(decided.refused());
        return new HostNameOwners(claims.routes(), new HostNameOwnership(decided.served(), refused), waiting(refused));
    }

    private static Map<UnavailablePassthroughCopies.Copy, String> waiting(List<RejectedHostNameClaim> refused) {
        return refused.stream()
                .filter(refusal -> refusal.kind() == RejectedHostNameClaim.Kind.GUARDED
                        && refusal.claim().serves(EntryPointScheme.HTTPS))
                .collect(Collectors.toMap(
                        refusal -> new UnavailablePassthroughCopies.Copy(
                                refusal.claim().node(), PassthroughName.ofClaim(refusal.claim())),
                        RejectedHostNameClaim::reason,
                        (first, _) -> first));
    }

    private static Optional<RejectedHostNameClaim> secondCopy(
            RouteClaim claim, HolderOutcome holders, AbsentNodes nodes) {
        ClaimedPlace place = claim.place();
        String name = place.isByOwnLabel() ? place.host() : claim.requester().name();
        return holders.refusal(place, new ApplicationCopyId(nodes.present(claim.node()), ApplicationId.of(name)))
                .map(why -> RejectedHostNameClaim.of(claim, RejectedHostNameClaim.Kind.SECOND_COPY, why.reason()));
    }

    /** Returns the ranks that a node's routes inherit from a protected owner. */
    public Map<ClaimRank.Of, Instant> inheritedRanks(NodeName node) {
        return ownership.inheritedAges(node).entrySet().stream()
                .filter(heir -> routes.containsKey(heir.getKey()))
                .collect(Collectors.toMap(
                        heir -> new ClaimRank.Of(heir.getKey()), Map.Entry::getValue, (_, last) -> last));
    }
}
