package org.bolabaden.outrider.core.report.history;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.support.observe.ResponseTimes;

/** Each server's latency and weight in the last minutes, in memory. Time is an argument. Thread-safe. */
public final class LatencyWeightSeries {
    public static final Duration KEPT = Duration.ofMinutes(10);
    // About 3 MB. With hundreds of busy servers, each has a shorter series.
    private static final int MAX_POINTS = 40_000;
    // A proxy rounds its times. A latency is given once the responses outweigh that, or else after a minute.
    private static final int MIN_BLURS = 4;
    private static final long MAX_WAIT_MILLIS = 60_000;

    private final Map<BackendId, Track> tracks = new HashMap<>();
    private long sampled;

    /**
     * One server's state now.
     *
     * @param weight the percentage of its full weight that the plan gives it
     * @param total the sum of all its responses
     */
    public record Reading(int weight, ResponseTimes total) {
        public static final Reading IDLE = new Reading(100, ResponseTimes.NONE);
    }

    /**
     * A change of the weight, or a measurement of the latency.
     *
     * @param at milliseconds since 1970
     * @param weight the percentage of its full weight that the plan gives the server from then on
     * @param micros the mean latency since the previous point that has one
     */
    @RegisterForReflection
    public record SeriesPoint(long at, int weight, Optional<Integer> micros) {}

    /** Takes a sample, which leaves out the servers that are {@link Reading#IDLE}. */
    synchronized void see(Map<BackendId, Reading> servers, Instant now) {
        long at = now.toEpochMilli();
        servers.forEach((server, reading) -> tracks.computeIfAbsent(
                server, _ -> sampled == 0 ? new Track(at, reading.weight()) : new Track(sampled, 100)));
        int room = Math.max(2, MAX_POINTS / Math.max(1, tracks.size()));
        tracks.forEach((server, track) -> {
            track.see(servers.getOrDefault(server, Reading.IDLE), at);
            track.trim(at - KEPT.toMillis(), room);
        });
        tracks.entrySet()
                .removeIf(track -> track.getValue().points.size() == 1 && !servers.containsKey(track.getKey()));
        sampled = at;
    }

    /** Returns the points from the oldest; none if the server has had its full weight and no request. */
    public synchronized List<SeriesPoint> of(BackendId server) {
        Track track = tracks.get(server);
        return track == null ? List.of() : List.copyOf(track.points);
    }

    private static final class Track {
        private final Deque<SeriesPoint> points = new ArrayDeque<>(2);
        private ResponseTimes counted = ResponseTimes.NONE;
        private long countedAt;

        Track(long at, int weight) {
            points.add(new SeriesPoint(at, weight, Optional.empty()));
            countedAt = at;
        }

        void see(Reading reading, long at) {
            ResponseTimes grown = reading.total().since(counted);
            boolean measured = grown.responses() > 0
                    && grown.seconds() > 0
                    && (grown.seconds() >= MIN_BLURS * grown.blur() || at - countedAt >= MAX_WAIT_MILLIS);
            if (measured || reading.total().responses() < counted.responses()) {
                counted = reading.total();
                countedAt = at;
            }
            if (measured || reading.weight() != points.getLast().weight()) {
                points.add(new SeriesPoint(
                        at,
                        reading.weight(),
                        measured
                                ? Optional.of((int) Math.rint(1e6 * grown.seconds() / grown.responses()))
                                : Optional.empty()));
            }
        }

        /** Drops old points, but keeps the weight that the server had at the start. */
        void trim(long start, int room) {
            SeriesPoint dropped = null;
            while (!points.isEmpty() && (points.getFirst().at() < start || points.size() > room)) {
                dropped = points.removeFirst();
            }
            if (dropped != null) {
                points.addFirst(new SeriesPoint(Math.max(start, dropped.at()), dropped.weight(), Optional.empty()));
            }
        }
    }
}
