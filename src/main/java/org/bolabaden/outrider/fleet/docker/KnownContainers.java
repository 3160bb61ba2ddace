package org.bolabaden.outrider.fleet.docker;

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
import org.bolabaden.outrider.config.registry.HostName;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.config.registry.NodeSettings;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.fleet.ownership.HeardClaims;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.DurableDirectory;
import org.bolabaden.outrider.support.files.JsonFile;

/**
 * The content of {@code containers.json} in the state directory: each node's last published containers, and the ports
 * that this node gave them. With it a restart takes no port from its clients.
 *
 * @param services the published services of each node
 * @param ports the ports that HAProxy binds for them on this node
 */
public record KnownContainers(Map<NodeName, List<PublishedService>> services, Set<Integer> ports) {
    /** The state in which no container is known. */
    static final KnownContainers NONE = new KnownContainers(Map.of(), Set.of());

    private static final String NAME = "containers.json";
    private static final String NODE = "node";
    private static final String SERVICES = "services";
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * Returns the registry with the containers' services as the sidecar last saved them, for commands that render files
     * without it.
     */
    public static Registry added(NodeSettings settings, Registry files, HeardClaims traefik) {
        try {
            KnownContainers known = settings.discovery().isEmpty() ? NONE : read(settings.stateDir());
            return new ContainerServices(files, files.nameOf(settings.node()), known.ports())
                    .with(known.services(), traefik);
        } catch (IOException unreadable) {
            // A command goes on without the containers' services if containers.json is unreadable. The sidecar reports
            // it.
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

    /** Writes the file atomically. It is on the disk when this method returns. */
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
