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
import org.bolabaden.outrider.fleet.discovery.hops.NodeAddressTransitions;
import org.bolabaden.outrider.fleet.discovery.services.ImplicitPoolNames;
import org.bolabaden.outrider.fleet.docker.LabelledRouters;
import org.bolabaden.outrider.fleet.gone.GoneName;
import org.bolabaden.outrider.fleet.ownership.PortOrName;
import org.bolabaden.outrider.fleet.routing.reports.ConfiguredNodes;
import org.bolabaden.outrider.fleet.routing.saved.SavedRouting;

/** What one decision leaves to the next. Immutable. */
public final class RoutingCarryOver {

    final LabelledRouters labels;
    final OwnClaims own;
    final FleetOffers offers;
    final NodeAddressTransitions moves;
    final Set<Integer> ports;
    final ImplicitPoolNames pools;
    final LabelFaultAges faults;
    final Optional<DiscoveredState> state;
    final RoutingStepCache.Kept results;
    final GoneNamesState gone;
    final HolderStepResult holders;

    RoutingCarryOver(
            LabelledRouters labels,
            OwnClaims own,
            FleetOffers offers,
            NodeAddressTransitions moves,
            Set<Integer> ports,
            ImplicitPoolNames pools,
            LabelFaultAges faults,
            Optional<DiscoveredState> state,
            RoutingStepCache.Kept results,
            GoneNamesState gone,
            HolderStepResult holders) {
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
    public static RoutingCarryOver of(SavedRouting saved, Configuration files, HopSecret mark, Instant now) {
        ConfiguredNodes members = ConfiguredNodes.of(files);
        FleetOffers offers = new FleetOffers(
                saved.routesFor(members.self()), saved.containers().services(), members.nodes(), Map.of(), Set.of());
        return new RoutingCarryOver(
                LabelledRouters.restored(saved.labels()),
                OwnClaims.restored(offers, members.self(), mark, now),
                offers,
                NodeAddressTransitions.NONE,
                saved.containers().ports(),
                new ImplicitPoolNames(saved.owners().pools()),
                LabelFaultAges.NONE,
                Optional.empty(),
                RoutingStepCache.Kept.NONE,
                GoneNamesState.restored(saved.gone()),
                HolderStepResult.restored(saved, members.self()));
    }

    /** Returns this memory without the results that only save time, for a test that they do no more than that. */
    public RoutingCarryOver withoutResults() {
        return new RoutingCarryOver(
                labels, own, offers, moves, ports, pools, faults, state, RoutingStepCache.Kept.NONE, gone, holders);
    }

    /** Returns true if {@code outrider forget} has anything to end for this host, service or port. */
    boolean canForget(String name) {
        return !goneNames(name).isEmpty() || !holders.toForget(name).isEmpty();
    }

    private List<GoneName> goneNames(String name) {
        return gone.names().map(known -> known.toForget(name)).orElse(List.of());
    }

    /** Returns this memory after {@code outrider forget}: the name's outage has ended, and its holder has given it up. */
    public RoutingCarryOver forgetting(String name, Instant now) {
        List<GoneName> names = goneNames(name);
        Set<PortOrName> places = new HashSet<>(holders.toForget(name));
        names.forEach(one -> places.addAll(holders.toForget(
                one.name().hasHost()
                        ? one.name().host()
                        : String.valueOf(one.name().port()))));
        return new RoutingCarryOver(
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
