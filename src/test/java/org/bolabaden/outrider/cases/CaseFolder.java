package org.bolabaden.outrider.cases;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.simulation.disk.Disk;
import org.bolabaden.outrider.simulation.disk.DiskSystem;

/** The files of one case. An input that the folder lacks comes from {@code common}. */
record CaseFolder(Path directory) {
    private static final Path ROOT = Path.of("src/test/resources/cases");
    private static final Path COMMON = ROOT.resolve("common");

    static List<CaseFolder> all() throws IOException {
        return entries(ROOT).stream()
                .filter(entry -> Files.isDirectory(entry) && !entry.equals(COMMON))
                .map(CaseFolder::new)
                .toList();
    }

    /** A case's {@code public.yaml} has each node's answer. A node that it lacks has given none. */
    private String watcher(NodeName node) throws IOException {
        JsonNode said = FileConfigParser.yaml(text("public.yaml")).node().path(node.value());
        return text("watcher.yaml").replace("node: node1", "node: " + node)
                + (said.isMissingNode() ? "" : "public: " + said.asText() + "\n");
    }

    String text(String name) throws IOException {
        return Files.readString((Files.exists(directory.resolve(name)) ? directory : COMMON).resolve(name));
    }

    List<JsonNode> list(String name) throws IOException {
        return FileConfigParser.yaml(text(name)).node().valueStream().toList();
    }

    /** Reads a node's files from a disk in memory, so that no path of this machine gets into a result. */
    Configuration configuration(NodeName node, Instant now) throws IOException, ConfigurationException {
        Disk disk = new Disk(new Random(0));
        disk.put("/etc/bolabaden/watcher.yaml", watcher(node));
        disk.put("/etc/bolabaden/services.yaml", text("services.yaml"));
        ConfigurationDirectory directory = new ConfigurationDirectory(
                new DiskSystem(disk, () -> true, () -> {}).getPath("/etc/bolabaden"), Map.of());
        NodeSettings settings = directory.settings();
        return new Configuration(settings, directory.registry(settings), now);
    }

    Map<String, String> expected() throws IOException {
        Map<String, String> texts = new TreeMap<>();
        for (Path file : entries(directory.resolve("expected"))) {
            texts.put(file.getFileName().toString(), Files.readString(file));
        }
        return texts;
    }

    /** Replaces all expected files. */
    void expect(Map<String, String> texts) throws IOException {
        Path expected = Files.createDirectories(directory.resolve("expected"));
        for (Path file : entries(expected)) {
            Files.delete(file);
        }
        for (Map.Entry<String, String> file : texts.entrySet()) {
            Files.writeString(expected.resolve(file.getKey()), file.getValue());
        }
    }

    private static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }

    @Override
    public String toString() {
        return directory.getFileName().toString();
    }
}
