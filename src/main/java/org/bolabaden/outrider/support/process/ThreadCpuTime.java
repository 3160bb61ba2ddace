package org.bolabaden.outrider.support.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Measures the calling thread's CPU time, which unlike the clock does not advance while the machine runs others. */
public final class ThreadCpuTime {
    private static final long NANOS_PER_TICK = 10_000_000;
    // The indexes of the user and system time in /proc's stat line, counted from the field after the thread's name.
    private static final int USER = 11;
    private static final int SYSTEM = 12;

    private ThreadCpuTime() {}

    /**
     * Returns the thread's CPU time in steps of 10 ms, to be compared with an earlier value of the same thread. It
     * falls back to the clock where the system does not tell.
     */
    public static long nanos() {
        if (Thread.currentThread().isVirtual()) {
            return System.nanoTime();
        }
        try {
            String line = Files.readString(Path.of("/proc/thread-self/stat"), StandardCharsets.ISO_8859_1);
            String[] fields = line.substring(line.lastIndexOf(')') + 2).split(" ", -1);
            return (Long.parseLong(fields[USER]) + Long.parseLong(fields[SYSTEM])) * NANOS_PER_TICK;
        } catch (IOException silent) {
            return System.nanoTime();
        }
    }
}
