package org.bolabaden.outrider.fleet.discovery.passthrough;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.Endpoint;
import org.bolabaden.outrider.fleet.discovery.ways.PortProofs;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.JsonFile;

/**
 * The file {@code passed.json} in the state directory. It holds the pass-through leases and the peers' entry points
 * that passed the connection test, so that a restart changes no router.
 */
record PassedFile(Path path) {
    private static final ObjectMapper JSON = new ObjectMapper();

    record Content(Leases leases, Set<PortProofs.Way> proven) {
        static final Content NOTHING = new Content(Leases.NONE, Set.of());
    }

    static PassedFile in(Path stateDirectory) {
        return new PassedFile(stateDirectory.resolve("passed.json"));
    }

    /** Reads the file. If it is missing or damaged, the content is empty and the leases are asked for anew. */
    Content read() {
        try {
            JsonNode root = JsonFile.read(path);
            return new Content(
                    PassedJson.leases(root),
                    root.path("proven").valueStream().map(PassedFile::way).collect(Collectors.toSet()));
        } catch (IOException | IllegalArgumentException unreadable) {
            return Content.NOTHING;
        }
    }

    private static PortProofs.Way way(JsonNode from) {
        return new PortProofs.Way(
                new Endpoint(from.path("address").asText(), from.path("port").asInt()),
                from.path("entry_port").asInt());
    }

    /** Writes the file atomically. It is on the disk when this method returns. */
    void write(Content content) throws IOException {
        ObjectNode root = JSON.createObjectNode();
        PassedJson.write(content.leases(), root);
        ArrayNode proven = root.putArray("proven");
        content.proven()
                .forEach(way -> proven.addObject()
                        .put("address", way.address().host())
                        .put("port", way.address().port())
                        .put("entry_port", way.port()));
        AtomicFile.keep(path, JSON.writeValueAsBytes(root));
    }
}
