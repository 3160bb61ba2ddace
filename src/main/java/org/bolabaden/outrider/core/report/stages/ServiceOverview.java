package org.bolabaden.outrider.core.report.stages;

import io.quarkus.arc.All;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.haproxy.LocalHaproxy;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.core.report.overview.NodeState;
import org.bolabaden.outrider.core.report.overview.PathObservation;

/**
 * Gives a reader who asks about one service a state and an overview that are up to date for it. A large node is judged
 * anew only if something is wrong with the service, or has changed for it. What concerns other services may then be
 * some seconds old.
 */
@Singleton
public final class ServiceOverview {
    // The history has the node judged more often than this.
    private static final Duration MAX_AGE = Duration.ofSeconds(10);

    /** A feature that sends requests through this node's proxies. */
    @FunctionalInterface
    public interface RequestPaths {
        List<PathObservation> observations();
    }

    private final RunningConfiguration configuration;
    private final LocalHaproxy localHaproxy;
    private final ProxyWatch proxyWatch;
    private final OverviewStage overviewStage;
    private final List<RequestPaths> requestPaths;

    ServiceOverview(
            LocalHaproxy localHaproxy,
            ProxyWatch proxyWatch,
            OverviewStage overviewStage,
            @All List<RequestPaths> requestPaths,
            RunningConfiguration configuration) {
        this.configuration = configuration;
        this.localHaproxy = localHaproxy;
        this.proxyWatch = proxyWatch;
        this.overviewStage = overviewStage;
        this.requestPaths = requestPaths;
    }

    public NodeStateWithOverview of(ServicePlan service) {
        return overviewStage
                .lastJudged()
                .filter(last -> configuration.services().isLarge() && stillHolds(last, service))
                .flatMap(last ->
                        withPassingRequests(last, service.service().name().value()))
                .orElseGet(overviewStage::judge);
    }

    private boolean stillHolds(NodeStateWithOverview last, ServicePlan service) {
        NodeState then = last.state();
        String name = service.service().name().value();
        return Duration.between(then.now(), Instant.now()).abs().compareTo(MAX_AGE) < 0
                && last.overview().causes().stream()
                        .filter(cause -> cause.condition().isBad())
                        .noneMatch(cause -> cause.down().contains(name)
                                || cause.about().service().equals(Optional.of(name)))
                && service.equals(then.plan().services().get(service.service().name()))
                && proxyWatch.dead().isEmpty()
                && localHaproxy.proxies().served(service).equals(then.proxies().served(service));
    }

    /** Returns the state with the service's latest requests; empty unless they all pass or are as they were. */
    private Optional<NodeStateWithOverview> withPassingRequests(NodeStateWithOverview last, String name) {
        List<PathObservation> now = named(
                name,
                requestPaths.stream()
                        .flatMap(paths -> paths.observations().stream())
                        .toList());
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
