package org.bolabaden.outrider.features.fleet.docker.compose;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.SourceFile;
import org.bolabaden.outrider.features.fleet.docker.Container;

/**
 * The containers of the Compose files that lie in one directory. Compose resolves the files if it is installed and
 * accepts them. Otherwise they are merged here, and the parts that only Compose can resolve are reported.
 *
 * @param unread the parts that may hold labels which the containers here lack, each with the remedy
 */
public record ComposeProject(List<Container> containers, List<String> unread) {
    private static final String REMEDY =
            ", which only Docker Compose can resolve: import the output of 'docker compose config --format json'";

    /**
     * Reads the files, and groups them into one project for each directory.
     *
     * @param environment variables that win over those of {@code .env}
     * @throws ConfigurationException if one of the files is no Compose file
     */
    public static List<ComposeProject> read(
            List<SourceFile> files, Map<String, String> environment, ComposeConfigRunner compose)
            throws ConfigurationException {
        Map<Path, List<ComposeFile>> byDirectory = new LinkedHashMap<>();
        for (SourceFile file : files) {
            byDirectory
                    .computeIfAbsent(
                            file.path().toAbsolutePath().resolveSibling("").normalize(), first -> new ArrayList<>())
                    .add(ComposeFile.read(file));
        }
        List<ComposeProject> projects = new ArrayList<>();
        for (Map.Entry<Path, List<ComposeFile>> one : byDirectory.entrySet()) {
            projects.add(read(one.getKey(), withOverride(one.getValue()), environment, compose));
        }
        return projects;
    }

    /**
     * {@code docker compose up} reads the override file beside a file of the usual name; with {@code --file} it does
     * not.
     */
    private static List<ComposeFile> withOverride(List<ComposeFile> named) throws ConfigurationException {
        Path first = named.getFirst().path();
        if (named.size() > 1 || !String.valueOf(first.getFileName()).matches("(docker-)?compose\\.ya?ml")) {
            return named;
        }
        ErrorCollector errors = new ErrorCollector();
        Optional<SourceFile> override = Stream.of("compose", "docker-compose")
                .flatMap(name -> Stream.of(name + ".override.yml", name + ".override.yaml"))
                .map(first::resolveSibling)
                .filter(Files::exists)
                .findFirst()
                .flatMap(path -> SourceFile.read(path, errors));
        errors.throwIfAny();
        return override.isEmpty() ? named : List.of(named.getFirst(), ComposeFile.read(override.get()));
    }

    private static ComposeProject read(
            Path directory, List<ComposeFile> files, Map<String, String> environment, ComposeConfigRunner compose)
            throws ConfigurationException {
        List<Path> paths = files.stream().map(ComposeFile::path).toList();
        Optional<JsonNode> resolved =
                paths.stream().allMatch(Files::isRegularFile) ? compose.config(paths, environment) : Optional.empty();
        VariableInterpolator variables = variables(directory, files, environment);
        List<String> unread = new ArrayList<>(unnamedFiles(variables, paths));
        if (resolved.isEmpty()) {
            files.forEach(file -> file.unfollowed().forEach(what -> unread.add(what + REMEDY)));
            files.forEach(file -> unread.addAll(file.unknownKeys()));
        }
        Map<String, ComposeService> services = new LinkedHashMap<>();
        // Do not filter the output of 'docker compose config' by profile: it has only the chosen profiles' services.
        boolean chosen = files.stream().allMatch(ComposeFile::isResolved) && !isPlainFile(files);
        for (JsonNode tree : resolved.map(List::of)
                .orElseGet(() -> files.stream().map(ComposeFile::tree).toList())) {
            tree.path("services").forEachEntry((name, keys) -> {
                ComposeService service =
                        services.computeIfAbsent(name, first -> new ComposeService(variables, directory));
                service.add(keys);
                if (!chosen) {
                    idleProfile(keys, variables).ifPresent(service::leaveOut);
                }
            });
        }
        Map<String, String> places = new HashMap<>();
        files.forEach(file -> places.putAll(file.places()));
        String elsewhere = "included by " + paths.getFirst().getFileName();
        return new ComposeProject(
                services.entrySet().stream()
                        .map(one -> one.getValue()
                                .container(one.getKey(), places.getOrDefault(one.getKey(), elsewhere), services))
                        .toList(),
                unread);
    }

    private static boolean isPlainFile(List<ComposeFile> files) {
        return String.valueOf(files.getFirst().path().getFileName()).matches("(docker-)?compose\\.ya?ml");
    }

    private static VariableInterpolator variables(
            Path directory, List<ComposeFile> files, Map<String, String> environment) throws ConfigurationException {
        VariableInterpolator variables = VariableInterpolator.of(directory, environment);
        String name = String.valueOf(directory.getFileName());
        for (ComposeFile file : files) {
            name = variables.fill(file.tree().path("name").asText(name));
        }
        variables
                .known()
                .putIfAbsent(
                        "COMPOSE_PROJECT_NAME", name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_-]|^[_-]+", ""));
        return variables;
    }

    private static List<String> unnamedFiles(VariableInterpolator variables, List<Path> named) {
        return Stream.of(variables.known().getOrDefault("COMPOSE_FILE", "").split(":", -1))
                .filter(file -> !file.isEmpty() && named.stream().allMatch(Files::isRegularFile))
                .filter(file -> named.stream().noneMatch(path -> ("/" + file).endsWith("/" + path.getFileName())))
                .map(file -> file + ", which COMPOSE_FILE lists: import that file too")
                .toList();
    }

    private static Optional<String> idleProfile(JsonNode service, VariableInterpolator variables) {
        List<String> active =
                List.of(variables.known().getOrDefault("COMPOSE_PROFILES", "").split(" *, *", -1));
        List<String> own =
                service.path("profiles").valueStream().map(JsonNode::asText).toList();
        return own.isEmpty() || active.contains("*") || own.stream().anyMatch(active::contains)
                ? Optional.empty()
                : Optional.of("it runs only in the profile " + String.join(" or ", own)
                        + ": add the profile to COMPOSE_PROFILES to import it");
    }
}
