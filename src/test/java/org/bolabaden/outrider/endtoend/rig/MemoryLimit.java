package org.bolabaden.outrider.endtoend.rig;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;

/**
 * Kills a program that has used more than its {@code mem_limit}, as the kernel would. The tests make no control groups.
 */
final class MemoryLimit {
    private MemoryLimit() {}

    static void watch(Process process, long bytes, Path log) {
        Thread.ofPlatform().daemon().start(() -> {
            try {
                while (!process.waitFor(1, TimeUnit.SECONDS)) {
                    if (peak(process) > bytes) {
                        Files.writeString(log, "killed: above mem_limit\n", StandardOpenOption.APPEND);
                        process.destroyForcibly();
                    }
                }
            } catch (IOException | InterruptedException ended) {
                // The program has ended, and its status is gone.
            }
        });
    }

    private static long peak(Process process) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                .filter(line -> line.startsWith("VmHWM:"))
                .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }
}
