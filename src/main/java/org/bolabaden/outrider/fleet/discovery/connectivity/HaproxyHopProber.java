package org.bolabaden.outrider.fleet.discovery.connectivity;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.routes.HopBackendNames;
import org.bolabaden.outrider.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.health.ratelimit.TraefikProbeRateLimiters;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Finds out which entry points this node's Traefik really reaches through its HAProxy: HAProxy has the backend, Traefik
 * reaches the listener, and the owner answers a request that went that way. It blocks, and is not thread-safe.
 */
public final class HaproxyHopProber {
    private static final int NO_CONTENT = 204;
    private static final int NAMES_TRIED = 3;
    // HAProxy may be silent this long before this node stops forwarding through it. A restart takes less, and should
    // not change Traefik's file twice.
    private static final Duration MAX_SILENCE = Duration.ofSeconds(3);
    // Just under a second, so that HAProxy is pinged in each of the worker's one-second rounds, even if one starts
    // early.
    private static final Duration BETWEEN_PINGS = Duration.ofMillis(900);
    private static final Duration BETWEEN_TRAEFIK_PROBES = Duration.ofMinutes(5);
    private static final Duration MIN_RETRY_PAUSE = Duration.ofMillis(200);
    // A connection test must fail this long before it is reported, since HAProxy and Traefik need a moment to load new
    // files.
    private static final Duration SETTLING = Duration.ofSeconds(10);
    private static final Duration MAX_RETRY_PAUSE = Duration.ofSeconds(10);

    private final TraefikProbeRateLimiters rateLimiters;
    private final Set<NodeEntryPoint> through;
    private final Map<NodeEntryPoint, String> faults = new TreeMap<>();
    private final Map<NodeEntryPoint, Retry> retries = new TreeMap<>();
    private Deadline nextPing = Deadline.now();
    private Deadline silentTooLong = Deadline.after(MAX_SILENCE);
    private Deadline nextTraefikProbe = Deadline.now();
    private boolean answered = true;

    /**
     * What to test: the other nodes' entry points that this node's Traefik should reach through its HAProxy.
     *
     * @param ownEdges where this node's Traefik may be reached
     * @param hosts for each entry point that takes the PROXY protocol, the names that its node shares there
     */
    public record Request(
            Endpoint listener, String key, List<Endpoint> ownEdges, Map<NodeEntryPoint, List<String>> hosts) {}

    private record Retry(long failingSince, Deadline due) {}

    /** Starts with the peers' entry points that an earlier process reached through this node's HAProxy. */
    public HaproxyHopProber(Set<NodeEntryPoint> known, TraefikProbeRateLimiters rateLimiters) {
        this.rateLimiters = rateLimiters;
        this.through = new TreeSet<>(known);
    }

    public Set<NodeEntryPoint> through() {
        return Set.copyOf(through);
    }

    public Map<NodeEntryPoint, String> faults() {
        return Map.copyOf(faults);
    }

    /** Returns false while HAProxy is in use and has missed its last ping. */
    public boolean answers() {
        return answered || through.isEmpty();
    }

    /** Returns the time until a failed connection test through HAProxy is next repeated. */
    public Duration pause() {
        return retries.values().stream()
                .map(retry -> retry.due().remaining())
                .min(Comparator.naturalOrder())
                .orElse(Duration.ofNanos(Long.MAX_VALUE));
    }

    /** Runs the due tests of whether this node's Traefik reaches the peers' entry points through its HAProxy. */
    public void run(Request request) {
        Stream.of(through, faults.keySet(), retries.keySet())
                .forEach(entryPoints -> entryPoints.retainAll(request.hosts().keySet()));
        lost(request).ifPresent(why -> {
            through.forEach(entryPoint -> faults.put(entryPoint, why));
            through.clear();
        });
        request.hosts().keySet().stream()
                .filter(entryPoint -> !through.contains(entryPoint) && isDue(entryPoint))
                .forEach(entryPoint -> fault(request, entryPoint)
                        .ifPresentOrElse(why -> failed(entryPoint, why), () -> passed(entryPoint)));
    }

    /**
     * Checks that this node's HAProxy still answers and that Traefik still reaches it. Returns the fault that voids all
     * earlier test results, if there is one.
     */
    private Optional<String> lost(Request request) {
        if (through.isEmpty() || !nextPing.hasPassed()) {
            return Optional.empty();
        }
        // The time in which the worker has rested was no silence.
        boolean rested = answered && nextPing.plus(BETWEEN_PINGS).hasPassed();
        if (rested) {
            silentTooLong = Deadline.after(MAX_SILENCE.minusSeconds(1));
        }
        nextPing = Deadline.after(BETWEEN_PINGS);
        // Both times count from the start of the ping, which may itself take seconds.
        boolean lastChance = silentTooLong.hasPassed();
        Deadline ifAnswered = Deadline.after(MAX_SILENCE);
        Optional<String> silent = pingFault(request, through.iterator().next());
        answered = silent.isEmpty();
        if (!answered) {
            return lastChance || (rested && ifAnswered.hasPassed()) ? silent : Optional.empty();
        }
        silentTooLong = ifAnswered;
        return nextTraefikProbe.hasPassed() ? traefikFault(request, false) : Optional.empty();
    }

