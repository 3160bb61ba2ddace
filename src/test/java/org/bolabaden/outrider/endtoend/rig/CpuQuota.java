package org.bolabaden.outrider.endtoend.rig;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/**
 * A control group of the test's own that holds programs to a share of one core, as {@code cpus:} in compose.yaml does.
 */
public final class CpuQuota implements AutoCloseable {
    private static final Path UNIFIED = Path.of("/sys/fs/cgroup");
    private static final Path LEGACY = UNIFIED.resolve("cpu");
    private static final int PERIOD_MICROS = 100_000;

    private final Path group;

    public CpuQuota(double cores) throws IOException {
        boolean legacy = Files.exists(LEGACY.resolve("cpu.cfs_quota_us"));
        Path parent = legacy ? LEGACY : UNIFIED;
        Requirement.require(Files.isWritable(parent), parent + " is not writable: run as root, outside a container");
        group = Files.createDirectory(parent.resolve("outrider-test-" + UUID.randomUUID()));
        long quota = Math.round(cores * PERIOD_MICROS);
        if (legacy) {
            Files.writeString(group.resolve("cpu.cfs_period_us"), Integer.toString(PERIOD_MICROS));
            Files.writeString(group.resolve("cpu.cfs_quota_us"), Long.toString(quota));
        } else {
            Files.writeString(group.resolve("cpu.max"), quota + " " + PERIOD_MICROS);
        }
    }

    /** Holds the running program to the quota until it ends. */
    public void hold(Daemon program) {
        try {
            Files.writeString(group.resolve("cgroup.procs"), Long.toString(program.pid()));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Removes the control group. Its programs must have ended. */
    @Override
    public void close() throws IOException {
        Files.delete(group);
    }
}
