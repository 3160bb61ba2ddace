package org.bolabaden.outrider.fleet.routing;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.routes.HopSecret;
import org.bolabaden.outrider.fleet.discovery.DiscoveredState;
import org.bolabaden.outrider.fleet.discovery.hops.NodeMoves;
import org.bolabaden.outrider.fleet.discovery.services.NewPools;
import org.bolabaden.outrider.fleet.docker.LabelledRouters;
import org.bolabaden.outrider.fleet.gone.GoneName;
import org.bolabaden.outrider.fleet.ownership.PortOrName;
import org.bolabaden.outrider.fleet.routing.reports.Members;
import org.bolabaden.outrider.fleet.routing.saved.SavedRouting;

/** What one decision leaves to the next. Immutable. */
public final class RoutingMemory {

    final LabelledRouters labels;
    final OwnClaims own;
    final FleetOffers offers;
    final NodeMoves moves;
    final Set<Integer> ports;
    final NewPools pools;
    final PersistentFaults faults;
    final Optional<DiscoveredState> state;
    final StepResults.Kept results;
    final GoneNamesState gone;
    final HolderStep holders;

    RoutingMemory(
            LabelledRouters labels,
            OwnClaims own,
            FleetOffers offers,
            NodeMoves moves,
            Set<Integer> ports,
            NewPools pools,
            PersistentFaults faults,
            Optional<DiscoveredState> state,
            StepResults.Kept results,
            GoneNamesState gone,
            HolderStep holders) {
        this.labels = labels;
        this.own = own;
        this.offers = offers;
        this.moves = moves;
        this.ports = ports;
        this.pools = pools;
        this.faults = faults;
        this.state = state;
        this.results = results;
        this.gone = gone;
        this.holders = holders;
    }

    /**
     * Returns the memory with which a process begins.
     *
     * @param mark becomes the mark of this node's requests, unless one was saved
     */
    public static RoutingMemory of(SavedRouting saved, Configuration files, HopSecret mark, Instant now) {
        Members members = Members.of(files);
        FleetOffers offers = new FleetOffers(
                saved.routesFor(members.self()), saved.containers().services(), members.nodes(), Map.of(), Set.of());
        return new RoutingMemory(
                LabelledRouters.restored(saved.labels()),
                OwnClaims.restored(offers, members.self(), mark, now),
                offers,
                NodeMoves.NONE,
                saved.containers().ports(),
                new NewPools(saved.owners().pools()),
                PersistentFaults.NONE,
                Optional.empty(),
                StepResults.Kept.NONE,
                GoneNamesState.restored(saved.gone()),
                HolderStep.restored(saved, members.self()));
    }

    /** Returns this memory without the results that only save time, for a test that they do no more than that. */
    public RoutingMemory withoutResults() {
        return new RoutingMemory(
                labels, own, offers, moves, ports, pools, faults, state, StepResults.Kept.NONE, gone, holders);
    }

    /** Returns true if {@code outrider forget} has anything to end for this host, service or port. */
    boolean canForget(String name) {
        return !goneNames(name).isEmpty() || !holders.toForget(name).isEmpty();
    }

    private List<GoneName> goneNames(String name) {
        return gone.names().map(known -> known.toForget(name)).orElse(List.of());
    }

    /** Returns this memory after {@code outrider forget}: the name's outage has ended, and its holder has given it up. */
    public RoutingMemory forgetting(String name, Instant now) {
        List<GoneName> names = goneNames(name);
        Set<PortOrName> places = new HashSet<>(holders.toForget(name));
        names.forEach(one -> places.addAll(holders.toForget(
                one.name().hasHost()
                        ? one.name().host()
                        : String.valueOf(one.name().port()))));
        return new RoutingMemory(
                labels,
                own,
                offers,
                moves,
                ports,
                pools,
                faults,
                state,
                results,
                gone.forgetting(names, now),
                holders.forgetting(places));
    }
}
