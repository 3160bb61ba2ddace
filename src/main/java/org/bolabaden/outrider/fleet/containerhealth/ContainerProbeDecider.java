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
 * Says whether a discovered backend needs a request, from the greetings of its edge, its ports and its owner's report. Not
 * thread-safe.
 */
final class ContainerProbeDecider {
    private final TraefikReachabilityMonitor edges;
    private final LocalContainerPortStates own;
    private final HealthTracker health;
    private List<DiscoveredBackend> followed = List.of();
    private Map<NodeName, Set<String>> healthyByNode = Map.of();

    /** The backends that their owners have stopped and begun to report as healthy. */
    record Reported(List<DiscoveredBackend> failing, List<DiscoveredBackend> healthy) {}

    ContainerProbeDecider(TraefikReachabilityMonitor edges, LocalContainerPortStates own, HealthTracker health) {
        this.edges = edges;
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
                .filter(name -> reportsHealthy(one, name) && !reportsHealthy(other, name))
                .toList();
    }

    private static boolean reportsHealthy(Map<NodeName, Set<String>> healthyByNode, DiscoveredBackend name) {
        return healthyByNode.getOrDefault(name.backend().node(), Set.of()).contains(name.route());
    }

    ContainerProbeDecision advice(DiscoveredBackend name) {
        if (name.gone() && !name.isAsked()) {
            return new ContainerProbeDecision.Dead(new FailureReason(FailureReason.Kind.ABSENT));
        }
        return UnreachableTraefikBackendTracker.advice(
                greetings(name),
                name.backend().local() ? own.advice(name) : ownersAdvice(name),
                edges.budgets().ofHost(name.backend().address()),
                () -> hasPromptTwin(name));
    }

    private boolean hasPromptTwin(DiscoveredBackend name) {
        ServiceName service = name.backend().id().service();
        return name.twin()
                && followed.stream()
                        .anyMatch(other -> other.backend().id().service().equals(service)
                                && greetings(other).passes()
                                && isWell(other));
    }

    boolean isWell(DiscoveredBackend name) {
        return health.of(name.backend().id())
                .filter(InferredCheckResults::isWell)
                .isPresent();
    }

    ConsecutiveProbeFailures greetings(DiscoveredBackend name) {
        return edges.state(name.backend().address()).greetings();
    }

    private ContainerProbeDecision ownersAdvice(DiscoveredBackend name) {
        if (reportsHealthy(healthyByNode, name)) {
            return ContainerProbeDecision.WELL;
        }
        if (healthyByNode
                .getOrDefault(name.backend().node(), Set.of())
                .contains(LocalRouteHealthPublisher.closedEntry(name.route()))) {
            return new ContainerProbeDecision.Dead(new FailureReason(FailureReason.Kind.REFUSED));
        }
        return name.gone() && healthyByNode.containsKey(name.backend().node())
                ? ContainerProbeDecision.GONE
                : ContainerProbeDecision.ASK;
    }
}
