package org.bolabaden.outrider.support.observe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Prints the processor time of each test class, for {@code ./verify}'s file of times. It counts this JVM and the
 * programs that have ended. It misses a program whose parent was killed first, so the figure is a lower bound.
 */
public final class ClassCpuTime implements BeforeAllCallback, AfterAllCallback {
    private static final Path STAT = Path.of("/proc/self/stat");
    private static final boolean WANTED = System.getenv("OUTRIDER_PRINT_CPU_TIME") != null && Files.exists(STAT);
    private static final ExtensionContext.Namespace OURS = ExtensionContext.Namespace.create(ClassCpuTime.class);
    private static final double TICKS_PER_SECOND = 100;

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        if (WANTED) {
            context.getStore(OURS).put(context.getUniqueId(), ticks());
        }
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        Long ticksBefore = context.getStore(OURS).get(context.getUniqueId(), Long.class);
        if (ticksBefore != null) {
            System.out.printf(
                    Locale.ROOT,
                    "CPU time: %.1f s -- in %s%n",
                    (ticks() - ticksBefore) / TICKS_PER_SECOND,
                    context.getRequiredTestClass().getName());
        }
    }

    /** The sum of utime, stime, cutime and cstime; see proc(5). */
    private static long ticks() throws IOException {
        String stat = Files.readString(STAT);
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return Arrays.stream(fields, 11, 15).mapToLong(Long::parseLong).sum();
    }
}
