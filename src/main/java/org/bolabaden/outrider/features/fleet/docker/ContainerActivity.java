package org.bolabaden.outrider.features.fleet.docker;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.HealthCheckLabels;

/**
 * What is known of this node's containers beyond their states in Docker's list.
 *
 * @param removedCrashes by request, the containers that have crashed and were removed at once, and the
 *     {@link PrunedContainers}
 * @param vanished by request, the names of the {@link RemovedComposeContainerDetector}
 */
public record ContainerActivity(
        ContainerConditions conditions,
        Map<String, ContainerState> removedCrashes,
        Map<String, String> vanished,
        HealthCheckLabels checks) {
    public static final ContainerActivity NONE =
            new ContainerActivity(ContainerConditions.NONE, Map.of(), Map.of(), HealthCheckLabels.NONE);

    /**
     * Returns the name of the vanished container that had this router for the host, or this
     * {@link PublishedPortService#key}.
     */
    public Optional<String> vanishedContainer(String requester, String host) {
        return Stream.of(requester, OutriderLabels.request(requester, host), OutriderLabels.request(requester, ""))
                .flatMap(request -> Stream.ofNullable(vanished.get(request)))
                .findFirst();
    }
}
