package org.bolabaden.outrider.fleet.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.bolabaden.outrider.config.registry.HostName;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.DurableDirectory;
import org.bolabaden.outrider.support.files.JsonFile;

/**
 * The file {@code discovered.json} in the state directory, which holds each node's last offers. They never expire,
 * because a node that is out of reach may still serve.
 */
record KnownOffers(Path path) {
    private static final String NAME = "discovered.json";
    private static final ObjectMapper JSON = new ObjectMapper();

    static KnownOffers in(Path stateDirectory) {
        return new KnownOffers(stateDirectory.resolve(NAME));
    }

    /**
     * Reads the nodes' last offers.
     *
     * @return no offers if the file does not exist yet
     * @throws IOException when the file cannot be read
     */
    Map<NodeName, NodeOffers> read() throws IOException {
        Map<NodeName, NodeOffers> known = new TreeMap<>();
        try {
            for (JsonNode one : JsonFile.read(path).path("nodes")) {
                String node = one.path("node").asText();
                if (HostName.isValid(node)) {
                    OffersJson.read(one).ifPresent(offers -> known.put(new NodeName(node), offers));
                }
            }
            return known;
        } catch (NoSuchFileException none) {
            return Map.of();
        }
    }

    /**
     * Writes the nodes' offers atomically. They are on the disk when this method returns.
     *
     * @throws IOException when the write fails; the file is then unchanged
     */
    void write(Map<NodeName, NodeOffers> known) throws IOException {
        ObjectNode root = JSON.createObjectNode();
        ArrayNode nodes = root.putArray("nodes");
        known.forEach(
                (node, offers) -> OffersJson.write(offers, nodes.addObject().put("node", node.value())));
        Path directory = path.toAbsolutePath().getParent();
        if (directory != null) {
            DurableDirectory.make(directory);
        }
        AtomicFile.replace(path, JSON.writeValueAsBytes(root));
    }
}
