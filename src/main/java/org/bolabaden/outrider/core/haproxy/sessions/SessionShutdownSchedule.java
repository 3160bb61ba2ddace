package org.bolabaden.outrider.core.haproxy.sessions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.desired.SinglePrimaryBackends;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to search next for sessions to servers that must have none, and what to report about those that were
 * cut. Pure: the time is an argument. Confined to one thread.
 *
 * <p>Established sessions end at once. A session that is still connecting ends late in some HAProxy versions, and
 * retries in an old worker. So after each switch or reload the searches follow each other closely, then ever more
 * sparsely, for as long as a session can retry. After that there is a search every two seconds, for sessions that were
 * missed. A server's cut is reported once a search that began after the longest connect has found no session in any
 * worker.
 */
final class SessionShutdownSchedule {
    /** One and a half times the {@code timeout connect} of the files that we render; HAProxy does not tell its own. */
    static final Duration SETTLED = Duration.ofMillis(750);
    /** How long a session can keep connecting: with {@code retries 3}, four attempts of 500 ms, and as long between. */
    static final Duration FREQUENT = Duration.ofSeconds(4);

    static final Duration SWEEP = Duration.ofSeconds(2);
    /** The operator is warned if sessions are still there after this time. */
    static final Duration TIMEOUT = Duration.ofSeconds(10);
    /** The minimum time between reports of stray sessions to one non-primary server, unless the primary changes. */
    static final Duration QUIET = Duration.ofMinutes(1);

    /** The time that the switch itself gets. A client that is cut before it returns to no primary, and waits for a retry. */
    static final Duration HEAD_START = Duration.ofMillis(100);

    private static final long MIN_GAP = Duration.ofMillis(5).toNanos();
    private static final long MAX_GAP = Duration.ofMillis(250).toNanos();
    // The pause between searches for stale sessions is a quarter of the time since the switch or reload, and at least 5
    // ms.
    private static final int GROWTH = 4;
    // A search costs HAProxy more time the more sessions it has. Searches may take a tenth of a worker's time after a
    // change of primary or a reload, and else a hundredth.
    private static final int FREQUENT_SHARE = 10;
    private static final int SWEEP_SHARE = 100;
    // The pause is bounded, because a silent HAProxy worker also makes a search slow, and must not delay the searches
    // in the other workers.
    private static final long MAX_FREQUENT_GAP = Duration.ofMillis(500).toNanos();
    private static final long MAX_SWEEP_GAP = Duration.ofSeconds(10).toNanos();

    private final Map<ServerRef, Episode> episodes = new LinkedHashMap<>();
    private final Map<ServerRef, Long> reportedAt = new HashMap<>();
    private SinglePrimaryBackends pools = SinglePrimaryBackends.NONE;
    private boolean frequent;
    private long disturbedAt;
    private long nextAt;

    /**
     * The sessions to non-primary servers that one search of all HAProxy workers found and closed.
     *
     * @param current the number of sessions in the current worker, for each server that has some
     * @param old the sessions in old workers by server, under names that are never reused
     * @param whole whether every worker that could have sessions was asked
     */
    record Search(Map<ServerRef, Integer> current, Map<ServerRef, Set<String>> old, boolean whole) {
        int left(ServerRef server) {
            return current.getOrDefault(server, 0)
                    + old.getOrDefault(server, Set.of()).size();
        }
    }

    /** A result of cutting one server's sessions, to be logged. */
    sealed interface Report {
        /**
         * The server has no session left.
         *
         * @param took since the server left, or since its first session was found
         */
        record Done(ServiceName service, String endpoint, int inCurrent, int inOld, Duration took) implements Report {}

        /** The server still has sessions after they were cut for a while, or not every worker answers. */
        record Late(ServiceName service, String endpoint, int left, boolean whole, Duration since) implements Report {}
    }

    private static final class Episode {
        private final ServiceName service;
        private final String endpoint;
        private final Set<String> old = new HashSet<>();
        private long since;
        private int current;
        private boolean expected;
        private boolean late;

        Episode(ServiceName service, String endpoint, long since) {
            this.service = service;
            this.endpoint = endpoint;
            this.since = since;
        }

        boolean idle() {
            return !expected && current == 0 && old.isEmpty();
        }
    }

    SinglePrimaryBackends pools() {
        return pools;
    }

    /**
     * Sets which servers of each single-primary pool may have sessions. A change schedules a search for sessions to the
     * other servers.
     */
    void setDesired(SinglePrimaryBackends next, long now) {
        if (next.equals(pools)) {
            return;
        }
        Set<ServerRef> left = next.left(pools);
        pools = next;
        episodes.keySet().removeIf(ref -> !pools.stale(ref));
        left.forEach(ref -> episode(ref, now));
        checkSoon(now);
        nextAt = now + HEAD_START.toNanos();
    }

