package org.bolabaden.outrider.fleet.docker;

import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.config.registry.CheckLabels;

/**
 * What is known of this node's containers beyond their states in Docker's list.
 *
 * @param updates the {@link UpdateNote#entry} of each request whose container is being replaced
 * @param removedCrashes by request, the containers that have crashed and were removed at once
 */
public record ContainerNews(Set<String> updates, Map<String, ContainerState> removedCrashes, CheckLabels checks) {
    public static final ContainerNews NONE = new ContainerNews(Set.of(), Map.of(), CheckLabels.NONE);
}
