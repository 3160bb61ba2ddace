package org.bolabaden.outrider.cli.change;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.json.JsonTrees;

/**
 * All that a container was made with, from which Docker can make it again. Pure.
 *
 * @param inspected the result of {@code docker inspect}, with the environment
 */
record ContainerSettings(JsonNode inspected) {
    private static final List<String> CHOSEN_OF_A_NETWORK =
            List.of("Aliases", "IPAMConfig", "Links", "DriverOpts", "GwPriority");
    // Older Dockers derive such an address from the IP address, which another container may have by now.
    private static final String DERIVED_MAC = "02:42:";

    /**
     * Returns the request that makes the container from that image, in its first network.
     *
     * @param names those of the other containers by their ids, which change when they are made again
     */
    ObjectNode creation(String image, Map<String, String> names) {
        ObjectNode request = inspected.withObject("/Config").deepCopy().put("Image", image);
        ObjectNode host = inspected.withObject("/HostConfig").deepCopy();
        request.set("HostConfig", host);
        for (String mode : List.of("NetworkMode", "PidMode", "IpcMode")) {
            names.forEach((id, name) -> host.put(mode, host.path(mode).asText().replace(id, name)));
        }
        if (host.path("NetworkMode").asText().startsWith("container:")) {
            request.remove(List.of("Hostname", "ExposedPorts"));
        }
        networks().stream().findFirst().ifPresent(first -> {
            host.put("NetworkMode", first);
            request.withObject("/NetworkingConfig/EndpointsConfig").set(first, endpoint(first));
        });
        host.putArray("Mounts").addAll(mounts());
        return request;
    }

    /** An anonymous volume gets its name, or the container would start with an empty one. */
    private List<JsonNode> mounts() {
        List<JsonNode> mounts = new ArrayList<>();
        inspected
                .at("/HostConfig/Mounts")
                .valueStream()
                .filter(mount -> mount.hasNonNull("Source") || !isVolume(mount))
                .forEach(mounts::add);
        List<String> taken = Stream.concat(
                        mounts.stream().map(mount -> mount.path("Target").asText()),
                        inspected
                                .at("/HostConfig/Binds")
                                .valueStream()
                                .flatMap(bind ->
                                        Stream.of(bind.asText().split(":")).skip(1)))
                .map(target -> Path.of(target).toString())
                .toList();
        inspected
                .path("Mounts")
                .valueStream()
                .filter(mount -> isVolume(mount)
                        && !taken.contains(mount.path("Destination").asText()))
                .forEach(mount -> mounts.add(JsonTrees.object()
                        .put("Type", "volume")
                        .put("Source", mount.path("Name").asText())
                        .put("Target", mount.path("Destination").asText())
                        .put("ReadOnly", !mount.path("RW").asBoolean())));
        return mounts;
    }

    private static boolean isVolume(JsonNode mount) {
        return mount.path("Type").asText().equals("volume");
    }

    /** Returns the names of its networks, first the one in which it was made. */
    List<String> networks() {
        String first = inspected.at("/HostConfig/NetworkMode").asText();
        return inspected
                .at("/NetworkSettings/Networks")
                .propertyStream()
                .map(Map.Entry::getKey)
                .sorted(Comparator.comparing(name -> !name.equals(first)))
                .toList();
    }

    /** Returns its settings in a network, without what Docker has assigned. */
    ObjectNode endpoint(String network) {
        ObjectNode all = inspected.withObject("/NetworkSettings/Networks").withObjectProperty(network);
        String mac = all.path("MacAddress").asText();
        return all.deepCopy().retain(CHOSEN_OF_A_NETWORK).put("MacAddress", mac.startsWith(DERIVED_MAC) ? "" : mac);
    }

    /**
     * Returns true if a file came from an archive before the container started, as Compose's secrets and configs without a
     * {@code file} do. Unlike a program, an archive gives its files whole seconds.
     */
    boolean wasCopiedIn(String path, Instant modified) {
        return modified.equals(modified.truncatedTo(ChronoUnit.SECONDS))
                && modified.isAfter(
                        Instant.parse(inspected.path("Created").asText()).minusSeconds(1))
                && modified.isBefore(
                        Instant.parse(inspected.at("/State/StartedAt").asText()).plusSeconds(1))
                && !inspected.path("Mounts").findValuesAsText("Destination").contains(path);
    }

    /** Leaves out the environment. */
    @Override
    public String toString() {
        return inspected.path("Name").asText();
    }
}
