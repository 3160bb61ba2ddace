package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiters;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * The one monitor of the nodes' edges. Its listeners say which edges they need, the probe engine checks each edge once
 * for all of them at the pace of the most demanding, and they get the resulting {@link TraefikReachability}.
 * Thread-safe, and never blocks.
 *
 * <p>There are two kinds of check. A <i>connection</i>, on which nothing is sent, shows that the network leads to the
 * edge; detours and dead nodes rest on it. A {@linkplain TlsHelloProbe hello probe} shows that Traefik is at work; the
 * checks of containers and the choice among passthrough copies rest on it. A hello probe that passes stands in for the
 * connection that is due with it. One that fails does not, because its timeout is the user's.
 *
 * <p>The hello probes also feed the edges' {@linkplain #rateLimiters rate limiters}. They never wait for one, because
 * they cost no signature and find the dead nodes.
 */
public final class TraefikReachabilityMonitor {
    private static final ServiceName CONNECTIONS = new ServiceName("connection.outrider.invalid");
    private static final ServiceName HELLO_PROBES = new ServiceName("greeting.outrider.invalid");
    private static final ServiceName SLOW_HELLO_PROBES = new ServiceName("patient-greeting.outrider.invalid");
    // An edge that leaves a hello probe unanswered for this long hangs. One that answers sooner is only slow.
    private static final Duration MAX_RESPONSE = Duration.ofSeconds(5);
    // The listeners set the pace. This interval holds only after a check that no listener has seen.
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    // The check has a response timeout because the probe engine asks only for those whether they may be skipped.
    private static final HealthCheckDefinition CONNECTION = new HealthCheckDefinition.Tcp(
            new HealthCheckDefinition.Schedule(INTERVAL, ConnectOutcome.TIMEOUT).withMaxWait(Duration.ZERO));
    // A connection is due this long after the hello probe of the same batch, which by then has passed unless the edge
    // is
    // far away.
    private static final Duration AFTER_HELLO = Duration.ofMillis(100);
    private static final Duration STANDS_IN_FOR = AFTER_HELLO.multipliedBy(2);

    private static final ServiceName LOCAL_PORTS = new ServiceName("outrider-local-ports");
    private static final HealthCheckDefinition LOCAL_CONNECTION =
            new HealthCheckDefinition.Tcp(new HealthCheckDefinition.Schedule(INTERVAL, Duration.ofMillis(500)));

    private final Supplier<ProbeEngine> engine;
    private final BatchedProbeSchedule schedule =
            new BatchedProbeSchedule(ThreadLocalRandom.current().nextInt(1 << 20));
    private final Map<TraefikReachabilityListener, Set<Endpoint>> connecting = new LinkedHashMap<>();
    private final Map<TraefikReachabilityListener, Map<Endpoint, TlsHelloProbe>> probing = new LinkedHashMap<>();
    private final Map<Endpoint, TraefikReachability> states = new HashMap<>();
    private final Map<Endpoint, Deadline> justAnswered = new HashMap<>();
    private final TraefikProbeRateLimiters rateLimiters = new TraefikProbeRateLimiters();
    private final Set<Endpoint> awaited = ConcurrentHashMap.newKeySet();
    private Map<Endpoint, TlsHelloProbe> helloProbes = Map.of();

    /**
     * Creates a monitor, which checks nothing before a listener asks for an edge.
     *
     * @param engine its listener must pass on the checks that this monitor {@linkplain #owns owns}
     */
    public TraefikReachabilityMonitor(Supplier<ProbeEngine> engine) {
        this.engine = engine;
    }

    /** Returns the rate limiters to which all other requests to the edges are charged. */
    public TraefikProbeRateLimiters rateLimiters() {
        return rateLimiters;
    }

    /** Replaces the edges to which the listener needs connections. Those that are new to it are checked at once. */
    public synchronized void connectTo(TraefikReachabilityListener listener, Set<Endpoint> edges) {
        Set<Endpoint> before = connecting.getOrDefault(listener, Set.of());
        if (!before.equals(edges)) {
            hasten(CONNECTIONS, before, edges);
            connecting.put(listener, Set.copyOf(edges));
            reschedule();
        }
    }

