package org.bolabaden.outrider.features.fleet.routing;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.LocalRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.docker.ContainerStates;
import org.bolabaden.outrider.features.fleet.gone.GoneEvents;
import org.bolabaden.outrider.features.fleet.gone.GoneNotes;
import org.bolabaden.outrider.features.fleet.gone.GoneReasonFinder;
import org.bolabaden.outrider.features.fleet.gone.GoneService;
import org.bolabaden.outrider.features.fleet.gone.GoneServices;
import org.bolabaden.outrider.features.fleet.gone.GoneServicesResult;
import org.bolabaden.outrider.features.fleet.gone.RouteClaimKey;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.features.fleet.ownership.StoppedContainerClaimRetention;
import org.bolabaden.outrider.features.fleet.reports.ConfiguredNodes;
import org.bolabaden.outrider.features.fleet.reports.FleetRouteClaims;

/**
 * What one decision leaves to the next about gone names. Immutable and pure.
 *
 * @param names the gone names; empty before the first decision of this process
 */
record GoneState(GoneNotes notes, Optional<GoneServices> names, GoneEvents events) {

    static GoneState restored(GoneNotes saved) {
        return new GoneState(saved, Optional.empty(), GoneEvents.NONE);
    }

    GoneState after(GoneServicesResult result, ConfiguredNodes nodes, Instant now) {
        Predicate<NodeName> inFleet =
                node -> node.equals(nodes.self()) || nodes.peers().contains(node);
        // What had ended before this process began causes no event.
        GoneEvents last = names.isPresent() ? events : GoneEvents.knowing(result.goneServices());
        return new GoneState(result.notes(), Optional.of(result.goneServices()), last.after(result, inFleet, now));
    }

    GoneState forgetting(List<GoneService> gone, Instant now) {
        return new GoneState(notes.forgetting(gone, now), names, events);
    }

    /** Returns the ids of this node's stopped names that stay among its claims beyond the usual ten minutes. */
    Set<String> kept(NodeName self) {
        return names.map(known -> known.down(self)).orElseGet(() -> notes.waiting(self));
    }

    /**
     * Collects what this node has and lacks.
     *
     * @param before its claims at the last decision
     */
    GoneReasonFinder own(
            NodeName self,
            FleetRouteClaims before,
            FleetRouteClaims own,
            LocalRoutes routes,
            Optional<ContainerStates> docker,
            boolean asksDocker,
            Instant now) {
        Map<RouteClaimKey, Instant> lacking = new HashMap<>();
        Set<String> present = new HashSet<>();
        Set<String> known = notes.of(self).stream().map(one -> one.key().id()).collect(Collectors.toSet());
        for (RouteClaim claim : own.all()) {
            Optional<NodeRoute> route = own.route(claim);
            Optional<Instant> since = claim.gone().or(() -> route.flatMap(routes.grace()::lackingSince));
            // A route that was gone stays so until a reading of Traefik has it.
            boolean unseen = route.isPresent()
                    && known.contains(claim.id())
                    && (!routes.isRead() || routes.grace().once().contains(claim.id()));
            if (since.isEmpty() && !unseen) {
                present.add(claim.id());
            } else if (claim.isShared()) {
                lacking.put(RouteClaimKey.of(claim), since.orElse(claim.since()));
            }
        }
        before.all().stream()
                .filter(claim -> claim.isPassthrough() && claim.isShared() && !present.contains(claim.id()))
                .forEach(claim -> lacking.put(RouteClaimKey.of(claim), now));
        Set<String> awaited = names.map(gone -> gone.faults(self)).orElseGet(() -> notes.waiting(self));
        return new GoneReasonFinder(lacking, present, docker, asksDocker, awaited);
    }

    /** Returns a number that changes whenever a name or a note may have ended by time alone. */
    long expired(Instant now) {
        long over = names.stream()
                .flatMap(known -> known.all().stream())
                .filter(gone ->
                        StoppedContainerClaimRetention.isOver(gone.note().since(), now))
                .count();
        return over
                + (notes.forgotten().isEmpty()
                        ? 0
                        : now.truncatedTo(ChronoUnit.DAYS).getEpochSecond());
    }
}