    /**
     * Records that HAProxy's current worker has taken a former primary out, and schedules a search for its sessions.
     *
     * @param sessions how many sessions it had there
     * @param expected whether to report the closing of its sessions even if it had none
     */
    void left(ServerRef server, int sessions, boolean expected, long now) {
        if (pools.stale(server)) {
            Episode episode = episode(server, now);
            episode.expected |= expected;
            episode.since = now;
            episode.current = Math.max(episode.current, sessions);
            checkSoon(now);
        }
    }

    /**
     * Searches for sessions to non-primary servers at once and then often, because a change of primary or a reload may
     * have left some behind.
     */
    void checkSoon(long now) {
        frequent = true;
        disturbedAt = now;
        nextAt = now;
    }

    /** Returns true if no switch or reload is recent, and the last search found no session to cut. */
    boolean isAtRest() {
        return !frequent && episodes.isEmpty();
    }

    /** Returns true if there is no single-primary pool, and so nothing to look for. */
    boolean idle() {
        return pools.isEmpty();
    }

    /**
     * Returns the nanoseconds until the next search for stale sessions; 0 or less if it is due. Meaningless while
     * {@link #idle}.
     */
    long dueIn(long now) {
        return nextAt - now;
    }

    /**
     * Records a finished search for sessions to non-primary servers, schedules the next, and returns what to report.
     *
     * @param began when the search began
     * @param now when it ended
     */
    List<Report> searched(Search search, long began, long now) {
        search.current().forEach((ref, count) -> note(ref, now, count, Set.of()));
        search.old().forEach((ref, names) -> note(ref, now, 0, names));
        List<Report> reports = new ArrayList<>();
        episodes.entrySet().removeIf(entry -> {
            Report report = report(entry.getKey(), entry.getValue(), search, began, now);
            if (report != null && worthReporting(entry.getKey(), entry.getValue(), now)) {
                reports.add(report);
            }
            return report instanceof Report.Done;
        });
        reportedAt.values().removeIf(at -> now - at >= QUIET.toNanos());
        schedule(now, now - began);
        return reports;
    }

    private void note(ServerRef server, long now, int current, Set<String> old) {
        if (pools.stale(server) && (current > 0 || !old.isEmpty())) {
            Episode episode = episode(server, now);
            // Count the closed sessions by the maximum, not the sum: the server gets no new ones, so later searches see
            // the same sessions again.
            episode.current = Math.max(episode.current, current);
            episode.old.addAll(old);
        }
    }

    private Episode episode(ServerRef server, long now) {
        SinglePrimaryBackends.@Nullable Pool pool = pools.pools().get(server.backend());
        if (pool == null) {
            throw new IllegalStateException("the server is not in a single-primary backend: " + server);
        }
        return episodes.computeIfAbsent(server, ref -> new Episode(pool.service(), pool.endpoint(ref.server()), now));
    }

    private static @Nullable Report report(ServerRef server, Episode episode, Search search, long began, long now) {
        int left = search.left(server);
        Duration since = Duration.ofNanos(now - episode.since);
        if (left == 0 && search.whole() && began - episode.since >= SETTLED.toNanos()) {
            return new Report.Done(episode.service, episode.endpoint, episode.current, episode.old.size(), since);
        }
        if (!episode.late && since.compareTo(TIMEOUT) >= 0) {
            episode.late = true;
            return new Report.Late(episode.service, episode.endpoint, left, search.whole(), since);
        }
        return null;
    }

    private boolean worthReporting(ServerRef server, Episode episode, long now) {
        if (episode.expected) {
            return true;
        }
        return !episode.idle() && reportedAt.putIfAbsent(server, now) == null;
    }

    private void schedule(long now, long took) {
        long elapsed = now - disturbedAt;
        frequent = frequent && elapsed < FREQUENT.toNanos();
        long gap = frequent
                ? Math.max(
                        Math.clamp(elapsed / GROWTH, MIN_GAP, MAX_GAP),
                        Math.min(took * FREQUENT_SHARE, MAX_FREQUENT_GAP))
                : Math.clamp(took * SWEEP_SHARE, SWEEP.toNanos(), MAX_SWEEP_GAP);
        // Search for stale sessions again at once if the primary changed or HAProxy reloaded during this search.
        nextAt = disturbedAt - (now - took) > 0 ? now : now + gap;
    }
}
