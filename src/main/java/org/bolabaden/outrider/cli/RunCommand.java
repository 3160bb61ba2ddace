package org.bolabaden.outrider.cli;

import io.quarkus.runtime.Quarkus;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntFunction;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.registry.load.ConfigurationDirectory;
import org.bolabaden.outrider.registry.yaml.ConfigurationException;
import org.bolabaden.outrider.sidecar.Launch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code outrider run}: the sidecar itself.
 *
 * <p>A mistake in watcher.yaml, or in a registry with nothing to fall back on, ends the command with its line and exit code 2.
 */
@Command(name = "run", description = "Runs the sidecar. This is the default command.")
final class RunCommand extends BaseCommand {
    // Beyond all that a stop waits for, and within the patience of Docker (10 s).
    private static final Duration LONGEST_STOP = Duration.ofSeconds(8);

    // What libraries print there later is an event; what this command says is not.
    private final PrintStream errors = System.err;

    @Option(
            names = {"--allow-shrink", "--force"},
            description = "Start even if more than half of the services or backends are gone")
    private boolean force;

    @Override
    public Integer call() throws Exception {
        ConfigurationDirectory files = files();
        NodeSettings settings = files.settings();
        StateLock lock = StateLock.take(settings.stateDir());
        try {
            return endingCleanly(errors, asked -> run(files, settings, asked));
        } finally {
            lock.close();
        }
    }

    /**
     * To Java a signal is an exit with 128 and its number, which systemd, Docker and Kubernetes take for a failure; to a service
     * it is how it is told that its work is done. The virtual machine goes down only once the work has ended, and then
     * with 0.
     */
    private static int endingCleanly(PrintStream errors, ToIntFunction<BooleanSupplier> work) {
        AtomicBoolean asked = new AtomicBoolean();
        CountDownLatch ended = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> awaitEnd(errors, asked, ended), "end"));
        try {
            int exit = work.applyAsInt(asked::get);
            if (asked.get()) {
                // Whatever came of it: a start that was asked to stop in its midst has not failed.
                Runtime.getRuntime().halt(FINE);
            }
            return exit;
        } finally {
            ended.countDown();
        }
    }

    private static void awaitEnd(PrintStream errors, AtomicBoolean asked, CountDownLatch ended) {
        asked.set(true);
        try {
            if (!ended.await(LONGEST_STOP.toSeconds(), TimeUnit.SECONDS)) {
                errors.println("outrider: did not end within " + LONGEST_STOP.toSeconds() + " s, ends now");
            }
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }

    private int run(ConfigurationDirectory files, NodeSettings settings, BooleanSupplier asked) {
        int[] exit = {FINE};
        BiConsumer<Integer, Throwable> ended = (code, failure) -> {
            exit[0] = failure == null ? code : BAD_USAGE;
            // Quarkus fails to start in a virtual machine that goes down already.
            if (failure != null && !asked.getAsBoolean()) {
                Throwable root = failure;
                while (root.getCause() != null) {
                    root = root.getCause();
                }
                String message = String.valueOf(root.getMessage());
                terminal()
                        .remark(
                                root instanceof ConfigurationException
                                        ? message
                                        : "outrider: cannot start: " + message);
            }
        };
        Launch.run(files, settings, force, () -> Quarkus.run(null, ended));
        return exit[0];
    }
}