    /** Replaces the edges that the listener needs probed with a hello. Those that are new to it are checked at once. */
    public synchronized void sendHellosTo(TraefikReachabilityListener listener, Map<Endpoint, TlsHelloProbe> edges) {
        Map<Endpoint, TlsHelloProbe> before = probing.getOrDefault(listener, Map.of());
        if (!before.equals(edges)) {
            hasten(HELLO_PROBES, before.keySet(), edges.keySet());
            probing.put(listener, Map.copyOf(edges));
            reschedule();
        }
    }

    private void reschedule() {
        Set<Endpoint> connected = new HashSet<>();
        connecting.values().forEach(connected::addAll);
        helloProbes = new HashMap<>();
        probing.values()
                .forEach(edges -> edges.forEach((edge, probe) -> helloProbes.merge(edge, probe, TlsHelloProbe::with)));
        states.replaceAll((edge, state) -> state.keeping(connected.contains(edge), helloProbes.containsKey(edge)));
        states.values().removeIf(TraefikReachability.UNKNOWN::equals);
        justAnswered.keySet().retainAll(helloProbes.keySet());
        engine.get()
                .beside(
                        CONNECTIONS,
                        connected.stream()
                                .map(edge -> SyntheticProbeBackendFactory.of(CONNECTIONS, edge, CONNECTION))
                                .toList());
        engine.get()
                .beside(
                        HELLO_PROBES,
                        helloProbes.entrySet().stream()
                                .map(edge -> SyntheticProbeBackendFactory.of(
                                        HELLO_PROBES,
                                        edge.getKey(),
                                        edge.getValue().check(INTERVAL)))
                                .toList());
    }

    /**
     * Brings forward the checks that a listener joins. It comes before {@link #reschedule}, since the engine starts a
     * new check at once by itself, and a second one right after would count one failure twice.
     */
    private void hasten(ServiceName kind, Set<Endpoint> before, Set<Endpoint> now) {
        engine.get()
                .within(
                        now.stream()
                                .filter(edge -> !before.contains(edge))
                                .map(edge -> new BackendId(kind, edge))
                                .toList(),
                        Duration.ZERO);
    }

    /** Returns what is known of an edge, which is nothing unless a listener has asked for it. */
    public synchronized TraefikReachability state(Endpoint edge) {
        return states.getOrDefault(edge, TraefikReachability.UNKNOWN);
    }

    /** Returns the time until other checks with that period are due, so that they share a wake-up with the edges'. */
    public Duration untilNextBatch(Duration period, Instant from) {
        return schedule.next(period, from);
    }

    /** Returns true if the probe engine makes this check for this monitor. */
    public static boolean owns(Backend check) {
        ServiceName kind = check.id().service();
        return kind.equals(CONNECTIONS) || kind.equals(HELLO_PROBES) || kind.equals(SLOW_HELLO_PROBES);
    }

    /** Skips a due connection if a hello probe has just passed, and returns the time until the next one. */
    public Optional<Duration> skip(Backend check) {
        if (check.id().service().equals(CONNECTIONS) && hasJustAnswered(check.address())) {
            return Optional.of(connected(check.address(), ConnectOutcome.ACCEPTED, Instant.now()));
        }
        return Optional.empty();
    }

    private synchronized boolean hasJustAnswered(Endpoint edge) {
        Deadline until = justAnswered.remove(edge);
        return until != null && !until.hasPassed();
    }

    /** Takes the result of one of this monitor's checks, and returns the time from its start to that of the next. */
    public Duration onResult(Backend check, ProbeResult result) {
        Endpoint edge = check.address();
        if (check.id().service().equals(HELLO_PROBES)) {
            rateLimiters.at(edge).ifPresent(rateLimiter -> measure(edge, result, rateLimiter));
            Duration pause = recordHello(edge, result).notifyListeners();
            return result.passed() ? schedule.next(pause, result.at()) : pause;
        }
        return ConnectOutcome.of(result)
                .map(outcome -> connected(edge, outcome, result.at()))
                .orElse(INTERVAL);
    }

