package org.bolabaden.outrider.report.stages;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.plan.ServicePlan;
import org.bolabaden.outrider.report.overview.NodeState;
import org.bolabaden.outrider.report.overview.PathObservation;

/**
 * Gives a reader who asks about one service a state and an overview that are up to date for it. A large node is judged
 * anew only if something is wrong with the service, or has changed for it. What concerns other services may then be
 * some seconds old.
 */
public final class ServiceOverview {
    // The history has the node judged more often than this.
    private static final Duration MAX_AGE = Duration.ofSeconds(10);

    private ServiceOverview() {}

    public static NodeStateWithOverview of(ServicePlan service, Stages stages) {
        return stages.overviewStage()
                .lastJudged()
                .filter(last -> stages.services().isLarge() && stillHolds(last, service, stages))
                .flatMap(last ->
                        withPassingRequests(last, service.service().name().value(), stages))
                .orElseGet(stages.overviewStage()::judge);
    }

    private static boolean stillHolds(NodeStateWithOverview last, ServicePlan service, Stages stages) {
        NodeState then = last.state();
        String name = service.service().name().value();
        return Duration.between(then.now(), Instant.now()).abs().compareTo(MAX_AGE) < 0
                && last.overview().causes().stream()
                        .filter(cause -> cause.condition().isBad())
                        .noneMatch(cause -> cause.down().contains(name)
                                || cause.about().service().equals(Optional.of(name)))
                && service.equals(then.plan().services().get(service.service().name()))
                && stages.deadProxies().isEmpty()
                && stages.proxies().served(service).equals(then.proxies().served(service));
    }

    /** Returns the state with the service's latest requests; empty unless they all pass or are as they were. */
    private static Optional<NodeStateWithOverview> withPassingRequests(
            NodeStateWithOverview last, String name, Stages stages) {
        List<PathObservation> now = named(name, stages.frontDoor().observations());
        List<PathObservation> then =
                named(name, last.state().proxyObservations().paths());
        boolean passes =
                !now.isEmpty() && now.stream().allMatch(path -> path.result().passes());
        return passes || now.equals(then)
                ? Optional.of(new NodeStateWithOverview(last.state().withPaths(now), last.overview()))
                : Optional.empty();
    }

    private static List<PathObservation> named(String name, List<PathObservation> all) {
        return all.stream().filter(path -> path.name().equals(name)).toList();
    }
}
