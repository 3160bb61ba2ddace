package org.bolabaden.outrider.support.observe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The resource use of this process, under the names that Prometheus' own libraries give it:
 * {@code process_cpu_seconds_total}, {@code process_resident_memory_bytes}, {@code process_open_fds} and
 * {@code process_start_time_seconds}.
 *
 * <p>Quarkus' equivalent meters are not used, because {@code promtool check metrics} complains about their names. A
 * value that the system does not provide has no series.
 */
public final class ProcessMetrics {
    private static final Path SELF = Path.of("/proc/self");
    private static final String RESIDENT = "VmRSS:";
    private static final double KIBI = 1024;

    private ProcessMetrics() {}

    /** Registers the process metrics. */
    public static void register(DynamicLabelMeters meters) {
        meters.counter(
                "process.cpu.seconds",
                "CPU time that this process has taken, in seconds.",
                () -> ProcessHandle.current().info().totalCpuDuration().map(ProcessMetrics::seconds));
        meters.gauge(
                "process.resident.memory.bytes",
                "Memory of this process that is resident, in bytes.",
                ProcessMetrics::residentBytes);
        meters.gauge(
                "process.open.fds", "File descriptors that this process has open.", ProcessMetrics::openDescriptors);
        meters.gauge(
                "process.start.time.seconds",
                "When this process started, in seconds since 1970.",
                () -> ProcessHandle.current().info().startInstant().map(start -> start.toEpochMilli() / 1e3));
    }

    private static double seconds(Duration duration) {
        return duration.toNanos() / 1e9;
    }

    private static Optional<Double> residentBytes() {
        try (Stream<String> lines = Files.lines(SELF.resolve("status"))) {
            return lines.filter(line -> line.startsWith(RESIDENT))
                    .map(line ->
                            line.substring(RESIDENT.length()).replace("kB", "").strip())
                    .map(kibibytes -> Double.parseDouble(kibibytes) * KIBI)
                    .findFirst();
        } catch (IOException notLinux) {
            return Optional.empty();
        }
    }

    private static Optional<Double> openDescriptors() {
        try (Stream<Path> open = Files.list(SELF.resolve("fd"))) {
            return Optional.of((double) open.count());
        } catch (IOException notLinux) {
            return Optional.empty();
        }
    }
}
