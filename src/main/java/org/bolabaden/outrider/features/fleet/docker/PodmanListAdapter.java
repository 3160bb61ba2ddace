package org.bolabaden.outrider.features.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Adds to Podman's list of containers what Docker's has in {@code HostConfig}: which of them have the host's network.
 * Newer releases list a network {@code host} for them. Podman 4.3 lists none, as for a container without any network,
 * so there the network namespace is compared with this process's own. Inspecting each container would tell it too, but
 * also shows its environment.
 */
final class PodmanListAdapter {
    /** The field that marks each container of Podman's list. */
    static final String PODMAN = "Podman";

    private PodmanListAdapter() {}

    /**
     * Adds the network mode to the containers of the list in place, and returns the list.
     *
     * @param namespaces supplies Podman's own list; it is asked only if a container has neither a network nor a
     *     published port
     */
    static JsonNode completed(JsonNode list, Supplier<JsonNode> namespaces) {
        Set<String> inHostNetwork = list.valueStream().anyMatch(PodmanListAdapter::hasUnknownNetwork)
                ? inOwnNamespace(namespaces.get())
                : Set.of();
        for (JsonNode one : list) {
            if (one instanceof ObjectNode container) {
                container.put(PODMAN, true);
            }
            if (one instanceof ObjectNode container
                    && !one.hasNonNull("HostConfig")
                    && (networks(one).has("host")
                            || inHostNetwork.contains(one.path("Id").asText()))) {
                container.putObject("HostConfig").put("NetworkMode", "host");
            }
        }
        return list;
    }

    private static JsonNode networks(JsonNode container) {
        return container.path("NetworkSettings").path("Networks");
    }

    private static boolean hasUnknownNetwork(JsonNode container) {
        return networks(container).isEmpty()
                && container
                        .path("Ports")
                        .valueStream()
                        .noneMatch(port -> port.path("PublicPort").asInt() > 0);
    }

    private static Set<String> inOwnNamespace(JsonNode containers) {
        try {
            String own = Files.readSymbolicLink(Path.of("/proc/self/ns/net")).toString();
            return containers
                    .valueStream()
                    .filter(one -> own.equals(
                            "net:[" + one.path("Namespaces").path("Net").asText() + "]"))
                    .map(one -> one.path("Id").asText())
                    .collect(Collectors.toSet());
        } catch (IOException noProc) {
            return Set.of();
        }
    }
}
