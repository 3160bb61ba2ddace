package org.bolabaden.outrider.features.fleet.containerhealth;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.core.health.ratelimit.TraefikResponsiveness;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.ConsecutiveProbeFailures;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.TlsHelloProbe;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredBackend;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Groups the discovered backends by the edge through which they are reached, and says what the state of an edge means
 * for them. Not thread-safe.
 */
final class UnreachableTraefikBackendTracker {
    private static final ContainerProbeDecision HANGS =
            new ContainerProbeDecision.Dead(new FailureReason(FailureReason.Kind.RESPONSE_TIMEOUT));

    /** For each edge that has failed two hello probes in a row, whether it still takes connections. */
    private final Map<Endpoint, Boolean> failing = new HashMap<>();

    private Map<Endpoint, List<DiscoveredBackend>> backendsByEdge = Map.of();

    /** Sets the discovered backends to watch, and returns one hello probe for each Traefik through which they go. */
    Map<Endpoint, TlsHelloProbe> follow(List<DiscoveredBackend> all) {
        backendsByEdge = all.stream()
                .collect(Collectors.groupingBy(backend -> backend.backend().address()));
        failing.keySet().retainAll(backendsByEdge.keySet());
        Map<Endpoint, TlsHelloProbe> probes = new HashMap<>();
        backendsByEdge.forEach(
                (edge, behind) -> probes.put(edge, helloProbe(behind.getFirst().backend())));
        return probes;
    }

    private static TlsHelloProbe helloProbe(Backend first) {
        Duration timeout = first.check().schedule().timeout();
        return new TlsHelloProbe(
                Optional.of(
                        first.backendTls().serverName().orElse(first.address().host())),
                timeout,
                timeout);
    }

    List<DiscoveredBackend> backendsBehind(Endpoint edge) {
        return backendsByEdge.getOrDefault(edge, List.of());
    }

    /** Returns the usual time between two hello probes of an edge; empty if no backend is behind it. */
    Optional<Duration> interval(Endpoint edge) {
        return backendsBehind(edge).stream()
                .findFirst()
                .map(backend -> backend.backend().check().schedule().interval());
    }

    /**
     * Takes an edge's hello probes after a new result, and returns the discovered backends behind it to check now.
     * These are all of them after the second failure in a row and on recovery from that. After the first failure,
     * perhaps a lost packet, they are only those with a copy. An edge that takes connections and does not answer may be
     * overloaded, so its first failure brings on no check.
     */
    List<DiscoveredBackend> onResult(Endpoint edge, ConsecutiveProbeFailures failures) {
        boolean unanswered = isUnanswered(failures);
        if (failures.failures() == 1) {
            return unanswered
                    ? List.of()
                    : backendsBehind(edge).stream()
                            .filter(DiscoveredBackend::copy)
                            .toList();
        }
        boolean changed = failures.passes()
                ? failing.remove(edge) != null
                : !Objects.equals(failing.put(edge, unanswered), unanswered);
        return changed ? backendsBehind(edge) : List.of();
    }

    /** Returns true if an edge that used to answer has taken the last hello probe, and not answered it in time. */
    static boolean isUnanswered(ConsecutiveProbeFailures failures) {
        return failures.everPassed() && failures.failedBy(FailureReason.Kind.RESPONSE_TIMEOUT);
    }

    /**
     * Returns the owner's report of a container if the owner's Traefik answers or the report says dead. If that
     * Traefik takes no connection, it asks for a check request. If it hangs, the container counts as dead without a
     * request, whose timeout would look like a slow page. A Traefik that only answers late takes a container out only
     * if a copy can serve sooner.
     *
     * @param promptCopy tells whether the edge of another copy answers in time
     */
    static ContainerProbeDecision decision(
            ConsecutiveProbeFailures failures,
            ContainerProbeDecision ofOwner,
            TraefikProbeRateLimiter rateLimiter,
            BooleanSupplier promptCopy) {
        if (failures.passes() || ofOwner instanceof ContainerProbeDecision.Dead) {
            return ofOwner;
        }
        if (!failures.failedBy(FailureReason.Kind.RESPONSE_TIMEOUT)) {
            return ContainerProbeDecision.PROBE;
        }
        if (failures.failures() == 1 || (rateLimiter.answersLate() && !promptCopy.getAsBoolean())) {
            return ofOwner;
        }
        return failures.everPassed() || rateLimiter.responsiveness() != TraefikResponsiveness.PROMPT
                ? HANGS
                : ContainerProbeDecision.PROBE;
    }
}
