package org.bolabaden.outrider.fleet.peers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.JsonFile;

/**
 * The file {@code peers.json} in the state directory, which holds the peers' last reports. With it, a drain that was
 * made on an unreachable node still holds after a restart.
 */
public record PeerFile(Path path) {
    private static final String NAME = "peers.json";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Returns the peers' file in that state directory. */
    public static PeerFile in(Path stateDirectory) {
        return new PeerFile(stateDirectory.resolve(NAME));
    }

    /**
     * Reads the peers' last reports.
     *
     * @return no reports if the file does not exist yet
     * @throws IOException when the file cannot be read, or holds something else
     */
    public Map<NodeName, NodeReport> read() throws IOException {
        Map<NodeName, NodeReport> views = new HashMap<>();
        try {
            for (JsonNode one : JsonFile.read(path).path("peers")) {
                NodeReport view = NodeReportJson.read(one.toString().getBytes(StandardCharsets.UTF_8));
                views.put(view.node(), view);
            }
            return views;
        } catch (NoSuchFileException none) {
            return Map.of();
        } catch (IllegalArgumentException foreign) {
            throw new IOException(path + " does not hold what peers said: " + foreign.getMessage(), foreign);
        }
    }

    /**
     * Writes the peers' reports atomically. They are on the disk when this method returns.
     *
     * @throws IOException when the write fails; the file is then unchanged
     */
    public void write(Peers fleet) throws IOException {
        ObjectNode root = JSON.createObjectNode();
        ArrayNode peers = root.putArray("peers");
        for (Peer member : fleet.members()) {
            if (member.view().isPresent()) {
                peers.add(JSON.readTree(NodeReportJson.write(member.view().get())));
            }
        }
        AtomicFile.keep(path, JSON.writeValueAsBytes(root));
    }
}
