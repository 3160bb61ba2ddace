package org.bolabaden.outrider.fleet.docker;

import java.time.Instant;
import java.util.List;

/** Gives the simulation the reader of Outrider's own labels, which is not public. */
public final class SimulatedDocker {

    private SimulatedDocker() {}

    /** Returns what {@link DockerStage} makes of a list of containers. */
    public static NodeContainers seen(List<Container> running, List<PublishedService> before, Instant now) {
        return OutriderLabels.read(running).after(before, now);
    }
}
