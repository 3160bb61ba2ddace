package org.bolabaden.outrider.cli.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the files that stand for containers. They have the form of {@code docker run --label-file}. */
final class ContainerLabelFileReader {
    static final String ENDING = ".labels";
    private static final Pattern HOST = Pattern.compile("Host\\(`([A-Za-z0-9.-]+)`\\)");

    private ContainerLabelFileReader() {}

    static Path directoryOf(DemoNode node) {
        return node.directory().resolve("containers");
    }

    /** The labels of the node's containers, by the containers' names. A file that cannot be read is no container. */
    static Map<String, Map<String, String>> read(DemoNode node) {
        Map<String, Map<String, String>> containers = new TreeMap<>();
        for (Path file : list(directoryOf(node))) {
            String name = file.getFileName().toString();
            try {
                containers.put(
                        name.substring(0, name.length() - ENDING.length()),
                        labels(new String(Files.readAllBytes(file), StandardCharsets.UTF_8)));
            } catch (IOException gone) {
                // The user has just moved or removed this label file, so the demo container for it is left out.
            }
        }
        return containers;
    }

    /** The host names in the labels on these nodes. */
    static List<String> hosts(List<DemoNode> nodes) {
        return nodes.stream()
                .flatMap(node -> read(node).values().stream())
                .flatMap(labels -> labels.values().stream())
                .flatMap(value -> HOST.matcher(value).results().map(host -> host.group(1)))
                .distinct()
                .sorted()
                .toList();
    }

    private static List<Path> list(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().matches("[^.].*\\.labels"))
                    .toList();
        } catch (IOException | UncheckedIOException removed) {
            return List.of();
        }
    }

    private static Map<String, String> labels(String text) {
        Map<String, String> labels = new TreeMap<>();
        text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> line.split("=", 2))
                .forEach(label -> labels.put(label[0], label.length > 1 ? label[1] : ""));
        return labels;
    }
}
