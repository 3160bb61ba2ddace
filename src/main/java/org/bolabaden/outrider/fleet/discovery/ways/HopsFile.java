package org.bolabaden.outrider.fleet.discovery.ways;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.bolabaden.outrider.config.registry.EdgeScheme;
import org.bolabaden.outrider.config.registry.Endpoint;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.JsonFile;
import org.bolabaden.outrider.support.names.HostResolver;

/** {@link KnownHops} on the disk: {@code hops.json} in the state directory. With it a restart changes no proxy's file. */
public record HopsFile(Path path) {
    private static final ObjectMapper JSON = new ObjectMapper();

    public static HopsFile in(Path stateDirectory) {
        return new HopsFile(stateDirectory.resolve("hops.json"));
    }

    /**
     * Reads {@code hops.json}. If it is missing or damaged, the result is empty and the connections to the other nodes
     * are tested anew.
     */
    public KnownHops read() {
        try {
            return of(JsonFile.read(path));
        } catch (IOException | IllegalArgumentException unreadable) {
            return KnownHops.NOTHING;
        }
    }

    private static KnownHops of(JsonNode root) {
        Map<String, List<InetAddress>> resolved = new TreeMap<>();
        root.path("resolved")
                .forEachEntry((name, list) -> resolved.put(
                        name,
                        list.valueStream()
                                .map(JsonNode::asText)
                                .map(InetAddress::ofLiteral)
                                .toList()));
        Map<NodeDoor, HopProof> proofs = new TreeMap<>();
        Set<NodeDoor> through = new HashSet<>();
        for (JsonNode one : root.path("ways")) {
            NodeDoor door = new NodeDoor(
                    new NodeName(one.path("node").asText()),
                    EdgeScheme.valueOf(one.path("scheme").asText().toUpperCase(Locale.ROOT)));
            proofs.put(
                    door,
                    new HopProof(
                            new Endpoint(
                                    one.path("address").asText(),
                                    one.path("port").asInt()),
                            one.path("door").asBoolean(),
                            one.path("as_node").asBoolean(),
                            one.path("carries").asBoolean()));
            if (one.path("through").asBoolean()) {
                through.add(door);
            }
        }
        String key = root.path("key").asText();
        return key.matches("[0-9a-f]{32}")
                ? new KnownHops(key, resolved, proofs, root.path("listener").asText(), through, Map.of())
                : KnownHops.NOTHING;
    }

    /** Writes the file atomically, readable only by its owner. */
    public void write(KnownHops known) throws IOException {
        ObjectNode root = JSON.createObjectNode().put("key", known.key()).put("listener", known.listener());
        ObjectNode resolved = root.putObject("resolved");
        known.resolved()
                .forEach((name, all) -> all.stream().map(HostResolver::text).forEach(resolved.putArray(name)::add));
        ArrayNode ways = root.putArray("ways");
        known.proofs()
                .forEach((door, proof) -> ways.addObject()
                        .put("node", door.node().value())
                        .put("scheme", door.scheme().word())
                        .put("address", proof.address().host())
                        .put("port", proof.address().port())
                        .put("door", proof.door())
                        .put("as_node", proof.asNode())
                        .put("carries", proof.carries())
                        .put("through", known.through().contains(door)));
        AtomicFile.keep(path, JSON.writeValueAsBytes(root));
    }
}
