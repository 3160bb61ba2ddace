package org.bolabaden.outrider.fleet.routing;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.fleet.discovery.offers.NodeOffers;
import org.bolabaden.outrider.fleet.discovery.offers.OfferedRoute;
import org.bolabaden.outrider.fleet.discovery.passthrough.Outages;
import org.bolabaden.outrider.fleet.discovery.services.RouteClaims;
import org.bolabaden.outrider.fleet.docker.PublishedHosts;
import org.bolabaden.outrider.fleet.docker.PublishedService;
import org.bolabaden.outrider.fleet.gone.GoneLedger;
import org.bolabaden.outrider.fleet.holder.ApplicationId;
import org.bolabaden.outrider.fleet.holder.CopyId;
import org.bolabaden.outrider.fleet.holder.Holdings;
import org.bolabaden.outrider.fleet.holder.Place;
import org.bolabaden.outrider.fleet.holder.Rank;
import org.bolabaden.outrider.fleet.ownership.Claim;
import org.bolabaden.outrider.fleet.ownership.NameOwners;
import org.bolabaden.outrider.fleet.ownership.NodeStates;
import org.bolabaden.outrider.fleet.ownership.Ownership;
import org.bolabaden.outrider.fleet.ownership.Refusal;

/**
 * The owners of all host names that containers ask for, by Traefik's labels or by {@code outrider.http}. Pure, and equal on all nodes
 * that have the same offers.
 *
 * @param routes the route behind each claim by Traefik's labels
 * @param waiting the open passed names that wait for a stopped owner with a guard, each with that owner's node
 */
public record HostOwners(Map<Claim, OfferedRoute> routes, Ownership ownership, Map<Outages.Copy, NodeName> waiting) {

    /**
     * Lets the claims of both kinds compete.
     *
     * @param files the registry of services.yaml
     */
    public static HostOwners of(
            Registry files,
            Map<NodeName, NodeOffers> offers,
            Map<NodeName, List<PublishedService>> containers,
            NodeStates nodes,
            Instant now) {
        return of(files, offers, containers, nodes, GoneLedger.EMPTY, Holdings.NONE, now);
    }

    /** Lets the claims compete, with those of the containers that the ledger knows as stopped. */
    static HostOwners of(
            Registry files,
            Map<NodeName, NodeOffers> offers,
            Map<NodeName, List<PublishedService>> containers,
            NodeStates nodes,
            GoneLedger gone,
            Holdings holdings,
            Instant now) {
        BiPredicate<NodeName, String> awaited = gone.waitingHosts();
        Map<Claim, OfferedRoute> routes = RouteClaims.of(offers, awaited, now);
        NameOwners owners = new NameOwners(files, nodes);
        GuardedNames guarded = GuardedNames.of(offers, owners, awaited, now);
        List<Claim> competing = new ArrayList<>();
        List<Refusal> refused = new ArrayList<>();
        Stream.concat(routes.keySet().stream(), PublishedHosts.claims(containers))
                .forEach(claim -> secondCopy(claim, Optional.ofNullable(routes.get(claim)), holdings, nodes)
                        .or(() -> guarded.refusal(claim))
                        .ifPresentOrElse(refused::add, () -> competing.add(claim)));
        Ownership decided = owners.of(competing);
        refused.removeIf(refusal -> !refusal.claim().runs());
        refused.addAll(decided.refused());
        return new HostOwners(routes, new Ownership(decided.served(), refused), guarded.waiting(offers));
    }

    private static Optional<Refusal> secondCopy(
            Claim claim, Optional<OfferedRoute> route, Holdings holdings, NodeStates nodes) {
        Place place =
                route.isPresent() ? Place.route(claim.host().text(), claim.requests().rule()) : Place.site(claim.host().text());
        CopyId id = new CopyId(
                nodes.present(claim.node()),
                ApplicationId.of(route.map(OfferedRoute::router).orElse(claim.host().text())));
        return holdings.refusal(place, id).map(why -> Refusal.of(claim, Refusal.Kind.SECOND_COPY, why.reason()));
    }

    /** Returns the ranks that a node's routes inherit from a guarded owner. */
    Map<Rank.Of, Instant> inheritedRanks(NodeName node) {
        Map<Rank.Of, Instant> ranks = new HashMap<>();
        ownership
                .inheritedAges(node)
                .forEach((claim, since) -> Optional.ofNullable(routes.get(claim))
                        .ifPresent(route -> ranks.put(new Rank.Of(node, route.key()), since)));
        return ranks;
    }
}
