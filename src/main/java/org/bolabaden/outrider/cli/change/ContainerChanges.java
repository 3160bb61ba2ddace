package org.bolabaden.outrider.cli.change;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.fleet.docker.ContainerRun;
import org.bolabaden.outrider.fleet.docker.ContainerState;
import org.bolabaden.outrider.fleet.docker.ContainerSummary;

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
                            && !ContainerState.isNeverStarted(one.state().description()));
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

    /** Returns the predecessor of each container that has another image. */
    Map<ContainerRun, ContainerRun> withNewImages() {
        Map<ContainerRun, ContainerRun> all = new LinkedHashMap<>();
        now.forEach(one -> predecessor(one)
                .filter(old -> !old.imageId().equals(one.imageId()))
                .ifPresent(old -> all.put(one, old)));
        return all;
    }

    /** Returns the words that name the earlier images in a sentence: of all that have a new one, or else of these. */
    String earlierImages(List<ContainerRun> blamed) {
        Collection<ContainerRun> replaced = withNewImages().values();
        String images = (replaced.isEmpty()
                        ? before.stream()
                                .filter(old ->
                                        blamed.isEmpty() || blamed.stream().anyMatch(old::hasPlaceOf))
                        : replaced.stream())
                .filter(ContainerRun::runs)
                .map(ContainerChanges::imageOf)
                .distinct()
                .collect(Collectors.joining(", "));
        return images.isEmpty() ? "" : " (the image was " + images + ")";
    }

    /** After a pull has taken its tag, Docker names an image by its id. */
    static String imageOf(ContainerRun run) {
        return ContainerSummary.of(run.name(), run.container().image())
                .flatMap(ContainerSummary::image)
                .orElse("");
    }

    /**
     * Returns the part of {@link #withNewImages} that a rollback takes back. A database that has started well keeps its new
     * image, since that may have converted its files.
     *
     * @param suspects the names of the containers that have sites, or have failed
     */
    Map<ContainerRun, ContainerRun> toRestore(Set<String> suspects) {
        Map<ContainerRun, ContainerRun> all = withNewImages();
        Set<String> images = all.keySet().stream()
                .filter(one -> !one.keepsData() || !Collections.disjoint(suspects, namesOf(Stream.of(one))))
                .map(ContainerRun::imageId)
                .collect(Collectors.toSet());
        all.keySet().removeIf(one -> !images.isEmpty() && !images.contains(one.imageId()));
        return all;
    }
}
