package org.bolabaden.outrider.features.fleet.reports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.docker.ContainerSummary;
import org.bolabaden.outrider.features.fleet.docker.ContainersByLabelLookup;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.features.fleet.gone.RouteClaimOutcome;

/**
 * Which containers stand behind one node's copies, by the service's name. It decides nothing, and is only shown. Pure.
 */
public record ContainerNamesByService(Map<String, List<ContainerSummary>> byService) {
    public static final ContainerNamesByService NONE = new ContainerNamesByService(Map.of());

    /** Finds the containers of this node's claims. A refused container stands behind no copy. */
    public static ContainerNamesByService of(List<RouteClaimOutcome> own, LocalPublishedServices docker) {
        ContainersByLabelLookup lookup = new ContainersByLabelLookup(docker);
        Map<String, List<ContainerSummary>> found = new HashMap<>();
        for (RouteClaimOutcome copy : own) {
            copy.service()
                    .filter(_ -> !copy.refused())
                    .ifPresent(service -> found.computeIfAbsent(service.value(), _ -> new ArrayList<>())
                            .addAll(lookup.of(
                                    copy.name().requester(), copy.name().host())));
        }
        found.values().removeIf(List::isEmpty);
        found.replaceAll((_, all) -> all.stream()
                .distinct()
                .sorted(Comparator.comparing(ContainerSummary::name))
                .toList());
        return new ContainerNamesByService(found);
    }

    public List<ContainerSummary> behind(ServiceName service) {
        return byService.getOrDefault(service.value(), List.of());
    }
}
