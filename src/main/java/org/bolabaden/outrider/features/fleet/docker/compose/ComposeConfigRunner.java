package org.bolabaden.outrider.features.fleet.docker.compose;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.process.ProcessRunner;

/**
 * Lets Docker Compose resolve a project's files. {@code config} changes nothing and needs no running Docker.
 *
 * @param commands the ways to start Compose, of which the first that works is used
 */
public record ComposeConfigRunner(List<List<String>> commands) {
    /** The installed Compose: Docker's plugin, or else the standalone program. */
    public static final ComposeConfigRunner INSTALLED =
            new ComposeConfigRunner(List.of(List.of("docker", "compose"), List.of("docker-compose")));

    /** Stands for a machine without Compose. */
    public static final ComposeConfigRunner NONE = new ComposeConfigRunner(List.of());

    private static final Pattern UNSET = Pattern.compile("The \\\\?\"(\\w+)\\\\?\" variable is not set");
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int MAX_OUTPUT = 32 << 20;

    /** The project with the services of all profiles; empty if Compose is missing or refuses the files. */
    Optional<JsonNode> config(List<Path> files, Map<String, String> environment) {
        for (List<String> command : commands) {
            Optional<String> output = run(command, files, environment, "--no-consistency");
            if (output.isPresent()) {
                Set<String> unset = UNSET.matcher(output.get())
                        .results()
                        .map(warning -> warning.group(1))
                        .collect(Collectors.toSet());
                Optional<JsonNode> filled = output.flatMap(ComposeConfigRunner::json);
                return unset.isEmpty()
                        ? filled
                        : run(command, files, environment, "--no-consistency", "--no-interpolate")
                                .flatMap(ComposeConfigRunner::json)
                                .flatMap(written -> filled.map(project -> restored(project, written, unset)));
            }
        }
        return Optional.empty();
    }

    private static Optional<String> run(
            List<String> command, List<Path> files, Map<String, String> environment, String... options) {
        List<String> words = new ArrayList<>(command);
        files.forEach(
                file -> words.addAll(List.of("--file", file.toAbsolutePath().toString())));
        words.addAll(List.of("--profile", "*", "config", "--format", "json"));
        words.addAll(List.of(options));
        try (ProcessRunner runner = new ProcessRunner(new ProcessRunner.Options(false, Duration.ZERO, MAX_OUTPUT))) {
            return runner.run(words, environment, LIMIT) instanceof ProcessRunner.Result.Ended ended
                            && ended.exit() == 0
                    ? Optional.of(ended.output())
                    : Optional.empty();
        }
    }

    /** Parses the project from Compose's output, skipping the warnings that come before it. */
    private static Optional<JsonNode> json(String output) {
        try {
            int start = Math.max(0, ("\n" + output).indexOf("\n{"));
            return Optional.of(JsonTrees.parse(output.substring(start)))
                    .filter(project -> project.path("services").isObject());
        } catch (JsonProcessingException other) {
            return Optional.empty();
        }
    }

    /**
     * Restores the keys that use an unset variable as they were written. Compose replaces such a variable by nothing,
     * which would turn {@code middlewares=${LOGIN}} into no authentication.
     */
    private static JsonNode restored(JsonNode project, JsonNode written, Set<String> unset) {
        Pattern used = Pattern.compile("(?<!\\$)\\$\\{?(" + String.join("|", unset) + ")\\b");
        project.path("services").forEachEntry((name, service) -> {
            JsonNode raw = written.path("services").path(name);
            if (service instanceof ObjectNode keys) {
                List.of("labels", "ports", "command", "environment").stream()
                        .filter(key -> used.matcher(raw.path(key).toString()).find())
                        .forEach(key -> keys.withObjectProperty(ComposeService.AS_WRITTEN)
                                .set(key, raw.path(key)));
                // Assume that a label_file may use any of the unset variables, because Compose shows its labels only
                // with the variables filled in.
                if (keys.has("label_file")) {
                    keys.withObjectProperty(ComposeService.AS_WRITTEN)
                            .put(
                                    "label_file",
                                    unset.stream().sorted().map("$"::concat).collect(Collectors.joining(" ")));
                }
            }
        });
        return project;
    }
}
