package org.bolabaden.outrider.fleet.containerhealth;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.fleet.discovery.connectivity.ConsecutiveProbeFailures;
import org.bolabaden.outrider.fleet.discovery.connectivity.TraefikReachabilityMonitor;
import org.bolabaden.outrider.fleet.discovery.services.DiscoveredBackend;
import org.bolabaden.outrider.health.probe.FailureReason;
import org.bolabaden.outrider.health.verdicts.HealthTracker;

/**
 * Says whether a discovered backend needs a request, from the hello probes of its edge, its ports and its owner's report.
 * Not thread-safe.
 */
final class ContainerProbeDecider {
    private final TraefikReachabilityMonitor reachability;
    private final LocalContainerPortStates own;
    private final HealthTracker health;
    private List<DiscoveredBackend> followed = List.of();
    private Map<NodeName, Set<String>> healthyByNode = Map.of();

    /** The backends that their owners have stopped and begun to report as healthy. */
    record Reported(List<DiscoveredBackend> failing, List<DiscoveredBackend> healthy) {}

    ContainerProbeDecider(TraefikReachabilityMonitor reachability, LocalContainerPortStates own, HealthTracker health) {
        this.reachability = reachability;
        this.own = own;
        this.health = health;
    }

    void follow(List<DiscoveredBackend> backends) {
        followed = backends;
    }

    List<DiscoveredBackend> followed() {
        return followed;
    }

    /** Takes the routes that each other node reports as healthy, and returns what has changed. */
    Reported heard(Map<NodeName, Set<String>> now) {
        Map<NodeName, Set<String>> before = healthyByNode;
        healthyByNode = now;
        return new Reported(healthyOnlyIn(before, now), healthyOnlyIn(now, before));
    }

    private List<DiscoveredBackend> healthyOnlyIn(Map<NodeName, Set<String>> one, Map<NodeName, Set<String>> other) {
        return followed.stream()
                .filter(backend -> reportsHealthy(one, backend) && !reportsHealthy(other, backend))
                .toList();
    }

    private static boolean reportsHealthy(Map<NodeName, Set<String>> healthyByNode, DiscoveredBackend backend) {
        return healthyByNode.getOrDefault(backend.backend().node(), Set.of()).contains(backend.route());
    }

    ContainerProbeDecision remedy(DiscoveredBackend backend) {
        if (backend.gone() && !backend.isAsked()) {
            return new ContainerProbeDecision.Dead(new FailureReason(FailureReason.Kind.ABSENT));
        }
        return UnreachableTraefikBackendTracker.remedy(
                greetings(backend),
                backend.backend().local() ? own.remedy(backend) : ownersRemedy(backend),
                reachability.budgets().ofHost(backend.backend().address()),
                () -> hasPromptCopy(backend));
    }

    private boolean hasPromptCopy(DiscoveredBackend backend) {
        ServiceName service = backend.backend().id().service();
        return backend.copy()
                && followed.stream()
                        .anyMatch(other -> other.backend().id().service().equals(service)
                                && greetings(other).passes()
                                && isWell(other));
    }

    boolean isWell(DiscoveredBackend backend) {
        return health.of(backend.backend().id())
                .filter(InferredCheckResults::isWell)
                .isPresent();
    }

    ConsecutiveProbeFailures greetings(DiscoveredBackend backend) {
        return reachability.state(backend.backend().address()).failures();
    }

    private ContainerProbeDecision ownersRemedy(DiscoveredBackend backend) {
        if (reportsHealthy(healthyByNode, backend)) {
            return ContainerProbeDecision.WELL;
        }
        if (healthyByNode
                .getOrDefault(backend.backend().node(), Set.of())
                .contains(LocalRouteHealthPublisher.closedEntry(backend.route()))) {
            return new ContainerProbeDecision.Dead(new FailureReason(FailureReason.Kind.REFUSED));
        }
        return backend.gone() && healthyByNode.containsKey(backend.backend().node())
                ? ContainerProbeDecision.GONE
                : ContainerProbeDecision.ASK;
    }
}
