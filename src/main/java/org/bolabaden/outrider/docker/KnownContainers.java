package org.bolabaden.outrider.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.bolabaden.outrider.files.AtomicFile;
import org.bolabaden.outrider.files.DurableDirectory;
import org.bolabaden.outrider.files.JsonFile;
import org.bolabaden.outrider.ownership.HeardClaims;
import org.bolabaden.outrider.registry.HostName;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.registry.Registry;

/**
 * What each node said last of its containers, and what this one made of it, on the disk: {@code containers.json} in the state
 * directory. So a restart takes no port from its clients.
 *
 * @param services of each node
 * @param ports that HAProxy has here for them
 */
public record KnownContainers(Map<NodeName, List<PublishedService>> services, Set<Integer> ports) {
    /** Nothing yet. */
    static final KnownContainers NONE = new KnownContainers(Map.of(), Set.of());

    private static final String NAME = "containers.json";
    private static final String NODE = "node";
    private static final String SERVICES = "services";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The registry with their services, as the sidecar knew them last: for commands that make files by themselves. */
    public static Registry added(NodeSettings settings, Registry files, HeardClaims traefik) {
        try {
            KnownContainers known = settings.discovery().isEmpty() ? NONE : read(settings.stateDir());
            return new ContainerServices(files, files.nameOf(settings.node()), known.ports())
                    .with(known.services(), traefik);
        } catch (IOException unreadable) {
            // The sidecar says so; here nothing is known of them.
            return files;
        }
    }

    static KnownContainers read(Path stateDirectory) throws IOException {
        Map<NodeName, List<PublishedService>> services = new TreeMap<>();
        Set<Integer> ports = new HashSet<>();
        try {
            JsonNode root = JsonFile.read(stateDirectory.resolve(NAME));
            for (JsonNode one : root.path("nodes")) {
                String node = one.path(NODE).asText();
                if (HostName.isValid(node)) {
                    services.put(new NodeName(node), PublishedServicesJson.read(one.path(SERVICES)));
                }
            }
            root.path("ports").forEach(port -> ports.add(port.asInt()));
        } catch (NoSuchFileException none) {
            return NONE;
        }
        return new KnownContainers(services, ports);
    }

    /** Writes it, whole and on the disk when it returns. */
    void write(Path stateDirectory) throws IOException {
        ObjectNode root = JSON.createObjectNode();
        ArrayNode nodes = root.putArray("nodes");
        services.forEach((node, published) -> PublishedServicesJson.write(
                published, nodes.addObject().put(NODE, node.value()).putArray(SERVICES)));
        ArrayNode bound = root.putArray("ports");
        new TreeSet<>(ports).forEach(bound::add);
        DurableDirectory.make(stateDirectory);
        AtomicFile.replace(stateDirectory.resolve(NAME), JSON.writeValueAsBytes(root));
    }
}
