package org.bolabaden.outrider.core.health.probe;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.values.BackendId;

/**
 * Remembers how long the last {@value #REMEMBERED} checks of each listed backend took, to show a trend.
 *
 * <p>It costs two stores and a lookup for each check, and some 200 bytes for each backend. Readers never wait, and may
 * or may not see a check that ends meanwhile.
 */
public final class RecentCheckDurations implements Stage {
    /** How many checks of a backend are remembered. */
    public static final int REMEMBERED = 30;

    /** Stands for a check that failed. */
    public static final int FAILED = -1;

    // Enough to hide one slow check, and few enough to show at once that a backend has become slow.
    private static final int LATEST = 5;

    private final Map<BackendId, Ring> rings = new ConcurrentHashMap<>();

    /** The last checks of one backend. Written by the probe loop alone. */
    private static final class Ring {
        private final int[] micros = new int[REMEMBERED];
        // This count is written after the slot, so a thread that reads it also sees the slots.
        private volatile int ended;

        private void add(int took) {
            int at = ended;
            micros[at % REMEMBERED] = took;
            // At twice the ring's size the count drops back to the size. It still shows that the ring is full, and
            // never overflows.
            ended = at + 1 == 2 * REMEMBERED ? REMEMBERED : at + 1;
        }

        private int[] oldestFirst() {
            int end = ended;
            if (end <= REMEMBERED) {
                return Arrays.copyOf(micros, end);
            }
            int[] copy = new int[REMEMBERED];
            int oldest = end % REMEMBERED;
            System.arraycopy(micros, oldest, copy, 0, REMEMBERED - oldest);
            System.arraycopy(micros, 0, copy, REMEMBERED - oldest, oldest);
            return copy;
        }
    }

    @Override
    public void configure(Configuration running) {
        replace(running.registry().backends());
    }

    /** Sets the backends whose checks are remembered. Backends that stay keep their history. */
    public void replace(List<Backend> listed) {
        listed.forEach(backend -> rings.computeIfAbsent(backend.id(), id -> new Ring()));
        rings.keySet().retainAll(listed.stream().map(Backend::id).collect(Collectors.toSet()));
    }

    /** Records the duration of a backend's check. */
    public void onResult(Backend backend, ProbeResult result) {
        Ring ring = rings.get(backend.id());
        if (ring != null) {
            long micros = result.timings().total() / 1_000;
            ring.add(result.passed() ? (int) Math.min(micros, Integer.MAX_VALUE) : FAILED);
        }
    }

    /**
     * Returns a copy of the backend's last check durations in microseconds, oldest first; {@value #FAILED} is a
     * failure.
     */
    public int[] micros(BackendId backend) {
        Ring ring = rings.get(backend);
        return ring == null ? new int[0] : ring.oldestFirst();
    }

    /**
     * Returns the median duration in microseconds of those of the backend's last {@value #LATEST} checks that passed.
     */
    public Optional<Integer> medianMicros(BackendId backend) {
        int[] all = micros(backend);
        int[] passed = Arrays.stream(all, Math.max(0, all.length - LATEST), all.length)
                .filter(took -> took != FAILED)
                .sorted()
                .toArray();
        return passed.length == 0 ? Optional.empty() : Optional.of(passed[passed.length / 2]);
    }
}
