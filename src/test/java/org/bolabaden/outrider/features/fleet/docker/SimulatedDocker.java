package org.bolabaden.outrider.features.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.util.List;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;

/** Gives the simulation the reader of Outrider's own labels, which is not public. */
public final class SimulatedDocker {
    private SimulatedDocker() {}

    /** Returns the list as it is judged for Traefik. */
    public static List<ListedContainer> forTraefik(JsonNode all) {
        return ListedContainer.read(all, new KeyedMemoizer<>());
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
