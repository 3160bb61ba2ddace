package org.bolabaden.outrider.features.fleet.docker;

import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a node tells its peers of the containers that are being replaced or are stuck, so that any node can excuse a
 * site or say why it fails. Immutable.
 *
 * @param paused the names of the paused containers
 * @param looping the names of the containers in a crash loop
 */
public record ContainerConditions(Set<Update> updates, Set<String> paused, Set<String> looping) {
    public static final ContainerConditions NONE = new ContainerConditions(Set.of(), Set.of(), Set.of());

    /** An update, and one of the {@link OutriderLabels#requests} that it concerns. */
    public record Update(ContainerUpdateAnnouncement announcement, String request) {}

    public ContainerConditions {
        updates = Set.copyOf(updates);
        paused = Set.copyOf(paused);
        looping = Set.copyOf(looping);
    }

    ContainerConditions with(Set<Update> present) {
        return new ContainerConditions(present, paused, looping);
    }

    /** Says how the container is stuck, in words that follow its name. */
    public Optional<String> description(String container) {
        if (paused.contains(container)) {
            return Optional.of("is paused");
        }
        return Optional.of("is in a crash loop").filter(_ -> looping.contains(container));
    }

    /** Returns what the containers of each update ask for: by step, and the latest update first. */
    public static Map<ContainerUpdateAnnouncement, Set<String>> requestsByUpdate(Stream<Update> updates) {
        Map<ContainerUpdateAnnouncement, Set<String>> requests =
                new TreeMap<>(Comparator.comparing(ContainerUpdateAnnouncement::phase)
                        .thenComparing(ContainerUpdateAnnouncement::number, Comparator.reverseOrder()));
        updates.forEach(update -> requests.computeIfAbsent(update.announcement(), _ -> new HashSet<>())
                .add(update.request()));
        return requests;
    }
}
