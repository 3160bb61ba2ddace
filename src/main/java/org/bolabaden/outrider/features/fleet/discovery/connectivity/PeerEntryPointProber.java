package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Tests the hops to the other nodes' entry points, each when its {@link HopProbeSchedule} says so. An edge that the
 * {@link TraefikReachabilityMonitor} finds down is not tested, and is tested at once when it is back. It blocks, and is
 * not thread-safe.
 */
public final class PeerEntryPointProber {
    private final TraefikReachabilityMonitor reachability;
    private final Map<NodeEntryPoint, Watched> watched = new TreeMap<>();

    /**
     * The inputs of the connection test for one entry point. When they change, the test is repeated at once.
     *
     * @param address where the entry point is
     * @param settings a text that changes with the entry point's reported settings
     * @param wantsProxy whether both nodes are set up for the PROXY hop
     * @param quiet whether the node's Traefik logs nothing for a try
     */
    public record Request(Endpoint address, String settings, boolean wantsProxy, boolean quiet) {}

    private record Watched(Optional<Request> request, HopProbeSchedule schedule, boolean wasDown, Deadline due) {}

    /** Starts with the connection test results that an earlier process saved. */
    public PeerEntryPointProber(Map<NodeEntryPoint, HopProbeResult> known, TraefikReachabilityMonitor reachability) {
        this.reachability = reachability;
        known.forEach((entryPoint, result) -> watched.put(
                entryPoint,
                new Watched(Optional.empty(), HopProbeSchedule.of(Optional.of(result)), false, Deadline.now())));
    }

    /**
     * Runs the due connection tests for the given entry points, and returns the result in force for each. Forgets all
     * other entry points.
     */
    public Map<NodeEntryPoint, HopProbeResult> run(Map<NodeEntryPoint, Request> requests) {
        watched.keySet().retainAll(requests.keySet());
        requests.forEach((entryPoint, request) ->
                watched.put(entryPoint, next(Optional.ofNullable(watched.get(entryPoint)), request)));
        Map<NodeEntryPoint, HopProbeResult> results = new TreeMap<>();
        watched.forEach(
                (entryPoint, one) -> one.schedule().result().ifPresent(result -> results.put(entryPoint, result)));
        return results;
    }

    /** Returns true if no entry point has missed its last test. */
    public boolean allPass() {
        return watched.values().stream()
                .allMatch(one -> !one.wasDown() && one.schedule().misses() == 0);
    }

    /** Returns the time until the next connection test is due. */
    public Duration pause() {
        return watched.values().stream()
                .map(one -> one.due().remaining())
                .min(Comparator.naturalOrder())
                .orElse(Duration.ofNanos(Long.MAX_VALUE));
    }

    private Watched next(Optional<Watched> before, Request request) {
        boolean down = reachability.state(request.address()).isDown();
        Watched same = before.filter(last -> last.request().equals(Optional.of(request)))
                .orElse(null);
        HopProbeSchedule schedule;
        if (same == null) {
            // New settings were read from a running Traefik, so they are newer than what the monitor knows.
            Optional<HopProbeResult> kept = before.flatMap(
                            last -> last.schedule().result())
                    .filter(result -> result.address().equals(request.address()));
            schedule = tested(HopProbeSchedule.of(kept), request, false);
        } else if (same.due().hasPassed() || (same.wasDown() && !down)) {
            schedule = tested(same.schedule(), request, down);
        } else {
            // The last test may have failed before the monitor found the edge down.
            return new Watched(
                    same.request(), same.schedule(), down && same.schedule().misses() > 0, same.due());
        }
        Duration delay =
                reachability.rateLimiters().ofHost(request.address()).spend(TraefikProbeRateLimiter.Cost.LIGHT);
        Duration pause = Collections.max(List.of(schedule.pause(request.quiet()), delay));
        return new Watched(Optional.of(request), schedule, down, Deadline.after(pause));
    }

    private HopProbeSchedule tested(HopProbeSchedule schedule, Request request, boolean down) {
        ProxyHopProbe probe =
                new ProxyHopProbe(request.address(), reachability.rateLimiters().ofHost(request.address()));
        return schedule.after(down ? Optional.empty() : probe.ofEntryPoint(request.wantsProxy()), request.wantsProxy());
    }
}
