package org.bolabaden.outrider.cli.change;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.docker.ContainerRun;
import org.bolabaden.outrider.features.fleet.docker.ContainerState;
import org.bolabaden.outrider.features.fleet.docker.ContainerSummary;

/**
 * What a redeployment's command has done to its containers. Pure.
 *
 * @param before the containers before the command
 * @param now the newest first
 */
record ContainerChanges(List<ContainerRun> before, List<ContainerRun> now) {

    /** Returns the containers that were made, started or stopped since. */
    Stream<ContainerRun> changed() {
        return now.stream().filter(one -> before.stream().noneMatch(one::isSameAs));
    }

    private Optional<ContainerRun> predecessor(ContainerRun one) {
        return before.stream().filter(old -> old.runs() && old.hasPlaceOf(one)).findFirst();
    }

    /** Returns the words for each container that has crashed. A job that ends well, such as a migration, has not. */
    Map<ContainerRun, String> crashed() {
        Map<ContainerRun, String> crashed = new LinkedHashMap<>();
        changed().forEach(one -> {
            Optional<ContainerRun> same =
                    before.stream().filter(old -> old.id().equals(one.id())).findFirst();
            // An application may end with any code when it is told to stop, so an old container counts only by its
            // restarts.
            boolean ended = one.state().kind() == ContainerState.Kind.CRASHED
                    || (!one.runs()
                            && predecessor(one).isPresent()
                            && one.state().detail() != ContainerState.Detail.NEVER_STARTED);
            if (same.isEmpty() && ended) {
                crashed.put(one, one.state().description());
            } else if (one.restarts() > same.map(ContainerRun::restarts).orElse(0)) {
                crashed.put(one, one.name() + " has crashed, and Docker has restarted it");
            }
        });
        return crashed;
    }

    /** Returns the containers that fail their health check, or have not passed it yet. One that was left alone counts only with clients. */
    Stream<ContainerRun> unready(Set<String> serving) {
        return now.stream()
                .filter(one -> one.state().kind() == ContainerState.Kind.UNREADY)
                .filter(one -> serving.contains(one.name()) || changed().anyMatch(one::equals));
    }

    /** Returns the names that these containers had before, with their present ones. */
    Set<String> namesOf(Stream<ContainerRun> some) {
        return some.flatMap(one -> Stream.concat(Stream.of(one), before.stream().filter(one::hasPlaceOf)))
                .map(ContainerRun::name)
                .collect(Collectors.toSet());
    }

    /** Returns the names of the earlier containers that are gone, and have no successor. */
    Set<String> removed() {
        return before.stream()
                .filter(old -> now.stream().noneMatch(old::hasPlaceOf))
                .map(ContainerRun::name)
                .collect(Collectors.toSet());
    }

    /** Returns the names of the earlier containers that no longer run as they did. */
    Set<String> ended() {
        return before.stream()
                .filter(old -> now.stream().noneMatch(old::isSameAs))
                .map(ContainerRun::name)
                .collect(Collectors.toSet());
    }

    /** Returns the earlier containers that ran, and are gone. */
    private Stream<ContainerRun> replaced() {
        return before.stream()
                .filter(old ->
                        old.runs() && now.stream().noneMatch(one -> one.id().equals(old.id())));
    }

    /** Returns the words that name the images of the replaced containers in a sentence. */
    String earlierImages() {
        String images = replaced().map(this::imageOf).distinct().collect(Collectors.joining(", "));
        return images.isEmpty() ? "" : " (the image was " + images + ")";
    }

    /** Returns the tag of an earlier container's image, with the image's id if that tag has moved. */
    String imageOf(ContainerRun old) {
        boolean moved = now.stream()
                .anyMatch(one -> one.tag().equals(old.tag()) && !one.imageId().equals(old.imageId()));
        return ContainerSummary.shown(old.tag())
                + (moved ? " with the id " + ContainerSummary.shown(old.imageId()) : "");
    }

    /**
     * Returns the earlier containers that a rollback starts again, the oldest first. A database that has started well
     * stays, since it may have converted its files.
     *
     * @param suspects the names of the containers that have sites, or have failed
     */
    List<ContainerRun> toRestore(Set<String> suspects) {
        Set<String> images = replaced()
                .filter(old -> !old.keepsData()
                        || suspects.contains(old.name())
                        || now.stream().noneMatch(one -> one.hasPlaceOf(old) && !suspects.contains(one.name())))
                .map(ContainerRun::imageId)
                .collect(Collectors.toSet());
        return replaced()
                .filter(old -> images.isEmpty() || images.contains(old.imageId()))
                .toList()
                .reversed();
    }

    /** Returns the new containers that have the place of these earlier ones, or have failed. */
    List<ContainerRun> inTheWayOf(List<ContainerRun> earlier, List<ContainerRun> failed) {
        return now.stream()
                .filter(one -> before.stream().noneMatch(old -> old.id().equals(one.id())))
                .filter(one -> Stream.concat(earlier.stream(), failed.stream()).anyMatch(one::hasPlaceOf))
                .toList();
    }
}
