package org.bolabaden.outrider.probe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How many file descriptors checks may hold at once, so that HAProxy's socket, the files, the peers and the API still get theirs. */
final class DescriptorBudget {
    private static final Pattern SOFT_LIMIT = Pattern.compile("(?m)^Max open files +([0-9]{1,9}) ");
    // Enough for the API's connections, a peer or Sentinel each, and the pipes of a reload.
    private static final int RESERVE = 256;

    private DescriptorBudget() {}

    /** The budget by this process's limit and what it has open now; unbounded where the system does not tell. */
    static int ofThisProcess() {
        try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
            Matcher limit = SOFT_LIMIT.matcher(Files.readString(Path.of("/proc/self/limits")));
            return limit.find() ? of(Integer.parseInt(limit.group(1)) - (int) open.count()) : Integer.MAX_VALUE;
        } catch (IOException notLinux) {
            return Integer.MAX_VALUE;
        }
    }

    /** Where very few are free, checks and the rest get half each. */
    private static int of(int free) {
        return Math.max(1, free - Math.min(RESERVE, free / 2));
    }
}
