package org.bolabaden.outrider.fleet.containerhealth;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.fleet.discovery.connectivity.ConsecutiveProbeFailures;
import org.bolabaden.outrider.fleet.discovery.connectivity.TlsHelloProbe;
import org.bolabaden.outrider.fleet.discovery.services.DiscoveredBackend;
import org.bolabaden.outrider.health.probe.FailureReason;
import org.bolabaden.outrider.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.health.ratelimit.TraefikResponsiveness;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Groups the discovered backends by the edge through which they are reached, and says what the state of an edge means
 * for them. Not thread-safe.
 */
final class UnreachableTraefikBackendTracker {
    private static final ContainerProbeDecision HANGS =
            new ContainerProbeDecision.Dead(new FailureReason(FailureReason.Kind.RESPONSE_TIMEOUT));

    /** For each edge that has failed two greetings in a row, whether it still takes connections. */
    private final Map<Endpoint, Boolean> failing = new HashMap<>();

    private Map<Endpoint, List<DiscoveredBackend>> names = Map.of();

    /** Sets the discovered backends to watch, and returns one greeting for each Traefik through which they go. */
    Map<Endpoint, TlsHelloProbe> follow(List<DiscoveredBackend> all) {
        names = all.stream()
                .collect(Collectors.groupingBy(name -> name.backend().address()));
        failing.keySet().retainAll(names.keySet());
        Map<Endpoint, TlsHelloProbe> greetings = new HashMap<>();
        names.forEach(
                (edge, behind) -> greetings.put(edge, greeting(behind.getFirst().backend())));
        return greetings;
    }

    private static TlsHelloProbe greeting(Backend first) {
        Duration timeout = first.check().schedule().timeout();
        return new TlsHelloProbe(
                Optional.of(
                        first.upstreamTls().serverName().orElse(first.address().host())),
                timeout,
                timeout);
    }

    List<DiscoveredBackend> names(Endpoint edge) {
        return names.getOrDefault(edge, List.of());
    }

    /** Returns the usual time between two greetings of an edge; empty if no backend is behind it. */
    Optional<Duration> interval(Endpoint edge) {
        return names(edge).stream()
                .findFirst()
                .map(name -> name.backend().check().schedule().interval());
    }

    /**
     * Takes an edge's greetings after a new result, and returns the discovered backends behind it to check now. These
     * are all of them after the second failure in a row and on recovery from that. After the first failure, perhaps a
     * lost packet, they are only those with a twin. An edge that takes connections and does not answer may be
     * overloaded, so its first failure brings on no check.
     */
    List<DiscoveredBackend> seen(Endpoint edge, ConsecutiveProbeFailures greetings) {
        boolean unanswered = isUnanswered(greetings);
        if (greetings.failures() == 1) {
            return unanswered
                    ? List.of()
                    : names(edge).stream().filter(DiscoveredBackend::twin).toList();
        }
        boolean turned = greetings.passes()
                ? failing.remove(edge) != null
                : !Objects.equals(failing.put(edge, unanswered), unanswered);
        return turned ? names(edge) : List.of();
    }

    /** Returns true if an edge that used to answer has taken the last greeting, and not answered it in time. */
    static boolean isUnanswered(ConsecutiveProbeFailures greetings) {
        return greetings.everPassed() && greetings.failedBy(FailureReason.Kind.RESPONSE_TIMEOUT);
    }

    /**
     * Returns the owner's report of a container if the owner's Traefik answers or the report says dead. If that
     * Traefik takes no connection, it advises a check request. If it hangs, the container counts as dead without a
     * request, whose timeout would look like a slow page. A Traefik that only answers late takes a container out only
     * if a twin can serve sooner.
     *
     * @param promptTwin tells whether the edge of another copy answers in time
     */
    static ContainerProbeDecision advice(
            ConsecutiveProbeFailures greetings,
            ContainerProbeDecision ofOwner,
            TraefikProbeRateLimiter edge,
            BooleanSupplier promptTwin) {
        if (greetings.passes() || ofOwner instanceof ContainerProbeDecision.Dead) {
            return ofOwner;
        }
        if (!greetings.failedBy(FailureReason.Kind.RESPONSE_TIMEOUT)) {
            return ContainerProbeDecision.ASK;
        }
        if (greetings.failures() == 1 || (edge.answersLate() && !promptTwin.getAsBoolean())) {
            return ofOwner;
        }
        return greetings.everPassed() || edge.speed() != TraefikResponsiveness.PROMPT
                ? HANGS
                : ContainerProbeDecision.ASK;
    }
}
