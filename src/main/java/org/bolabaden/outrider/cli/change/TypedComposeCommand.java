package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.docker.Container;

/**
 * Finds the Compose project that a command means, among those that have containers. It follows Compose: a name that is
 * given counts first, then the project's directory, which may lie above the present one, then that directory's name. Pure.
 *
 * @param words the command; a script for {@code sh -c} is one of them
 * @param directory where it is typed
 * @param named the value of COMPOSE_PROJECT_NAME, or ""
 */
record TypedComposeCommand(List<String> words, Path directory, String named) {

    static final String DIRECTORY = "com.docker.compose.project.working_dir";

    private static final Set<String> SUBCOMMANDS =
            Set.of("up", "down", "start", "stop", "restart", "rm", "pull", "build");

    /**
     * Returns the project's name.
     *
     * @throws IOException if it has no container, or several projects have its directory
     */
    String projectAmong(List<Container> containers) throws IOException {
        Set<String> all = containers.stream().map(Container::project).collect(Collectors.toSet());
        Optional<String> given =
                option("-p", "--project-name").or(() -> Optional.of(named).filter(name -> !name.isEmpty()));
        Optional<Path> explicit = option("--project-directory")
                .map(directory::resolve)
                .or(() -> option("-f", "--file")
                        .map(file -> directory.resolve(file).getParent()));
        Path home = explicit.orElse(directory).normalize();
        String usual =
                String.valueOf(home.getFileName()).toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_-]", "");
        List<String> found = given.map(List::of)
                .or(() -> inDirectory(home, containers))
                .or(() -> Optional.of(List.of(usual)).filter(all::containsAll))
                .or(() -> Stream.iterate(home, above -> above != null && explicit.isEmpty(), Path::getParent)
                        .flatMap(above -> inDirectory(above, containers).stream())
                        .findFirst())
                .orElse(List.of());
        if (found.size() > 1 && !found.contains(usual)) {
            throw new IOException(
                    home + " has the Compose projects " + String.join(", ", found) + "; give Compose one by -p");
        }
        return found.stream()
                .filter(name -> !name.isEmpty() && all.contains(name) && (found.size() == 1 || name.equals(usual)))
                .findFirst()
                .orElseThrow(
                        () -> new IOException(
                                "no container belongs to the Compose project "
                                        + given.orElse("in " + home)
                                        + "; type this in the project's directory, or name a site. To start a project, run your command without redeploy"));
    }

    private static Optional<List<String>> inDirectory(Path home, List<Container> containers) {
        return Optional.of(containers.stream()
                        .filter(container -> container.label(DIRECTORY).equals(Optional.of(home.toString())))
                        .map(Container::project)
                        .distinct()
                        .sorted()
                        .toList())
                .filter(projects -> !projects.isEmpty());
    }

    /** Returns the first value of an option of Compose itself. */
    private Optional<String> option(String... names) {
        List<String> options = words.stream()
                .flatMap(word -> word.contains("compose ") ? Stream.of(word.split("\\s+")) : Stream.of(word))
                .dropWhile(word -> !word.endsWith("compose"))
                .takeWhile(word -> !SUBCOMMANDS.contains(word))
                .flatMap(word -> word.startsWith("-") ? Stream.of(word.split("=", 2)) : Stream.of(word))
                .toList();
        return IntStream.range(1, options.size())
                .filter(index -> List.of(names).contains(options.get(index - 1)))
                .mapToObj(options::get)
                .findFirst();
    }
}
