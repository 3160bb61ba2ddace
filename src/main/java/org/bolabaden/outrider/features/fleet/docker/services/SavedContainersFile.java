package org.bolabaden.outrider.features.fleet.docker.services;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.json.SkipIfInvalidRecord;
import org.bolabaden.outrider.support.names.HostName;

/**
 * The content of {@code containers.json} in the state directory: each node's last published containers, and the ports
 * that this node gave them. With it a restart takes no port from its clients.
 *
 * @param services the published services of each node
 * @param ports the ports that HAProxy binds for them on this node
 */
public record SavedContainersFile(Map<NodeName, List<PublishedPortService>> services, Set<Integer> ports) {
    /** The state in which no container is known. */
    public static final SavedContainersFile NONE = new SavedContainersFile(Map.of(), Set.of());

    /** Why a port is not bound. */
    public static final String PORT_TAKEN =
            "another program listens there on this node; choose a port that is free on every node";

    private static final String NAME = "containers.json";
    private static final StateFile<Stored> FILE = StateFile.of(Stored.class, "containers");

    @RegisterForReflection
    private record Stored(List<OfNode> nodes, List<Integer> ports) implements JsonRecord {
        SavedContainersFile toKnown() {
            Map<NodeName, List<PublishedPortService>> services = new TreeMap<>();
            nodes.stream()
                    .filter(one -> HostName.isValid(one.node()))
                    .forEach(one -> services.put(new NodeName(one.node()), PublishedServicesJson.read(one.services())));
            return new SavedContainersFile(services, new HashSet<>(ports));
        }
    }

    @RegisterForReflection
    private record OfNode(String node, JsonNode services) implements SkipIfInvalidRecord {
        static OfNode of(NodeName node, List<PublishedPortService> published) {
            ArrayNode services = JsonTrees.array();
            PublishedServicesJson.write(published, services);
            return new OfNode(node.value(), services);
        }
    }

    /**
     * Chooses the ports that HAProxy binds: those that were free when they were first requested. One port that is taken
     * would keep HAProxy from loading its whole file.
     *
     * @param bound the ports that were chosen last
     * @param free further ports at which no program listens
     */
    public static SavedContainersFile binding(
            Map<NodeName, List<PublishedPortService>> services, Set<Integer> bound, Set<Integer> free) {
        return new SavedContainersFile(
                services,
                services.values().stream()
                        .flatMap(List::stream)
                        .map(PublishedPortService::port)
                        .filter(port -> bound.contains(port) || free.contains(port))
                        .collect(Collectors.toSet()));
    }

    /** Returns the containers whose port another program has on this node. */
    public Stream<LocalPublishedServices.NotReached> atTakenPorts() {
        return services.values().stream()
                .flatMap(List::stream)
                .filter(service -> service.port() > 0 && !ports.contains(service.port()))
                .map(service ->
                        new LocalPublishedServices.NotReached(service.name(), "port " + service.port(), PORT_TAKEN));
    }

    public static SavedContainersFile read(Path stateDirectory) throws IOException {
        return FILE.read(stateDirectory.resolve(NAME), Stored::toKnown).orElse(NONE);
    }

    /** Writes the file atomically. It is on the disk when this method returns. */
    public void write(Path stateDirectory) throws IOException {
        List<OfNode> nodes = services.entrySet().stream()
                .map(one -> OfNode.of(one.getKey(), one.getValue()))
                .toList();
        FILE.write(
                stateDirectory.resolve(NAME),
                new Stored(nodes, ports.stream().sorted().toList()));
    }
}
