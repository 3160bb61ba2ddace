package org.bolabaden.outrider.features.fleet.routing;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.routes.HopSecret;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.ConfigWithDiscoveredServices;
import org.bolabaden.outrider.features.fleet.discovery.hops.NodeMoves;
import org.bolabaden.outrider.features.fleet.docker.RouterLabelSettings;
import org.bolabaden.outrider.features.fleet.gone.GoneService;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.features.fleet.ownership.NodeExposure;
import org.bolabaden.outrider.features.fleet.reports.ConfiguredNodes;
import org.bolabaden.outrider.features.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;

/** What one decision leaves to the next. Immutable. */
public final class PreviousRoutingState {

    final RouterLabelSettings labels;
    final LocalRouteClaims own;
    final ReportedRoutes routes;
    final NodeMoves moves;
    final Set<Integer> ports;

    final PendingLabelErrors faults;
    final Optional<ConfigWithDiscoveredServices> state;
    final RoutingStepCache.Kept results;
    final GoneState gone;
    final HolderState holders;
    final Map<NodeName, NodeExposure> exposures;

    PreviousRoutingState(
            RouterLabelSettings labels,
            LocalRouteClaims own,
            ReportedRoutes routes,
            NodeMoves moves,
            Set<Integer> ports,
            PendingLabelErrors faults,
            Optional<ConfigWithDiscoveredServices> state,
            RoutingStepCache.Kept results,
            GoneState gone,
            HolderState holders,
            Map<NodeName, NodeExposure> exposures) {
        this.labels = labels;
        this.own = own;
        this.routes = routes;
        this.moves = moves;
        this.ports = ports;

        this.faults = faults;
        this.state = state;
        this.results = results;
        this.gone = gone;
        this.holders = holders;
        this.exposures = exposures;
    }

    /**
     * Returns the memory with which a process begins.
     *
     * @param secret becomes the hop secret of this node's requests, unless one was saved
     */
    public static PreviousRoutingState of(SavedRouting saved, Configuration configured, HopSecret secret, Instant now) {
        ConfiguredNodes nodes = ConfiguredNodes.of(configured);
        ReportedRoutes routes = new ReportedRoutes(
                saved.routesFor(nodes.self()), saved.containers().services(), nodes.nodes(), Map.of(), Set.of());
        return new PreviousRoutingState(
                RouterLabelSettings.restored(saved.labels()),
                LocalRouteClaims.restored(routes, nodes.self(), secret, now),
                routes,
                NodeMoves.NONE,
                saved.containers().ports(),
                PendingLabelErrors.NONE,
                Optional.empty(),
                RoutingStepCache.Kept.NONE,
                GoneState.restored(saved.gone()),
                HolderState.restored(saved, nodes.self()),
                saved.owners().exposures());
    }

    PreviousRoutingState with(RoutingStepCache.Kept kept) {
        return new PreviousRoutingState(
                labels, own, routes, moves, ports, faults, state, kept, gone, holders, exposures);
    }

    /** Returns true if {@code outrider forget} has anything to end for this host, service or port. */
    boolean canForget(String name) {
        return !goneNames(name).isEmpty() || !holders.toForget(name).isEmpty();
    }

    private List<GoneService> goneNames(String name) {
        return gone.names().map(known -> known.toForget(name)).orElse(List.of());
    }

    /**
     * Returns this memory after {@code outrider forget}: the name's outage has ended, and its holder has given it up.
     */
    public PreviousRoutingState forgetting(String name, Instant now) {
        List<GoneService> names = goneNames(name);
        Set<ClaimedPlace> places = new HashSet<>(holders.toForget(name));
        names.forEach(one -> places.addAll(holders.toForget(
                one.name().hasHost()
                        ? one.name().host()
                        : String.valueOf(one.name().port()))));
        return new PreviousRoutingState(
                labels,
                own,
                routes,
                moves,
                ports,
                faults,
                state,
                results,
                gone.forgetting(names, now),
                holders.forgetting(places),
                exposures);
    }

    /**
     * The faults of this node's labels, each with the time at which it was first found. Docker and Traefik learn of a
     * change one after the other, and Traefik's providers start in any order. So a fault counts only once it has lasted.
     * Immutable and pure.
     */
    record PendingLabelErrors(Map<SiteRequestPathFault, Instant> since) {

        static final PendingLabelErrors NONE = new PendingLabelErrors(Map.of());

        // By default Traefik collects changes for 2 s before it loads them.
        private static final Duration LASTING = Duration.ofSeconds(4);

        /** Takes the faults that are present now. */
        PendingLabelErrors after(List<SiteRequestPathFault> present, Instant now) {
            Map<SiteRequestPathFault, Instant> next = new LinkedHashMap<>();
            present.forEach(fault -> next.put(fault, since.getOrDefault(fault, now)));
            return new PendingLabelErrors(next);
        }

        List<SiteRequestPathFault> at(Instant now) {
            return since.entrySet().stream()
                    .filter(fault ->
                            Duration.between(fault.getValue(), now).abs().compareTo(LASTING) >= 0)
                    .map(Map.Entry::getKey)
                    .toList();
        }
    }
}
