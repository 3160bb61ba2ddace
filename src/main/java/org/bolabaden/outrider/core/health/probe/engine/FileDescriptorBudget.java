package org.bolabaden.outrider.core.health.probe.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How many file descriptors checks may hold at once, so that HAProxy's socket, the files, the peers and the API still
 * get theirs.
 */
final class FileDescriptorBudget {
    private static final Pattern SOFT_LIMIT = Pattern.compile("(?m)^Max open files +([0-9]{1,9}) ");
    // The descriptors kept back from checks: for the API's connections, each peer and Sentinel, and a reload's pipes.
    private static final int RESERVE = 256;

    private FileDescriptorBudget() {}

    /**
     * Returns the budget from this process's limit and open descriptors; unbounded if the system does not tell them.
     */
    static int ofThisProcess() {
        try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
            Matcher limit = SOFT_LIMIT.matcher(Files.readString(Path.of("/proc/self/limits")));
            return limit.find() ? of(Integer.parseInt(limit.group(1)) - (int) open.count()) : Integer.MAX_VALUE;
        } catch (IOException notLinux) {
            return Integer.MAX_VALUE;
        }
    }

    /** Subtracts the reserve. If very few descriptors are free, checks get half of them. */
    private static int of(int free) {
        return Math.max(1, free - Math.min(RESERVE, free / 2));
    }
}
