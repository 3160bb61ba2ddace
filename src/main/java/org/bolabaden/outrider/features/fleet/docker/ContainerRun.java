package org.bolabaden.outrider.features.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;

/**
 * One container since its last start, as a redeploy follows it. Pure.
 *
 * @param tag the image as it was named when the container was made
 * @param imageId stays the same when the image's tag moves
 * @param started the time of its last start, in Docker's words
 * @param restarts how often Docker has started it again after it ended
 * @param healthCheck the command of its health check; empty if Docker names none
 * @param keepsData whether it has a volume or a writable directory of its own
 */
public record ContainerRun(
        String id,
        String tag,
        String imageId,
        Container container,
        ContainerState state,
        String started,
        int restarts,
        List<String> healthCheck,
        boolean keepsData) {

    /** Joins an entry of Docker's list with the container's details, which are missing if they were refused. */
    static ContainerRun of(JsonNode listed, JsonNode details) {
        Container container = ContainerListParser.container(listed);
        List<String> test = details.at("/Config/Healthcheck/Test")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
        Stream<String> shell = test.contains("CMD-SHELL") ? Stream.of("/bin/sh", "-c") : Stream.empty();
        return new ContainerRun(
                listed.path("Id").asText(),
                details.at("/Config/Image").asText(container.image()),
                listed.path("ImageID").asText(container.image()),
                container,
                ContainerState.of(listed, container, details.path("State"), false),
                details.at("/State/StartedAt").asText(),
                details.path("RestartCount").asInt(),
                Stream.concat(shell, test.stream().skip(1)).toList(),
                listed.path("Mounts")
                        .valueStream()
                        .anyMatch(mount -> mount.path("RW").asBoolean()));
    }

    /** Returns Docker's name for it. */
    public String name() {
        return container.place();
    }

    public boolean runs() {
        return state.kind() == ContainerState.Kind.RUNS || state.kind() == ContainerState.Kind.UNREADY;
    }

    /** Returns true if the other container has this one's place: its Compose service, or else its name. */
    public boolean hasPlaceOf(ContainerRun other) {
        return container.name().equals(other.container.name())
                && container.project().equals(other.container.project());
    }

    /** Returns true if both are the same container, and it was not started in between. */
    public boolean isSameAs(ContainerRun other) {
        return id.equals(other.id) && started.equals(other.started) && runs() == other.runs();
    }
}