    private boolean isDue(NodeEntryPoint entryPoint) {
        Retry retry = retries.get(entryPoint);
        return retry == null || retry.due().hasPassed();
    }

    /**
     * Records a failed connection test, and schedules the next after a tenth of the time for which it has been failing.
     */
    private void failed(NodeEntryPoint entryPoint, String why) {
        long now = System.nanoTime();
        long since = Optional.ofNullable(retries.get(entryPoint))
                .map(Retry::failingSince)
                .orElse(now);
        Duration pause =
                Duration.ofNanos(Math.clamp((now - since) / 10, MIN_RETRY_PAUSE.toNanos(), MAX_RETRY_PAUSE.toNanos()));
        Duration peerDelay = rateLimiters.of(entryPoint.node()).spend(TraefikProbeRateLimiter.Cost.HANDSHAKE);
        Duration ownDelay = rateLimiters.own().spend(TraefikProbeRateLimiter.Cost.LIGHT);
        retries.put(entryPoint, new Retry(since, Deadline.after(Collections.max(List.of(pause, peerDelay, ownDelay)))));
        if (faults.containsKey(entryPoint) || now - since > SETTLING.toNanos()) {
            faults.put(entryPoint, why);
        }
    }

    private void passed(NodeEntryPoint entryPoint) {
        silentTooLong = Deadline.after(MAX_SILENCE);
        answered = true;
        through.add(entryPoint);
        faults.remove(entryPoint);
        retries.remove(entryPoint);
    }

    private Optional<String> fault(Request request, NodeEntryPoint entryPoint) {
        return pingFault(request, entryPoint)
                .or(() -> traefikFault(request, true))
                .or(() -> ownerFault(request, entryPoint));
    }

    private static Optional<String> pingFault(Request request, NodeEntryPoint entryPoint) {
        int status = ProxyResponseProbe.status(request.listener(), request(request, entryPoint, "ping"));
        if (status == NO_CONTENT) {
            return Optional.empty();
        }
        return Optional.of(
                status == 0
                        ? "HAProxy does not answer at " + request.listener()
                                + "; start it with the configuration rendered from the template builtin:haproxy-tcp,"
                                + " or"
                                + " set discovery.hop_bind in watcher.yaml to a free address of this machine"
                        : "the program at " + request.listener()
                                + " does not run the latest configuration rendered from the template"
                                + " builtin:haproxy-tcp;"
                                + " reload HAProxy, or set discovery.hop_bind in watcher.yaml to another port");
    }

    /**
     * Tests whether this node's Traefik hands a connection to HAProxy, and returns the fault if not.
     *
     * @param strict true if a Traefik that does not answer is a fault too
     */
    private Optional<String> traefikFault(Request request, boolean strict) {
        nextTraefikProbe = Deadline.after(BETWEEN_TRAEFIK_PROBES);
        ProxyResponseProbe.Reply reply = TraefikToHaproxyProbe.probeListener(request.ownEdges());
        if (reply == ProxyResponseProbe.Reply.HTTP || (reply == ProxyResponseProbe.Reply.NONE && !strict)) {
            return Optional.empty();
        }
        return Optional.of(
                reply == ProxyResponseProbe.Reply.NONE
                        ? "this node's Traefik " + (rateLimiters.own().isBehind() ? "is too slow to" : "does not")
                                + " answer at " + request.ownEdges().getFirst()
                        : "this node's Traefik does not reach HAProxy at " + request.listener()
                                + "; for a Traefik in a bridge"
                                + " network, set discovery.hop_bind in watcher.yaml to an address of the host that"
                                + " its container reaches");
    }

    /**
     * Tests whether the owner answers through HAProxy. HAProxy verifies the owner's certificate, so the test needs the
     * name of one of its routes.
     */
    private Optional<String> ownerFault(Request request, NodeEntryPoint entryPoint) {
        List<String> hosts = request.hosts().getOrDefault(entryPoint, List.of());
        boolean answers = hosts.isEmpty()
                || hosts.stream()
                        .limit(NAMES_TRIED)
                        .anyMatch(host -> ProxyResponseProbe.status(
                                        request.listener(), request(request, entryPoint, "proof/" + host))
                                == NO_CONTENT);
        if (!answers && rateLimiters.of(entryPoint.node()).isBehind()) {
            return Optional.of(
                    "Traefik on " + entryPoint.node() + " is too slow to answer HAProxy for " + hosts.getFirst());
        }
        return answers
                ? Optional.empty()
                : Optional.of("HAProxy gets no answer from " + entryPoint.node() + " for " + hosts.getFirst()
                        + "; check that HAProxy can reach that node, and that the certificate's CA is a"
                        + " system CA or is in discovery.ca_file of watcher.yaml");
    }

    private static String request(Request request, NodeEntryPoint entryPoint, String what) {
        return HopBackendNames.request(
                request.key(), HopBackendNames.ofNode(entryPoint.node(), entryPoint.scheme(), false), what);
    }
}
