package org.bolabaden.outrider.features.fleet.docker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the containers of this node whose labels ask for a name or a port. Pure. */
public final class ContainersByLabelLookup {
    private final Map<String, List<ContainerSummary>> running = new HashMap<>();
    private final Optional<ContainerStates> states;

    public ContainersByLabelLookup(LocalPublishedServices docker) {
        states = docker.states();
        for (Container container : docker.running()) {
            ContainerSummary.of(container.place(), container.image())
                    .ifPresent(copy -> OutriderLabels.requests(container)
                            .forEach(request -> running.computeIfAbsent(request, _ -> new ArrayList<>())
                                    .add(copy)));
        }
    }

    /**
     * Returns those that run. If none does, returns the stopped one, whose log tells why.
     *
     * @param requester a router with its provider, or a {@link PublishedPortService#key}
     */
    public List<ContainerSummary> of(String requester, String host) {
        List<String> requests =
                List.of(requester, OutriderLabels.request(requester, host), OutriderLabels.request(requester, ""));
        List<ContainerSummary> found = requests.stream()
                .flatMap(request -> running.getOrDefault(request, List.of()).stream())
                .toList();
        return found.isEmpty() ? stopped(requests) : found;
    }

    private List<ContainerSummary> stopped(List<String> requests) {
        return requests.stream()
                .flatMap(request -> states.flatMap(all -> all.ofRequest(request)).stream())
                .flatMap(state -> ContainerSummary.of(state.container(), "").stream())
                .toList();
    }
}
