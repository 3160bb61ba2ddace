package org.bolabaden.outrider.core.health.outliers;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.support.observe.ResponseTimes;

/**
 * The mean time of each backend's latest responses, as a proxy has measured them. It is only shown. Time is an
 * argument. One thread counts, and any may read.
 */
final class BackendLatencies {
    // A response counts a third as much after this time, so that the mean follows a change within a minute or two.
    private static final double FADING_SECONDS = 30;
    // So many responses that are so many times faster or slower than the mean begin a new one.
    private static final double LEAP = 3;
    private static final Duration KEPT = Duration.ofMinutes(15);

    private final Map<BackendId, Sums> sums = new ConcurrentHashMap<>();

    private record Sums(double responses, double seconds, Instant at, ResponseTimes total) {
        Sums then(Sums next) {
            double most = (next.seconds + next.total.blur()) / next.responses / (seconds / responses);
            double least = (next.seconds - next.total.blur()) / next.responses / (seconds / responses);
            boolean leap = next.responses >= LEAP && (least > LEAP || most < 1 / LEAP);
            double left = leap ? 0 : Math.exp(-Duration.between(at, next.at).toMillis() / 1_000.0 / FADING_SECONDS);
            return new Sums(
                    responses * left + next.responses, seconds * left + next.seconds, next.at, total.plus(next.total));
        }
    }

    /** Takes the responses of one reading. Those of several backends together tell nothing of any one. */
    void count(Set<BackendId> backends, ResponseTimes times, Instant now) {
        if (backends.size() == 1 && times.responses() > 0) {
            sums.merge(
                    backends.iterator().next(), new Sums(times.responses(), times.seconds(), now, times), Sums::then);
        }
    }

    void forgetOld(Instant now) {
        sums.values().removeIf(sum -> sum.at.plus(KEPT).isBefore(now));
    }

    ResponseTimes total(BackendId backend) {
        Sums known = sums.get(backend);
        return known == null ? ResponseTimes.NONE : known.total;
    }

    /** Returns empty without recent responses, and where the proxy has rounded their time away. */
    Optional<Integer> micros(BackendId backend) {
        return Optional.ofNullable(sums.get(backend))
                .map(sum -> (int) Math.rint(1e6 * sum.seconds / sum.responses))
                .filter(mean -> mean > 0);
    }
}
