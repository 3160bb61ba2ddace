package org.bolabaden.outrider.cli.change;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.fleet.docker.Container;
import org.bolabaden.outrider.fleet.docker.ContainerRun;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.bolabaden.outrider.support.process.ProcessRunner;

/** Runs the commands as children of this process. */
record DirectHostCommands(Terminal terminal, List<String> command) implements HostCommands {

    private static final int LOG_LINES = 20;
    private static final int MAX_LINE = 500;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Override
    public int runCommand() throws IOException, InterruptedException {
        return exit(new ProcessBuilder(command).inheritIO().start());
    }

    /** Ctrl-C reaches the child too, so it gets time to clean up and to print before Outrider does. */
    private static int exit(Process process) throws InterruptedException {
        try {
            return process.waitFor();
        } catch (InterruptedException stopped) {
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

    /** The new containers' labels name the files that the user's command has read. The images come as one more, on standard input. */
    @Override
    public int restore(Map<ContainerRun, String> imageIds) throws IOException, InterruptedException {
        Container any = imageIds.keySet().iterator().next().container();
        ObjectNode file = JsonNodeFactory.instance.objectNode();
        ObjectNode services = file.putObject("services");
        imageIds.forEach(
                (run, image) -> services.putObject(run.container().name()).put("image", image));
        List<String> words = new ArrayList<>(List.of("docker", "compose", "-p", any.project()));
        any.label(TypedComposeCommand.DIRECTORY)
                .ifPresent(directory -> words.addAll(List.of("--project-directory", directory)));
        filesIn(any, "environment_file").forEach(one -> words.addAll(List.of("--env-file", one)));
        filesIn(any, "config_files").forEach(one -> words.addAll(List.of("-f", one)));
        words.addAll(List.of("-f", "-", "up", "-d", "--no-deps", "--no-build", "--pull", "never", "--"));
        services.fieldNames().forEachRemaining(words::add);
        Process compose = new ProcessBuilder(words)
                .inheritIO()
                .redirectInput(ProcessBuilder.Redirect.PIPE)
                .start();
        try (OutputStream in = compose.getOutputStream()) {
            in.write(JsonTrees.bytes(file));
        }
        return exit(compose);
    }

    private static Stream<String> filesIn(Container container, String label) {
        return container.label("com.docker.compose.project." + label).stream()
                .flatMap(files -> Stream.of(files.split(",")))
                .filter(file -> !file.isEmpty() && !file.equals("-"));
    }
}
