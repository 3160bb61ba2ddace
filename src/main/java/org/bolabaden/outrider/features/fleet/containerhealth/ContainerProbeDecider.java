package org.bolabaden.outrider.features.fleet.containerhealth;

import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.ConsecutiveProbeFailures;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.TraefikReachabilityMonitor;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteHealthReport;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredBackend;

/**
 * Says whether a discovered backend needs a request, from the hello probes of its edge, its ports and its owner's
 * report. Not thread-safe.
 */
final class ContainerProbeDecider {
    private final TraefikReachabilityMonitor reachability;
    private final LocalContainerPortStates ports;
    private final HealthTracker health;
    private List<DiscoveredBackend> followed = List.of();
    private Map<NodeName, RouteHealthReport> healthyByNode = Map.of();

    /** The backends that their owners have stopped and begun to report as healthy. */
    record Reported(List<DiscoveredBackend> failing, List<DiscoveredBackend> healthy) {}

    ContainerProbeDecider(
            TraefikReachabilityMonitor reachability, LocalContainerPortStates ports, HealthTracker health) {
        this.reachability = reachability;
        this.ports = ports;
        this.health = health;
    }

    void follow(List<DiscoveredBackend> backends) {
        followed = backends;
    }

    List<DiscoveredBackend> followed() {
        return followed;
    }

    /** Takes the routes that each other node reports as healthy, and returns what has changed. */
    Reported onReports(Map<NodeName, RouteHealthReport> now) {
        Map<NodeName, RouteHealthReport> before = healthyByNode;
        healthyByNode = now;
        return new Reported(healthyOnlyIn(before, now), healthyOnlyIn(now, before));
    }

    private List<DiscoveredBackend> healthyOnlyIn(
            Map<NodeName, RouteHealthReport> one, Map<NodeName, RouteHealthReport> other) {
        return followed.stream()
                .filter(backend -> reportsHealthy(one, backend) && !reportsHealthy(other, backend))
                .toList();
    }

    private static boolean reportsHealthy(Map<NodeName, RouteHealthReport> healthyByNode, DiscoveredBackend backend) {
        return ownersReport(healthyByNode, backend).healthy().contains(backend.route());
    }

    private static RouteHealthReport ownersReport(Map<NodeName, RouteHealthReport> byNode, DiscoveredBackend backend) {
        return byNode.getOrDefault(backend.backend().node(), RouteHealthReport.NONE);
    }

    ContainerProbeDecision decision(DiscoveredBackend backend) {
        if (backend.gone() && !backend.isProbed()) {
            return new ContainerProbeDecision.Dead(new FailureReason(FailureReason.Kind.ABSENT));
        }
        return UnreachableTraefikBackendTracker.decision(
                edgeFailures(backend),
                backend.backend().local() ? ports.decision(backend) : ownersDecision(backend),
                reachability.rateLimiters().ofHost(backend.backend().address()),
                () -> hasPromptCopy(backend));
    }

    private boolean hasPromptCopy(DiscoveredBackend backend) {
        ServiceName service = backend.backend().id().service();
        return backend.copy()
                && followed.stream()
                        .anyMatch(other -> other.backend().id().service().equals(service)
                                && edgeFailures(other).passes()
                                && isHealthy(other));
    }

    boolean isHealthy(DiscoveredBackend backend) {
        return health.of(backend.backend().id())
                .filter(InferredCheckResults::isHealthy)
                .isPresent();
    }

    ConsecutiveProbeFailures edgeFailures(DiscoveredBackend backend) {
        return reachability.state(backend.backend().address()).failures();
    }

    private ContainerProbeDecision ownersDecision(DiscoveredBackend backend) {
        if (reportsHealthy(healthyByNode, backend)) {
            return ContainerProbeDecision.HEALTHY;
        }
        if (ownersReport(healthyByNode, backend).closed().contains(backend.route())) {
            return new ContainerProbeDecision.Dead(new FailureReason(FailureReason.Kind.REFUSED));
        }
        return backend.gone() && healthyByNode.containsKey(backend.backend().node())
                ? ContainerProbeDecision.GONE
                : ContainerProbeDecision.PROBE;
    }
}
