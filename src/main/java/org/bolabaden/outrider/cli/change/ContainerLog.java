package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.bolabaden.outrider.support.process.ProcessRunner;

/**
 * Prints a container's last log lines. They may have secrets, so they go to the terminal alone and never through the
 * sidecar.
 *
 * @param byWrapper true if the installer's wrapper prints them, since Outrider's own container may not read logs
 */
record ContainerLog(Terminal terminal, boolean byWrapper) {
    private static final int LINES = 20;
    private static final int MAX_LINE = 500;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    void print(String container) throws IOException {
        terminal.say("the last log lines of " + PrintableText.line(container, MAX_LINE) + ":");
        if (byWrapper) {
            terminal.err().flush();
            System.out.println(container);
            System.out.flush();
            // The wrapper sends a line when it has printed them.
            var _ = System.in.read();
            return;
        }
        try (ProcessRunner runner = new ProcessRunner()) {
            List<String> command = List.of("docker", "logs", "--tail", String.valueOf(LINES), "--", container);
            if (runner.run(command, Map.of(), TIMEOUT) instanceof ProcessRunner.Result.Ended ended) {
                ended.output().lines().forEach(line -> terminal.say("  " + PrintableText.line(line, MAX_LINE)));
            } else {
                terminal.say("  'docker logs' could not be run");
            }
        }
    }
}
