package org.bolabaden.outrider.core.haproxy.traffic;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Keeps a server from being blamed for requests that had failed at its peers before.
 *
 * <p>With {@code retry-on} and {@code option redispatch}, HAProxy counts a page that fails everywhere at the server of
 * the last attempt, with the latency of all attempts. A server with little weight gets hardly any other request, and
 * would look broken for good. So such errors count against no server, as long as they are few among the backend's
 * requests. Not thread-safe.
 */
final class RedispatchedFailureFilter {
    private static final Duration ONE_REQUEST = Duration.ofSeconds(3);
    private static final double REMEMBERED_REQUESTS = 30;
    // This is below the share of failures that the status reports, and that one broken server of five causes.
    private static final double USUAL_SHARE = 0.15;
    // A server with under a fifth of its peer's weight cannot cause that share. Its errors count again once most
    // requests fail.
    private static final int LITTLE_WEIGHT = 5;
    private static final double MAX_FAILED_SHARE = 0.5;

    private final Map<String, Instant> redispatchedAt = new HashMap<>();
    private final Map<String, Double> failedShares = new HashMap<>();

    /** What does not count of a reading with errors. */
    enum Excuse {
        ERRORS,
        ERRORS_AND_LATENCY
    }

    /**
     * Takes the growth of the counters by {@code backend/server}, and returns the servers whose latest errors may not
     * be their own.
     */
    Map<String, Excuse> excused(Map<String, HttpCounters> grown, ToLongFunction<String> weight, Instant now) {
        redispatchedAt.values().removeIf(at -> Duration.between(at, now).abs().compareTo(ONE_REQUEST) > 0);
        Map<String, List<String>> backends =
                grown.keySet().stream().collect(Collectors.groupingBy(RedispatchedFailureFilter::backend));
        failedShares.keySet().retainAll(backends.keySet());
        grown.forEach((server, counters) -> {
            if (counters.redispatched() > 0) {
                redispatchedAt.put(server, now);
            }
        });
        Map<String, Excuse> excused = new HashMap<>();
        backends.forEach((backend, servers) -> {
            double share = failedShare(backend, servers.stream().map(grown::get).toList());
            List<String> handingOn = servers.stream()
                    .filter(redispatchedAt::containsKey)
                    .sorted(Comparator.comparingLong(weight).reversed())
                    .limit(2)
                    .toList();
            servers.forEach(server -> handingOn.stream()
                    .filter(peer -> !peer.equals(server))
                    .findFirst()
                    .flatMap(peer -> excuse(weight.applyAsLong(server), weight.applyAsLong(peer), share))
                    .ifPresent(excuse -> excused.put(server, excuse)));
        });
        return excused;
    }

    private static Optional<Excuse> excuse(long weight, long peersWeight, double failedShare) {
        if (failedShare >= (LITTLE_WEIGHT * weight < peersWeight ? MAX_FAILED_SHARE : USUAL_SHARE)) {
            return Optional.empty();
        }
        // Servers of similar weight get a similar share of these requests, so their latencies stay comparable.
        return Optional.of(2 * weight < peersWeight ? Excuse.ERRORS_AND_LATENCY : Excuse.ERRORS);
    }

    private static String backend(String server) {
        return server.substring(0, server.indexOf('/'));
    }

    private double failedShare(String backend, List<HttpCounters> grown) {
        double failed = grown.stream().mapToDouble(HttpCounters::failed).sum();
        double ended =
                failed + grown.stream().mapToDouble(HttpCounters::answered).sum();
        double kept = Math.exp(-ended / REMEMBERED_REQUESTS);
        double share = kept * failedShares.getOrDefault(backend, 0.0) + (1 - kept) * failed / Math.max(1, ended);
        failedShares.put(backend, share);
        return share;
    }
}
