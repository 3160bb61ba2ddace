package org.bolabaden.outrider.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;

/** Gives the simulation the reader of Outrider's own labels, which is not public. */
public final class SimulatedDocker {
    private final DockerVolumes volumes = new DockerVolumes(DockerVolumes.History.NONE);
    private final ObjectNode listed = JsonTrees.object();

    /** Creates a Docker without volumes, whose history outlasts a restart of Outrider. */
    public SimulatedDocker() {
        listed.putArray("Volumes");
        volumes.listed(listed, Instant.EPOCH);
    }

    /** Makes the volume, unless it is there. */
    public void createVolume(String name, Instant now) {
        listed.withArrayProperty("Volumes").addObject().put("Name", name).put("CreatedAt", now.toString());
        volumes.listed(listed, now);
    }

    public void removeVolume(String name) {
        listed.withArrayProperty("Volumes")
                .removeIf(volume -> volume.path("Name").asText().equals(name));
        volumes.destroyed(name);
    }

    /** Does what {@code docker run -v} with tar does, which makes the volume unless it is there. */
    public void copyInto(String name, Instant now) {
        createVolume(name, now);
        volumes.mounted(name, "tar");
    }

    /** Works like {@link #listed}, with the history of these volumes. */
    public LocalPublishedServices listedWithHistory(JsonNode all) throws IOException {
        volumes.usedBy(all);
        ContainerData data = new ContainerData(all, volumes);
        return seen(ContainerListParser.read(all, data))
                .with(ContainerStates.read(
                        all, data, _ -> MissingNode.getInstance(), _ -> false, new KeyedMemoizer<>()));
    }

    static ContainerData data(JsonNode all) {
        return new ContainerData(all, DockerVolumes.of(MissingNode.getInstance()));
    }

    /** Returns what {@link DockerContainerWatcher} makes of a list of containers. */
    public static LocalPublishedServices seen(List<Container> running) {
        return OutriderLabels.read(running);
    }

    /** Returns what {@link DockerContainerWatcher} makes of Docker's list of all containers, if it can inspect none. */
    public static LocalPublishedServices listed(JsonNode all) throws IOException {
        return seen(ContainerListParser.read(all)).with(ContainerStates.read(all, _ -> MissingNode.getInstance()));
    }
}
