package org.bolabaden.outrider.cli.terminal;

import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Shows a spinner on standard error while work takes longer than a second, if standard error is a terminal. The line is
 * erased when the work ends.
 */
public final class ProgressSpinner {
    private static final long DELAY_MS = 1_000;
    private static final long STEP_MS = 200;
    private static final String SYMBOLS = "|/-\\";

    private ProgressSpinner() {}

    /**
     * Runs the work, and shows the spinner if it takes long.
     *
     * @param what the text beside the spinner, such as "the sidecar reloads"
     */
    public static <T> T during(Terminal terminal, String what, Callable<T> work) throws Exception {
        if (!terminal.errInteractive()) {
            return work.call();
        }
        CountDownLatch ended = new CountDownLatch(1);
        Thread line = Thread.ofPlatform().daemon().name("progress").start(() -> show(terminal, what, ended));
        try {
            return work.call();
        } finally {
            ended.countDown();
            // Wait until the spinner's line is erased, so that later output does not land on it.
            line.join();
        }
    }

    private static void show(Terminal terminal, String what, CountDownLatch ended) {
        long begin = System.nanoTime();
        try {
            if (ended.await(DELAY_MS, TimeUnit.MILLISECONDS)) {
                return;
            }
            for (int step = 0; !ended.await(STEP_MS, TimeUnit.MILLISECONDS); step++) {
                terminal.err()
                        .printf(
                                "%s%c %s … %.0f s",
                                terminal.clearLine(),
                                SYMBOLS.charAt(step % SYMBOLS.length()),
                                what,
                                (System.nanoTime() - begin) / 1e9);
                terminal.err().flush();
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        terminal.err().print(terminal.clearLine());
        terminal.err().flush();
    }
}
