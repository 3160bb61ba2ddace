package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Finds out which entry points this node's Traefik reaches through its HAProxy: HAProxy has the backend, and Traefik
 * reaches the listener. An entry point that has passed once stays among them, and a later failure is its fault. It
 * blocks, and is not thread-safe.
 */
public final class HaproxyHopProber {
    private static final int NO_CONTENT = 204;
    // A failure counts after this time. A restart or a reload takes less, and should not change Traefik's file twice.
    private static final Duration SETTLING = Duration.ofSeconds(3);
    // Just under a second, so that HAProxy is pinged in each of the worker's one-second rounds, even if one starts
    // early.
    private static final Duration BETWEEN_PINGS = Duration.ofMillis(900);
    private static final Duration BETWEEN_TRAEFIK_PROBES = Duration.ofMinutes(5);
    private static final Duration MIN_RETRY_PAUSE = Duration.ofMillis(200);
    private static final Duration MAX_RETRY_PAUSE = Duration.ofSeconds(10);

    private final TraefikProbeRateLimiter rateLimiter;
    private final Set<NodeEntryPoint> through;
    private final Map<NodeEntryPoint, String> faults = new TreeMap<>();
    private Set<NodeEntryPoint> asked = Set.of();
    private OptionalLong failingSince = OptionalLong.empty();
    private Deadline due = Deadline.now();
    private Deadline nextTraefikProbe = Deadline.now();

    /**
     * What to test.
     *
     * @param ownEdges where this node's Traefik may be reached
     * @param entryPoints those that HAProxy should lead to
     */
    public record Request(Endpoint listener, String key, List<Endpoint> ownEdges, Set<NodeEntryPoint> entryPoints) {}

    /**
     * Starts with the entry points that an earlier process reached through this node's HAProxy.
     *
     * @param rateLimiter that of this node's Traefik
     */
    public HaproxyHopProber(Set<NodeEntryPoint> known, TraefikProbeRateLimiter rateLimiter) {
        this.rateLimiter = rateLimiter;
        this.through = new TreeSet<>(known);
    }

    public Set<NodeEntryPoint> through() {
        return Set.copyOf(through);
    }

    public Map<NodeEntryPoint, String> faults() {
        return Map.copyOf(faults);
    }

    /** Returns the time until a failed test is repeated; empty if the last test has passed. */
    public Optional<Duration> retryPause() {
        return failingSince.isPresent() ? Optional.of(due.remaining()) : Optional.empty();
    }

    /** Runs the tests if they are due. After a failure they wait a tenth of the time for which it has lasted. */
    public void run(Request request) {
        if (!due.hasPassed() && asked.equals(request.entryPoints())) {
            return;
        }
        asked = request.entryPoints();
        through.retainAll(asked);
        long began = System.nanoTime();
        Map<NodeEntryPoint, String> found = test(request);
        long since = failingSince.orElse(began);
        failingSince = found.isEmpty() ? OptionalLong.empty() : OptionalLong.of(since);
        faults.clear();
        if (began - since > SETTLING.toNanos()) {
            faults.putAll(found);
        }
        long pause = Math.clamp((began - since) / 10, MIN_RETRY_PAUSE.toNanos(), MAX_RETRY_PAUSE.toNanos());
        due = Deadline.after(
                found.isEmpty()
                        ? BETWEEN_PINGS
                        : Collections.max(List.of(
                                Duration.ofNanos(pause), rateLimiter.spend(TraefikProbeRateLimiter.Cost.LIGHT))));
    }

    /** While all is well, one entry point stands for all. */
    private Map<NodeEntryPoint, String> test(Request request) {
        boolean doubtful = failingSince.isPresent() || !through.containsAll(asked);
        Set<NodeEntryPoint> passed = new HashSet<>();
        Map<NodeEntryPoint, String> found = new TreeMap<>();
        asked.stream()
                .limit(doubtful ? asked.size() : 1)
                .forEach(entryPoint -> pingFault(request, entryPoint)
                        .ifPresentOrElse(why -> found.put(entryPoint, why), () -> passed.add(entryPoint)));
        if (!passed.isEmpty() && (doubtful || nextTraefikProbe.hasPassed())) {
            nextTraefikProbe = Deadline.after(BETWEEN_TRAEFIK_PROBES);
            ProxyResponseProbe.Reply reply = TraefikToHaproxyProbe.probeListener(request.ownEdges());
            // A Traefik that is silent or busy proves nothing, and voids no earlier proof.
            if (reply == ProxyResponseProbe.Reply.NONE) {
                passed.removeAll(through);
            }
            if (reply == ProxyResponseProbe.Reply.HTTP) {
                through.addAll(passed);
            } else {
                passed.forEach(entryPoint -> found.put(entryPoint, traefikFault(request, reply)));
            }
        }
        return found;
    }

    private static Optional<String> pingFault(Request request, NodeEntryPoint entryPoint) {
        String backend = HopBackendNames.ofNode(entryPoint.node(), entryPoint.scheme(), false);
        int status =
                ProxyResponseProbe.status(request.listener(), HopBackendNames.request(request.key(), backend, "ping"));
        if (status == NO_CONTENT) {
            return Optional.empty();
        }
        return Optional.of(
                status == 0
                        ? "HAProxy does not answer at " + request.listener()
                                + "; start it with the configuration rendered from the template builtin:haproxy-tcp, or"
                                + " set discovery.hop_bind in watcher.yaml to a free address of this machine"
                        : "the program at " + request.listener()
                                + " does not run the latest configuration rendered from the template"
                                + " builtin:haproxy-tcp; reload HAProxy, or set discovery.hop_bind in watcher.yaml to"
                                + " another port");
    }

    private String traefikFault(Request request, ProxyResponseProbe.Reply reply) {
        return reply == ProxyResponseProbe.Reply.NONE
                ? "this node's Traefik " + (rateLimiter.isBehind() ? "is too slow to" : "does not") + " answer at "
                        + request.ownEdges().getFirst()
                : "this node's Traefik does not reach HAProxy at " + request.listener() + "; for a Traefik in a bridge"
                        + " network, set discovery.hop_bind in watcher.yaml to an address of the host that"
                        + " its container reaches";
    }
}
