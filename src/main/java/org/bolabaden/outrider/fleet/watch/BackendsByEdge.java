package org.bolabaden.outrider.fleet.watch;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.fleet.discovery.links.CheckStreak;
import org.bolabaden.outrider.fleet.discovery.links.EdgeGreeting;
import org.bolabaden.outrider.fleet.discovery.services.WatchedBackend;
import org.bolabaden.outrider.health.probe.FailureReason;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Groups the discovered backends by the edge through which they are reached, and says what the state of an edge means
 * for them. Not thread-safe.
 */
final class BackendsByEdge {
    private final Set<Endpoint> failing = new HashSet<>();
    private Map<Endpoint, List<WatchedBackend>> names = Map.of();

    /** Sets the discovered backends to watch, and returns one greeting for each Traefik through which they go. */
    Map<Endpoint, EdgeGreeting> follow(List<WatchedBackend> all) {
        names = all.stream()
                .collect(Collectors.groupingBy(name -> name.backend().address()));
        failing.retainAll(names.keySet());
        Map<Endpoint, EdgeGreeting> greetings = new HashMap<>();
        names.forEach(
                (edge, behind) -> greetings.put(edge, greeting(behind.getFirst().backend())));
        return greetings;
    }

    private static EdgeGreeting greeting(Backend first) {
        Duration timeout = first.check().schedule().timeout();
        return new EdgeGreeting(
                Optional.of(
                        first.upstreamTls().serverName().orElse(first.address().host())),
                timeout,
                timeout);
    }

    List<WatchedBackend> names(Endpoint edge) {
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
     * lost packet, they are only those with a twin.
     */
    List<WatchedBackend> seen(Endpoint edge, CheckStreak greetings) {
        if (greetings.failures() == 1) {
            return names(edge).stream().filter(WatchedBackend::twin).toList();
        }
        boolean turned = greetings.passes() ? failing.remove(edge) : failing.add(edge);
        return turned ? names(edge) : List.of();
    }

    /**
     * Returns the owner's report of a container if the owner's Traefik answers or the report says dead; otherwise it
     * advises a check request. If that Traefik hangs, the container counts as dead without a request, whose timeout
     * would look like a slow page.
     */
    static Advice advice(CheckStreak greetings, Advice ofOwner) {
        if (greetings.passes() || ofOwner instanceof Advice.Dead) {
            return ofOwner;
        }
        boolean hangs = greetings.everPassed()
                && greetings.failures() > 1
                && greetings.failedBy(FailureReason.Kind.RESPONSE_TIMEOUT);
        return hangs ? new Advice.Dead(new FailureReason(FailureReason.Kind.RESPONSE_TIMEOUT)) : Advice.ASK;
    }
}
