package org.bolabaden.outrider.cli.nodes;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.edit.SettingsDiff;
import org.bolabaden.outrider.cli.edit.merge.SharedFiles;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.InvalidConfigKeyFinder;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** A copy of a node's settings: the text of each file by its path below the configuration directory. */
record NodeConfigFilesSnapshot(SortedMap<String, String> texts) {
    private static final String STATIC = "traefik/traefik.yml";

    static NodeConfigFilesSnapshot read(Path directory) throws IOException {
        SortedMap<String, String> texts = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                texts.put(
                        directory.relativize(file).toString(),
                        new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
            }
        }
        return new NodeConfigFilesSnapshot(texts);
    }

    String text(String file) {
        return texts.getOrDefault(file, "");
    }

    /** Returns the errors that can be found without the programs. None quotes a value. */
    List<String> errors(boolean allowUnknownKeys) {
        List<String> errors = texts.keySet().stream()
                .filter(this::isParsed)
                .flatMap(file -> error(file, allowUnknownKeys).map(error -> file + " " + error).stream())
                .toList();
        return errors.isEmpty() ? undefinedMiddlewares() : errors;
    }

    private Optional<String> error(String file, boolean allowUnknownKeys) {
        try {
            TraefikConfigTree tree =
                    file.endsWith(".toml") ? FileConfigParser.toml(text(file)) : FileConfigParser.yaml(text(file));
            return Stream.concat(
                            InvalidConfigKeyFinder.empty(tree)
                                    .map(key -> "has the empty section " + key + ", which Traefik refuses"),
                            InvalidConfigKeyFinder.unknown(tree)
                                    .filter(_ -> !allowUnknownKeys)
                                    .map(key -> "has the unknown key " + key
                                            + "; if your Traefik supports that key, use --anyway"))
                    .filter(_ -> SharedFiles.isDynamic(file))
                    .findFirst();
        } catch (MarkedYamlEngineException invalid) {
            return Optional.of("has a syntax error"
                    + invalid.getProblemMark()
                            .map(mark -> " in line " + (mark.getLine() + 1))
                            .orElse(""));
        } catch (YamlEngineException | JsonProcessingException invalid) {
            return Optional.of("has a syntax error or a duplicate key");
        }
    }

    /** Traefik starts with such an entry point, and then disables all its routers. */
    private List<String> undefinedMiddlewares() {
        TraefikConfigTree entryPoints = FileConfigParser.yaml(text(STATIC)).at("entryPoints");
        return entryPoints.keys().stream()
                .flatMap(name -> entryPoints.at(name, "http", "middlewares").texts().stream())
                .filter(name ->
                        name.endsWith("@file") && texts.keySet().stream().noneMatch(file -> mayDefine(file, name)))
                .map(name -> STATIC + " names the middleware " + name + ", which no file in traefik/dynamic defines")
                .toList();
    }

    private boolean mayDefine(String file, String middleware) {
        return SharedFiles.isDynamic(file)
                && (!isParsed(file)
                        || FileConfigParser.read(file, text(file))
                                .http()
                                .middlewares()
                                .containsKey(middleware));
    }

    /** Describes how a file differs from its earlier version, without secrets. */
    List<String> changesOf(String file, NodeConfigFilesSnapshot before) {
        List<String> lines;
        if (file.equals("haproxy/base.cfg")) {
            lines = SettingsDiff.ofHaproxy(before.text(file), text(file));
        } else if (isValid(file) && before.isValid(file)) {
            lines = SettingsDiff.ofYaml(before.asYaml(file), asYaml(file));
        } else {
            return List.of("(the diff is hidden on purpose, because this file may contain secrets)");
        }
        return lines.isEmpty() ? List.of("(only comments or layout differ)") : lines;
    }

    private boolean isValid(String file) {
        return isParsed(file) && error(file, true).isEmpty();
    }

    private String asYaml(String file) {
        try {
            return file.endsWith(".toml")
                    ? FileConfigParser.toml(text(file)).node().toString()
                    : text(file);
        } catch (JsonProcessingException invalid) {
            throw new IllegalStateException(file + " was taken for valid TOML");
        }
    }

    /** A dynamic file may be a Go template, whose result only Traefik knows. */
    private boolean isParsed(String file) {
        return file.equals("watcher.yaml")
                || file.equals(STATIC)
                || (SharedFiles.isDynamic(file) && !text(file).contains("{{"));
    }
}
