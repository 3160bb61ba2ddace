package org.bolabaden.outrider.importing;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.observe.SavedText;
import org.bolabaden.outrider.registry.yaml.ConfigurationException;
import org.bolabaden.outrider.registry.yaml.Problems;
import org.bolabaden.outrider.registry.yaml.SourceFile;
import org.bolabaden.outrider.registry.yaml.SourcePosition;
import org.bolabaden.outrider.registry.yaml.Yaml;
import org.bolabaden.outrider.registry.yaml.YamlReader;
import org.bolabaden.outrider.traefik.model.FileAdapter;
import org.bolabaden.outrider.traefik.model.KeyTree;

/**
 * Tells the proxies' files from others by what is in them, and reads them.
 *
 * @param found what they have
 * @param others files of neither proxy
 */
public record ProxyFiles(List<Finding> found, List<SourceFile> others) {
    private static final Pattern HAPROXY = Pattern.compile("(?m)^[ \\t]*(frontend|listen|backend)[ \\t]+[^\\s:=]");
    private static final Pattern COMPOSE = Pattern.compile("(?m)^services:");
    private static final Pattern TOML = Pattern.compile("(?m)^[ \\t]*\\[{1,2}(http|tcp|udp|tls)[.\\]]");
    private static final Pattern YAML = Pattern.compile("(?m)^(\\{\\s*)?[\"']?(http|tcp|udp|tls)[\"']?:");

    /**
     * Reads those of Traefik together, as its directory is.
     *
     * @throws ConfigurationException when one of Traefik's cannot be read
     */
    public static ProxyFiles read(List<SourceFile> files) throws ConfigurationException {
        ProxyFiles read = new ProxyFiles(new ArrayList<>(), new ArrayList<>());
        Map<Path, JsonNode> dynamic = new LinkedHashMap<>();
        Problems problems = new Problems();
        for (SourceFile file : files) {
            String text = SavedText.ofAscii(file.bytes());
            String flush = unindented(text);
            if (COMPOSE.matcher(flush).find()) {
                read.others.add(file);
            } else if (YAML.matcher(flush).find() || TOML.matcher(text).find()) {
                tree(file, text, problems).ifPresent(tree -> dynamic.put(file.path(), tree));
            } else if (HAPROXY.matcher(text).find()) {
                read.found.addAll(
                        new HaproxyFile(String.valueOf(file.path().getFileName()), ProxySection.of(text)).read());
            } else {
                read.others.add(file);
            }
        }
        problems.throwIfAny();
        ObjectNode all = JsonNodeFactory.instance.objectNode();
        dynamic.values()
                .forEach(tree -> tree.forEachEntry((section, kinds) -> kinds.forEachEntry((kind, named) ->
                        named.forEachEntry(all.withObjectProperty(section).withObjectProperty(kind)::set))));
        TraefikFiles traefik = new TraefikFiles(new KeyTree(all));
        dynamic.forEach(
                (path, tree) -> read.found.addAll(traefik.read(String.valueOf(path.getFileName()), new KeyTree(tree))));
        return read;
    }

    /** YAML may be indented as a whole. */
    private static String unindented(String text) {
        return text.lines()
                .filter(line -> !line.isBlank()
                        && !line.startsWith("---")
                        && !line.strip().startsWith("#"))
                .collect(Collectors.joining("\n"))
                .stripIndent();
    }

    private static Optional<JsonNode> tree(SourceFile file, String text, Problems problems) {
        if (text.lines().anyMatch(line -> line.contains("{{") && !line.strip().startsWith("#"))) {
            problems.add(
                    SourcePosition.startOf(file.path()),
                    "has Go templates ('{{'), expected their values in their place, or --traefik with the API of the Traefik that reads it");
            return Optional.empty();
        }
        if (YAML.matcher(unindented(text)).find()) {
            return new YamlReader(problems, key -> true).read(file).map(ProxyFiles::tree);
        }
        try {
            return Optional.of(FileAdapter.toml(text).node());
        } catch (JsonProcessingException broken) {
            problems.add(
                    new SourcePosition(
                            file.path(),
                            broken.getLocation() == null
                                    ? 1
                                    : Math.max(1, broken.getLocation().getLineNr()),
                            1),
                    "is not valid TOML, expected a file that Traefik reads");
            return Optional.empty();
        }
    }

    private static JsonNode tree(Yaml value) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        return switch (value) {
            case Yaml.Scalar scalar ->
                scalar.type() == Yaml.Scalar.Type.NOTHING ? nodes.nullNode() : nodes.textNode(scalar.text());
            case Yaml.Sequence list ->
                nodes.arrayNode()
                        .addAll(list.items().stream().map(ProxyFiles::tree).toList());
            case Yaml.Mapping mapping -> {
                ObjectNode table = nodes.objectNode();
                mapping.entries().forEach(entry -> table.set(entry.key().text(), tree(entry.value())));
                yield table;
            }
            case Yaml.Refused refused -> nodes.nullNode();
        };
    }
}
