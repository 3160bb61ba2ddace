package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.features.fleet.traefik.PassthroughRouters;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Tests whether other nodes' entry points accept the client's address in a PROXY header, as passing TLS through
 * requires. The test routers of {@link PassthroughRouters} answer there. Blocks, and only one thread may call
 * {@link #run}.
 *
 * <p>If a copy could take over from a node, the {@link TraefikReachabilityMonitor} sends a hello probe to that node
 * every second. A hello probe that disagrees with the last test has the entry point tried at once, since the hello
 * probe may have had a shorter timeout.
 */
public final class PassthroughPortProber {

    private static final Duration WHILE_WATCHED = Duration.ofSeconds(1);
    private static final TlsHelloProbe HELLO_PROBE = new TlsHelloProbe(
            Optional.empty(), ProxyResponseProbe.CONNECT_TIMEOUT, ProxyResponseProbe.RESPONSE_TIMEOUT);

    private final TraefikReachabilityMonitor reachability;
    private final Runnable wake;
    private final TraefikReachabilityListener listener = this::onHelloResult;
    private final Map<Port, Tried> tried = new HashMap<>();
    private final Set<Endpoint> disputed = ConcurrentHashMap.newKeySet();
    private volatile Set<Port> silent = Set.of();

    /**
     * An entry point of another node that is tested.
     *
     * @param number the port number that identifies the entry point in that node's test routers
     */
    public record Port(Endpoint address, int number) {}

    /**
     * The inputs of the connection test for one entry point.
     *
     * @param settings a text that changes with the tested node's reported settings; a change repeats the test at once
     * @param quiet whether that node's Traefik logs nothing for a test
     * @param watched whether a copy could take over, so that the tested node's silence has to be noticed soon
     */
    public record Request(String settings, boolean quiet, boolean watched) {}

    /**
     * The results of the connection tests to other nodes' entry points.
     *
     * @param trusting the entry points that trust this node's PROXY header; one that stops answering stays among them
     * @param silent the entry points that did not answer their last test
     */
    public record Results(Set<Port> trusting, Set<Port> silent) {}

    private record Tried(String settings, HopProbeSchedule schedule, boolean silent, Deadline due) {}

    /**
     * Starts with the peers' entry points that passed the connection test in an earlier process.
     *
     * @param wake is run when {@link #run} has something to do before its pause is over
     */
    public PassthroughPortProber(Set<Port> trusting, TraefikReachabilityMonitor reachability, Runnable wake) {
        this.reachability = reachability;
        this.wake = wake;
        trusting.forEach(port ->
                tried.put(port, first(Optional.of(new HopProbeResult(port.address(), true, true, true)))));
    }

    private static Tried first(Optional<HopProbeResult> result) {
        return new Tried("", HopProbeSchedule.of(result), false, Deadline.now());
    }

    /**
     * Runs the due connection tests for the given entry points, and returns the results. Forgets all other entry
     * points.
     */
    public Results run(Map<Port, Request> requests) {
        Set<Endpoint> toRetry = Set.copyOf(disputed);
        disputed.removeAll(toRetry);
        tried.keySet().retainAll(requests.keySet());
        Map<Endpoint, TlsHelloProbe> watched = new HashMap<>();
        requests.forEach((port, request) -> {
            Tried last = tried.getOrDefault(port, first(Optional.empty()));
            tried.put(port, next(port, last, request, toRetry.contains(port.address())));
            if (request.watched()) {
                watched.put(port.address(), HELLO_PROBE);
            }
        });
        silent = those(Tried::silent);
        reachability.sendHellosTo(listener, watched);
        return new Results(
                those(one ->
                        one.schedule().result().filter(HopProbeResult::carries).isPresent()),
                silent);
    }

    private Duration onHelloResult(Endpoint edge, TraefikReachability state) {
        boolean thoughtSilent = silent.stream().anyMatch(port -> port.address().equals(edge));
        if (state.failures().passes() == thoughtSilent) {
            disputed.add(edge);
            wake.run();
        }
        return WHILE_WATCHED;
    }

    private Set<Port> those(Predicate<Tried> which) {
        return tried.entrySet().stream()
                .filter(one -> which.test(one.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns the time until the next connection test is due. */
    public Duration pause() {
        return tried.values().stream()
                .map(one -> one.due().remaining())
                .min(Comparator.naturalOrder())
                .orElse(Duration.ofNanos(Long.MAX_VALUE));
    }

    private Tried next(Port port, Tried last, Request request, boolean retry) {
        boolean newSettings = !last.settings().equals(request.settings());
        boolean due = newSettings || last.due().hasPassed();
        if (!due && !retry) {
            return last;
        }
        Endpoint address = port.address();
        boolean down = !newSettings && reachability.state(address).isDown();
        // An entry point falls silent by two failures in a row, of which the monitor's hello probe may be the first.
        boolean answers = !down
                && (ProxyHopProbe.answers(address) || (!last.silent() && !retry && ProxyHopProbe.answers(address)));
        // A Traefik that answers again after a silence may have other settings, so the full test is repeated.
        if (!due && !(answers && last.silent())) {
            return new Tried(last.settings(), last.schedule(), !answers, last.due());
        }
        TraefikProbeRateLimiter rateLimiter = reachability.rateLimiters().ofHost(address);
        HopProbeSchedule schedule = last.schedule()
                .after(
                        answers
                                ? new ProxyHopProbe(address, rateLimiter).ofPassthroughPort(port.number())
                                : Optional.empty(),
                        true);
        Duration pause = Collections.max(
                List.of(schedule.pause(request.quiet()), rateLimiter.spend(TraefikProbeRateLimiter.Cost.LIGHT)));
        return new Tried(request.settings(), schedule, !answers, Deadline.after(pause));
    }
}
