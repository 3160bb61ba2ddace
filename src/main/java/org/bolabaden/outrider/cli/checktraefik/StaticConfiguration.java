package org.bolabaden.outrider.cli.checktraefik;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.docker.FileInContainer;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * The static configuration that a Traefik really uses: the first file that it finds, else its flags, else its
 * environment.
 *
 * @param tree with the keys as the user has spelt them
 * @param file its path in the container, if the form is a file
 * @param changed true if that file was written after Traefik had started
 */
record StaticConfiguration(StaticConfigFormat form, TraefikConfigTree tree, Optional<Path> file, boolean changed) {
    /** Reads a file of the container. */
    interface ContainerFiles {
        Optional<FileInContainer> read(Path path) throws IOException;
    }

    static StaticConfiguration of(TraefikContainer traefik, ContainerFiles files) throws IOException {
        // If "sh -c" starts Traefik, "docker inspect" does not show the flags that Traefik really gets.
        if (traefik.words().stream().anyMatch(word -> word.matches("-[a-z]{0,3}c"))) {
            throw new TraefikInspectionException(
                    traefik + " starts Traefik through a shell, so its settings are unknown:"
                            + " give Traefik's flags as the container's command, or in a traefik.yml");
        }
        for (Path path : candidates(traefik)) {
            Optional<FileInContainer> found = files.read(path);
            if (found.isPresent()) {
                return ofFile(traefik, path, found.get());
            }
        }
        boolean flagged = traefik.words().stream().anyMatch(word -> word.startsWith("-"));
        Map<String, String> labels = new HashMap<>();
        traefik.flags().forEach((name, value) -> labels.put("traefik." + asWritten(name, traefik.words()), value));
        return new StaticConfiguration(
                flagged || labels.isEmpty() ? StaticConfigFormat.FLAGS : StaticConfigFormat.ENVIRONMENT,
                LabelConfigParser.tree(labels),
                Optional.empty(),
                false);
    }

    /**
     * Returns the paths at which Traefik looks for its static configuration file, in the order in which it tries them.
     */
    private static List<Path> candidates(TraefikContainer traefik) {
        Map<String, String> environment = traefik.environment();
        boolean flagged = traefik.words().stream().anyMatch(word -> word.startsWith("-"));
        Stream<String> usual = Stream.of(
                        "/etc/traefik",
                        environment.getOrDefault("XDG_CONFIG_HOME", ""),
                        environment.getOrDefault("HOME", "/root") + "/.config",
                        ".")
                .flatMap(directory -> Stream.of("toml", "yaml", "yml").map(ending -> directory + "/traefik." + ending));
        return Stream.concat(Stream.ofNullable(flagged ? traefik.flags().get("configfile") : null), usual)
                .map(traefik::resolve)
                .distinct()
                .toList();
    }

    private static StaticConfiguration ofFile(TraefikContainer traefik, Path path, FileInContainer file)
            throws TraefikInspectionException {
        boolean toml = path.toString().toLowerCase(Locale.ROOT).endsWith(".toml");
        try {
            return new StaticConfiguration(
                    toml ? StaticConfigFormat.TOML : StaticConfigFormat.YAML,
                    toml ? FileConfigParser.toml(file.text()) : FileConfigParser.yaml(file.text()),
                    Optional.of(path),
                    file.changed().isAfter(traefik.started()));
        } catch (JsonProcessingException | YamlEngineException invalid) {
            // The parser's message would quote the file.
            throw new TraefikInspectionException(traefik.onHost(path).orElse(path) + " is not valid "
                    + (toml ? "TOML" : "YAML") + ": correct it before " + traefik + " restarts");
        }
    }

    private static String asWritten(String name, List<String> words) {
        return words.stream()
                .map(word -> word.replaceFirst("^-+", "").replaceFirst("(?s)=.*", ""))
                .filter(name::equalsIgnoreCase)
                .findFirst()
                .orElse(name);
    }

    Map<String, EntryPoint> entryPoints() {
        Map<String, EntryPoint> all = new TreeMap<>();
        TraefikConfigTree section = tree.at("entryPoints");
        section.keys().forEach(name -> all.put(name, new EntryPoint(name, section.at(name))));
        return all;
    }

    /**
     * Returns the keys in the upper and lower case of the user's configuration. A suggested flag that spelt an entry
     * point differently might rename it.
     */
    List<String> spelt(List<String> keys) {
        List<String> spelt = new ArrayList<>();
        TraefikConfigTree below = tree;
        for (String key : keys) {
            spelt.add(below.keys().stream()
                    .filter(key::equalsIgnoreCase)
                    .findFirst()
                    .orElse(key));
            below = below.at(key);
        }
        return spelt;
    }

    /** Returns true if Traefik's static configuration has this key, whatever its value. */
    boolean has(List<String> keys) {
        return !tree.at(keys.toArray(String[]::new)).node().isMissingNode();
    }
}
