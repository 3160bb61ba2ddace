package org.bolabaden.outrider.fleet.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.bolabaden.outrider.config.registry.HostName;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.DurableDirectory;
import org.bolabaden.outrider.support.files.JsonFile;

/**
 * The content of {@code owners.json} in the state directory, with which this node remembers the owners of names.
 *
 * @param self the name that this node had
 * @param dead the dead nodes, each with its last sign of life
 * @param pools the hosts that were reported as pools, each with the time of the report
 */
record OwnersFile(Optional<NodeName> self, Map<NodeName, Instant> dead, Map<String, Instant> pools) {
    private static final String NAME = "owners.json";
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * Reads {@code owners.json}; the result is empty if it is missing or broken. Dead nodes are then detected anew, and
     * {@code route_pooled} events are repeated.
     */
    static OwnersFile read(Path stateDirectory) {
        try {
            JsonNode root = JsonFile.read(stateDirectory.resolve(NAME));
            return new OwnersFile(
                    Optional.of(root.path("node").asText())
                            .filter(HostName::isValid)
                            .map(NodeName::new),
                    times(root.path("dead"), NodeName::new),
                    times(root.path("pools"), host -> host));
        } catch (IOException | DateTimeException | IllegalArgumentException unreadable) {
            return new OwnersFile(Optional.empty(), Map.of(), Map.of());
        }
    }

    private static <K extends Comparable<K>> Map<K, Instant> times(JsonNode from, Function<String, K> key) {
        Map<K, Instant> times = new TreeMap<>();
        from.properties()
                .forEach(one -> times.put(
                        key.apply(one.getKey()), Instant.parse(one.getValue().asText())));
        return times;
    }

    /** Writes the file atomically. It is on the disk when this method returns. */
    void write(Path stateDirectory) throws IOException {
        ObjectNode root = JSON.createObjectNode();
        self.ifPresent(node -> root.put("node", node.value()));
        ObjectNode deaths = root.putObject("dead");
        new TreeMap<>(dead).forEach((node, alive) -> deaths.put(node.value(), alive.toString()));
        ObjectNode told = root.putObject("pools");
        new TreeMap<>(pools).forEach((host, when) -> told.put(host, when.toString()));
        DurableDirectory.make(stateDirectory);
        AtomicFile.replace(stateDirectory.resolve(NAME), JSON.writeValueAsBytes(root));
    }
}