    /**
     * Tells the rate limiter of a hello probe. Timeouts count only at an edge that is known to answer hello probes at
     * all.
     */
    private void measure(Endpoint edge, ProbeResult result, TraefikProbeRateLimiter rateLimiter) {
        ProbeResult.Timings took = result.timings();
        if (took.connect() == 0) {
            rateLimiter.missed();
            return;
        }
        rateLimiter.connected(took.connect());
        long waited = took.total() - took.dns() - 2 * took.connect();
        if (result.passed()) {
            rateLimiter.answered(waited);
        } else if (result.failure().filter(FailureReason::isTimeout).isPresent()) {
            if (state(edge).failures().everPassed()) {
                rateLimiter.timedOut(waited);
            }
            probeWithMaxTimeout(edge, rateLimiter);
        }
    }

    /** Returns true if the address takes a connection now. Blocks for half a second at most. */
    public boolean connects(Endpoint address) {
        return engine.get()
                .probeOnce(SyntheticProbeBackendFactory.of(LOCAL_PORTS, address, LOCAL_CONNECTION))
                .handle((result, _) -> result != null && result.passed())
                .toCompletableFuture()
                .join();
    }

    /** Finds out whether an edge that has missed the user's timeout answers later. */
    private synchronized void probeWithMaxTimeout(Endpoint edge, TraefikProbeRateLimiter rateLimiter) {
        TlsHelloProbe usual = helloProbes.get(edge);
        if (usual == null || !awaited.add(edge)) {
            return;
        }
        HealthCheckDefinition slowCheck =
                new TlsHelloProbe(usual.serverName(), usual.connectTimeout(), MAX_RESPONSE).check(INTERVAL);
        var _ = engine.get()
                .probeOnce(SyntheticProbeBackendFactory.of(SLOW_HELLO_PROBES, edge, slowCheck))
                .whenComplete((result, _) -> {
                    awaited.remove(edge);
                    if (result != null && result.passed()) {
                        measure(edge, result, rateLimiter);
                    }
                });
    }

    private Duration connected(Endpoint edge, ConnectOutcome outcome, Instant began) {
        Duration pause = recordConnection(edge, outcome).notifyListeners();
        // Rules that count quick attempts need them evenly apart, so only a resting edge falls into step.
        boolean resting = outcome == ConnectOutcome.ACCEPTED && pause.compareTo(INTERVAL) >= 0;
        return resting ? schedule.later(AFTER_HELLO).next(pause, began) : pause;
    }

    private synchronized StateChange recordConnection(Endpoint edge, ConnectOutcome outcome) {
        return store(
                edge,
                state(edge).afterConnection(outcome),
                connecting.entrySet().stream()
                        .filter(one -> one.getValue().contains(edge))
                        .map(Map.Entry::getKey)
                        .toList());
    }

    private synchronized StateChange recordHello(Endpoint edge, ProbeResult result) {
        if (result.passed()) {
            justAnswered.put(edge, Deadline.after(STANDS_IN_FOR));
        }
        return store(
                edge,
                state(edge).afterHello(result),
                probing.entrySet().stream()
                        .filter(one -> one.getValue().containsKey(edge))
                        .map(Map.Entry::getKey)
                        .toList());
    }

    private StateChange store(Endpoint edge, TraefikReachability state, List<TraefikReachabilityListener> listeners) {
        // A check can end just after its last listener has gone.
        if (!listeners.isEmpty()) {
            states.put(edge, state);
        }
        return new StateChange(edge, state, listeners);
    }

    /** A new state and its listeners. They are told outside the monitor's lock, since they call it under their own. */
    private record StateChange(Endpoint edge, TraefikReachability state, List<TraefikReachabilityListener> listeners) {
        /** Tells the listeners, and returns the shortest pause that one of them asks for. */
        Duration notifyListeners() {
            List<Duration> pauses = new ArrayList<>();
            listeners.forEach(listener -> pauses.add(listener.checked(edge, state)));
            return pauses.isEmpty() ? INTERVAL : Collections.min(pauses);
        }
    }
}
