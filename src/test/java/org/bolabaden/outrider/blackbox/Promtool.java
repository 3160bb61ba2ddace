package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.bolabaden.outrider.support.process.Programs;

/** Runs promtool, from Debian's package {@code prometheus}. */
final class Promtool {
    private Promtool() {}

    /** Asserts that {@code promtool check metrics} succeeds without output. */
    static void acceptsWithoutAWord(String metrics) {
        try {
            Process judge = new ProcessBuilder(
                            Programs.need("promtool", "prometheus").toString(), "check", "metrics")
                    .redirectErrorStream(true)
                    .start();
            Thread.ofVirtual().start(() -> feed(judge, metrics));
            String said = new String(judge.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(said).isEmpty();
            assertThat(judge.waitFor()).isZero();
        } catch (IOException failed) {
            throw new AssertionError(failed);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new AssertionError(stopped);
        }
    }

    private static void feed(Process judge, String metrics) {
        try (var in = judge.getOutputStream()) {
            in.write(metrics.getBytes(StandardCharsets.UTF_8));
        } catch (IOException refused) {
            // promtool's output will say why it stopped reading.
        }
    }
}
