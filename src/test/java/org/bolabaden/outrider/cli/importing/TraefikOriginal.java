package org.bolabaden.outrider.cli.importing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.cli.importing.draft.ImportedRegistryWriter;
import org.bolabaden.outrider.cli.importing.traefik.RunningTraefikConfig;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.config.yaml.SourceFile;
import org.bolabaden.outrider.endtoend.rig.LoopbackNetwork;
import org.bolabaden.outrider.features.fleet.docker.compose.ComposeConfigRunner;

/**
 * The files of a user who runs Traefik. They are read here without the import's code.
 *
 * @param files compose.yaml, and perhaps traefik.yml and dynamic.yml
 */
public record TraefikOriginal(String name, Map<String, String> files) {
    public static final YAMLMapper YAML = new YAMLMapper();

    /** With the port of the application NAME for each PORT_NAME. */
    TraefikOriginal on(LoopbackNetwork network, int loginServer) {
        Map<String, String> filled = new LinkedHashMap<>();
        files.forEach((file, text) -> filled.put(
                file,
                Pattern.compile("PORT_([a-z0-9]+)")
                        .matcher(text)
                        .replaceAll(port -> String.valueOf(
                                port.group(1).equals("login") ? loginServer : network.application(port.group(1))))));
        return new TraefikOriginal(name, filled);
    }

    public String imported() throws ConfigurationException {
        List<SourceFile> sources = new ArrayList<>();
        files.forEach((file, text) ->
                sources.add(SourceFile.of(Path.of("/original", file), text.getBytes(StandardCharsets.UTF_8))));
        return ImportedRegistryWriter.of(
                new ServiceImporter(LoopbackNetwork.ADDRESS, RunningTraefikConfig.NONE)
                        .ofFiles(sources, Map.of(), ComposeConfigRunner.NONE),
                Registry.EMPTY);
    }

    JsonNode tree(String file) {
        try {
            return files.containsKey(file) ? YAML.readTree(files.get(file)) : MissingNode.getInstance();
        } catch (IOException invalid) {
            throw new UncheckedIOException(invalid);
        }
    }

    /** The static configuration with its keys in lower case, from traefik.yml or else from the flags. */
    ObjectNode settings() {
        if (files.containsKey("traefik.yml")) {
            return (ObjectNode) lowered(tree("traefik.yml"));
        }
        ObjectNode settings = YAML.createObjectNode();
        for (JsonNode flag : tree("compose.yaml").at("/services/traefik/command")) {
            String[] parts = (flag.asText().substring(2) + "=true").split("=");
            String path = "/" + parts[0].toLowerCase(Locale.ROOT).replace('.', '/');
            int last = path.lastIndexOf('/');
            settings.withObject(path.substring(0, last), JsonNode.OverwriteMode.ALL, true)
                    .put(path.substring(last + 1), parts[1]);
        }
        return settings;
    }

    private static JsonNode lowered(JsonNode tree) {
        ObjectNode lowered = YAML.createObjectNode();
        tree.forEachEntry((key, value) -> lowered.set(key.toLowerCase(Locale.ROOT), lowered(value)));
        return tree.isObject() ? lowered : tree;
    }

    /** The labels of a service of compose.yaml, as Docker has them. */
    static Map<String, String> labels(JsonNode service) {
        Map<String, String> labels = new LinkedHashMap<>();
        service.path("labels").forEachEntry((label, value) -> labels.put(label, value.asText()));
        if (service.path("labels").isArray()) {
            service.path("labels").forEach(label -> {
                String[] parts = label.asText().split("=", 2);
                labels.put(parts[0], parts[1]);
            });
        }
        labels.replaceAll((label, value) -> value.replace("$$", "$"));
        return labels;
    }

    /** What its rules name between backticks and what fits the expression, such as all hosts. */
    List<String> named(String regex) {
        return Pattern.compile("`(" + regex + ")`")
                .matcher(String.join("\n", files.values()))
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toList();
    }

    @Override
    public String toString() {
        return name + "\n"
                + files.entrySet().stream()
                        .map(file -> "# " + file.getKey() + "\n" + file.getValue())
                        .collect(Collectors.joining("\n"));
    }
}
