package org.bolabaden.outrider.fleet.watch;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.fleet.discovery.links.CheckStreak;
import org.bolabaden.outrider.fleet.discovery.links.EdgeWatcher;
import org.bolabaden.outrider.fleet.discovery.services.WatchedBackend;
import org.bolabaden.outrider.health.probe.FailureReason;
import org.bolabaden.outrider.health.verdicts.HealthTracker;

/**
 * Says whether a discovered backend needs a request, from the greetings of its edge, its ports and its owner's report. Not
 * thread-safe.
 */
final class ContainerAdviser {
    private final EdgeWatcher edges;
    private final OwnContainers own;
    private final HealthTracker health;
    private List<WatchedBackend> followed = List.of();
    private Map<NodeName, Set<String>> healthyByNode = Map.of();

    /** The backends that their owners have stopped and begun to report as healthy. */
    record Reported(List<WatchedBackend> failing, List<WatchedBackend> healthy) {}

    ContainerAdviser(EdgeWatcher edges, OwnContainers own, HealthTracker health) {
        this.edges = edges;
        this.own = own;
        this.health = health;
    }

    void follow(List<WatchedBackend> backends) {
        followed = backends;
    }

    List<WatchedBackend> followed() {
        return followed;
    }

    /** Takes the routes that each other node reports as healthy, and returns what has changed. */
    Reported heard(Map<NodeName, Set<String>> now) {
        Map<NodeName, Set<String>> before = healthyByNode;
        healthyByNode = now;
        return new Reported(healthyOnlyIn(before, now), healthyOnlyIn(now, before));
    }

    private List<WatchedBackend> healthyOnlyIn(Map<NodeName, Set<String>> one, Map<NodeName, Set<String>> other) {
        return followed.stream()
                .filter(name -> reportsHealthy(one, name) && !reportsHealthy(other, name))
                .toList();
    }

    private static boolean reportsHealthy(Map<NodeName, Set<String>> healthyByNode, WatchedBackend name) {
        return healthyByNode.getOrDefault(name.backend().node(), Set.of()).contains(name.route());
    }

    ProbeAdvice advice(WatchedBackend name) {
        if (name.gone() && !name.isAsked()) {
            return new ProbeAdvice.Dead(new FailureReason(FailureReason.Kind.ABSENT));
        }
        return BackendsByEdge.advice(
                greetings(name),
                name.backend().local() ? own.advice(name) : ownersAdvice(name),
                edges.budgets().ofHost(name.backend().address()),
                () -> hasPromptTwin(name));
    }

    private boolean hasPromptTwin(WatchedBackend name) {
        ServiceName service = name.backend().id().service();
        return name.twin()
                && followed.stream()
                        .anyMatch(other -> other.backend().id().service().equals(service)
                                && greetings(other).passes()
                                && isWell(other));
    }

    boolean isWell(WatchedBackend name) {
        return health.of(name.backend().id())
                .filter(SyntheticCheckResults::isWell)
                .isPresent();
    }

    CheckStreak greetings(WatchedBackend name) {
        return edges.state(name.backend().address()).greetings();
    }

    private ProbeAdvice ownersAdvice(WatchedBackend name) {
        if (reportsHealthy(healthyByNode, name)) {
            return ProbeAdvice.WELL;
        }
        if (healthyByNode
                .getOrDefault(name.backend().node(), Set.of())
                .contains(ReportedRoutes.closedEntry(name.route()))) {
            return new ProbeAdvice.Dead(new FailureReason(FailureReason.Kind.REFUSED));
        }
        return name.gone() && healthyByNode.containsKey(name.backend().node()) ? ProbeAdvice.GONE : ProbeAdvice.ASK;
    }
}
