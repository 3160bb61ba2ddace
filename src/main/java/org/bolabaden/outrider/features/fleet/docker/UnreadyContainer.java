package org.bolabaden.outrider.features.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/**
 * A running container whose own health check does not pass. Traefik has no router for such a container.
 *
 * @param starting true if the check has no verdict yet, false if it says unhealthy
 */
public record UnreadyContainer(Container container, boolean starting) {

    static Optional<UnreadyContainer> of(JsonNode one) {
        Container container = ContainerListParser.container(one);
        boolean starting = container.health() == Container.Health.STARTING;
        return starting || container.health() == Container.Health.UNHEALTHY
                ? Optional.of(new UnreadyContainer(container, starting))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return "Docker calls " + container.place()
                + (starting ? " starting: its health check has not passed yet" : " unhealthy");
    }
}
