package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.features.fleet.docker.ContainerRun;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.bolabaden.outrider.support.process.ProcessRunner;

/** Runs the commands as children of this process. */
record DirectHostCommands(Terminal terminal, List<String> command) implements HostCommands {

    private static final int LOG_LINES = 20;
    private static final int MAX_LINE = 500;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Override
    public int runCommand() throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).inheritIO().start();
        try {
            return process.waitFor();
        } catch (InterruptedException stopped) {
            // Ctrl-C reaches the child too, so it gets time to clean up and to print before Outrider does.
            if (!process.waitFor(TIMEOUT)) {
                process.destroy();
            }
            throw stopped;
        }
    }

    @Override
    public void printLog(ContainerRun container) {
        docker(List.of("logs", "--tail", String.valueOf(LOG_LINES), "--", container.name()))
                .ifPresentOrElse(
                        ended -> ended.output()
                                .lines()
                                .forEach(line -> terminal.say("  " + PrintableText.line(line, MAX_LINE))),
                        () -> terminal.say("  'docker logs' could not be run"));
    }

    @Override
    public boolean passesHealthCheck(ContainerRun container) {
        return docker(Stream.concat(Stream.of("exec", container.id()), container.healthCheck().stream())
                        .toList())
                .filter(ended -> ended.exit() == 0)
                .isPresent();
    }

    private static Optional<ProcessRunner.Result.Ended> docker(List<String> words) {
        try (ProcessRunner runner = new ProcessRunner()) {
            List<String> all =
                    Stream.concat(Stream.of("docker"), words.stream()).toList();
            return runner.run(all, Map.of(), TIMEOUT) instanceof ProcessRunner.Result.Ended ended
                    ? Optional.of(ended)
                    : Optional.empty();
        }
    }
}
