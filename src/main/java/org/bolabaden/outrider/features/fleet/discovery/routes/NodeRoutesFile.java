package org.bolabaden.outrider.features.fleet.discovery.routes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.names.HostName;

/**
 * The file {@code discovered.json} in the state directory, which holds each node's last routes. They never expire,
 * because a node that is out of reach may still serve.
 */
public record NodeRoutesFile(Path path) {
    private static final String NAME = "discovered.json";
    private static final StateFile<Stored> FILE = StateFile.of(Stored.class, "the nodes' offers");

    /** Each entry of {@code nodes} is what {@link NodeRoutesJson} writes, with the node's name before it. */
    @RegisterForReflection
    private record Stored(JsonNode nodes) implements JsonRecord {
        Map<NodeName, NodeRoutes> toRoutes() {
            Map<NodeName, NodeRoutes> known = new TreeMap<>();
            for (JsonNode one : nodes) {
                String node = one.path("node").asText();
                if (HostName.isValid(node)) {
                    NodeRoutesJson.read(one).ifPresent(routes -> known.put(new NodeName(node), routes));
                }
            }
            return known;
        }
    }

    public static NodeRoutesFile in(Path stateDirectory) {
        return new NodeRoutesFile(stateDirectory.resolve(NAME));
    }

    /**
     * Reads the nodes' last routes.
     *
     * @return no routes if the file does not exist yet
     * @throws IOException when the file cannot be read
     */
    public Map<NodeName, NodeRoutes> read() throws IOException {
        return FILE.read(path, Stored::toRoutes).orElse(Map.of());
    }

    /**
     * Writes the nodes' routes atomically. They are on the disk when this method returns.
     *
     * @throws IOException when the write fails; the file is then unchanged
     */
    public void write(Map<NodeName, NodeRoutes> known) throws IOException {
        ArrayNode nodes = JsonTrees.array();
        known.forEach(
                (node, routes) -> nodes.addObject().put("node", node.value()).setAll(NodeRoutesJson.write(routes)));
        FILE.write(path, new Stored(nodes));
    }
}
