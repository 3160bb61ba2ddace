package org.bolabaden.outrider.fleet.routing;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.routes.CopyPolicy;
import org.bolabaden.outrider.config.registry.routes.CopySettingKeys;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.docker.ContainerState;
import org.bolabaden.outrider.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.fleet.holders.ApplicationId;
import org.bolabaden.outrider.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.fleet.routing.reports.FleetRouteClaims;
import org.bolabaden.outrider.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.cause.CauseKind;

/**
 * This node's containers with data that shared their clients with another node's copy under 0.7.0, which read no
 * mounts. Either copy may have writes that the other lacks, so no rule may choose one. They stay a pool, and are a
 * fault, until a label says what they are or only one is left. Immutable and pure.
 *
 * @param ids the ids of their claims
 * @param shared those whose containers run with data now
 */
record FormerPools(Set<String> ids, List<Shared> shared) {
    private static final FormerPools NONE = new FormerPools(Set.of(), List.of());

    /**
     * One such container.
     *
     * @param keys under which its setting stands among the labels
     * @param others the other nodes on which a copy runs
     */
    record Shared(RouteClaim claim, Set<String> keys, String data, List<NodeName> others) {
        Cause cause(Instant now) {
            String name =
                    claim.hasHost() ? claim.host().text() : claim.requester().name();
            return Cause.ofService(
                    CauseKind.TWO_COPIES,
                    name,
                    "two copies of " + name + " take writes",
                    "the copy on " + claim.node() + " keeps its data in " + data + ", and has shared the clients with "
                            + others.stream().map(NodeName::value).collect(Collectors.joining(", "))
                            + " since before the upgrade, so each may have data that the other lacks",
                    "Compare their data, and label the copy to keep outrider.copies=single. If they share their data"
                            + " or need none, label every copy outrider.copies=pool.",
                    now);
        }
    }

    /**
     * Returns the pools with which a process begins.
     *
     * @param saved empty if the state is that of a release that read no mounts
     */
    static FormerPools restored(Optional<Set<String>> saved, ReportedRoutes routes, NodeName self) {
        return new FormerPools(
                saved.orElseGet(() -> claimsOf(routes).all().stream()
                        .filter(claim ->
                                claim.node().equals(self) && !claim.copyPolicy().isSaid())
                        .map(RouteClaim::id)
                        .collect(Collectors.toSet())),
                List.of());
    }

    /** Drops the containers that have no copy, no data or a label now. */
    FormerPools after(ReportedRoutes routes, NodeName self, Optional<LocalPublishedServices> docker) {
        if (ids.isEmpty()) {
            return NONE;
        }
        FleetRouteClaims claims = claimsOf(routes);
        Map<String, List<RouteClaim>> copies = claims.all().stream()
                .filter(claim -> !claim.node().equals(self) && claim.copyPolicy() != CopyPolicy.SINGLE)
                .collect(Collectors.groupingBy(FormerPools::application));
        Map<String, Optional<Shared>> left = new HashMap<>();
        for (RouteClaim own : claims.all()) {
            List<RouteClaim> others = copies.getOrDefault(application(own), List.of());
            if (own.node().equals(self) && ids.contains(own.id()) && !others.isEmpty()) {
                Optional<Shared> pool = docker.flatMap(seen -> shared(own, keys(own, claims), others, seen));
                if (pool.isPresent() || docker.filter(seen -> runs(own, seen)).isEmpty()) {
                    left.put(own.id(), pool);
                }
            }
        }
        return new FormerPools(
                Set.copyOf(left.keySet()),
                left.values().stream().flatMap(Optional::stream).toList());
    }

    /** Returns the labels as if these containers said {@code pool}. */
    LocalPublishedServices appliedTo(LocalPublishedServices docker) {
        return shared.isEmpty()
                ? docker
                : docker.asPools(
                        shared.stream().flatMap(one -> one.keys().stream()).collect(Collectors.toSet()));
    }

    Stream<Cause> causes(Instant now) {
        return shared.stream()
                .filter(one -> !one.others().isEmpty())
                .map(one -> one.cause(now))
                .collect(Collectors.toMap(Cause::key, cause -> cause, (first, _) -> first))
                .values()
                .stream();
    }

    private static Optional<Shared> shared(
            RouteClaim own, Set<String> keys, List<RouteClaim> copies, LocalPublishedServices docker) {
        return docker.states()
                .filter(_ -> keys.stream().anyMatch(docker::hasOwnData))
                .map(states -> new Shared(
                        own,
                        keys,
                        states.dataOf(own.place(), ApplicationId.of(own)).description(),
                        copies.stream()
                                .filter(RouteClaim::runs)
                                .map(RouteClaim::node)
                                .distinct()
                                .toList()));
    }

    private static boolean runs(RouteClaim own, LocalPublishedServices docker) {
        return docker.states()
                .flatMap(states -> states.of(own.place(), ApplicationId.of(own)))
                .filter(state -> state.kind() == ContainerState.Kind.RUNS)
                .isPresent();
    }

    private static Set<String> keys(RouteClaim claim, FleetRouteClaims claims) {
        if (claim.source() == RouteClaim.Source.OUTRIDER) {
            return Set.of(claim.id());
        }
        return Stream.concat(
                        Stream.of(CopySettingKeys.ofRouter(claim.requester().name())),
                        claims.route(claim).stream()
                                .map(route ->
                                        CopySettingKeys.ofService(route.service() + "@" + LabelConfigParser.PROVIDER)))
                .collect(Collectors.toSet());
    }

    private static String application(RouteClaim claim) {
        return claim.place() + " " + claim.place().detail() + " " + ApplicationId.of(claim);
    }

    private static FleetRouteClaims claimsOf(ReportedRoutes routes) {
        return FleetRouteClaims.of(routes.routes(), routes.containers());
    }
}
