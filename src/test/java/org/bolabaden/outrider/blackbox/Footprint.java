package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The resources that a process uses.
 *
 * @param threads the number of threads
 * @param descriptors the number of open file descriptors
 */
record Footprint(long threads, long descriptors) {
    // Allows for threads that end when idle, and for the connections of checks in flight.
    private static final long SLACK = 20;

    static Footprint of(Sidecar sidecar) {
        Path process = Path.of("/proc/" + sidecar.pid());
        return new Footprint(entries(process.resolve("task")), entries(process.resolve("fd")));
    }

    private static long entries(Path directory) {
        try (Stream<Path> all = Files.list(directory)) {
            return all.count();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Returns true if neither threads nor descriptors have grown by more than the slack. */
    boolean isLike(Footprint before) {
        return threads - before.threads <= SLACK && descriptors - before.descriptors <= SLACK;
    }

    void requireLike(Footprint before) {
        assertThat(this).as("compared with %s", before).matches(now -> now.isLike(before));
    }
}
