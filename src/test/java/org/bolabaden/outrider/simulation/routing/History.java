package org.bolabaden.outrider.simulation.routing;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * What has happened to containers and nodes since the fleet was last at rest. It knows nothing of the product's
 * decisions.
 */
final class History {

    final Set<Instance> stopped = new HashSet<>();
    final Set<NodeName> lostState = new HashSet<>();

    /** The nodes that were off, or to which a link was cut. */
    final Set<NodeName> unreached = new HashSet<>();

    /** True if more than ten minutes have passed. */
    boolean isLong;

    private final Set<Instance> started = new HashSet<>();
    private final Map<String, Integer> firstStarts = new HashMap<>();
    private final Set<Instance> atRest = new HashSet<>();
    private final Set<NodeName> stoppedEarlier = new HashSet<>();
    private final Set<String> askedForThePort = new HashSet<>();

    /**
     * The place of the container that ran at a rest before any other had asked for the port. No simulated container is
     * ever removed.
     */
    private Optional<String> portHolder = Optional.empty();

    void started(Instance container) {
        if (Target.DATABASE.isWantedBy(container.image())) {
            askedForThePort.add(container.place());
        }
        started.add(container);
        firstStarts.putIfAbsent(container.place(), container.start());
    }

    /** Returns the number of the first start of that container on its node. */
    int firstStart(Instance container) {
        return firstStarts.getOrDefault(container.place(), container.start());
    }

    /** Begins anew with the containers that run while the fleet is at rest. */
    void restart(List<Instance> running) {
        portHolder = running.stream()
                .map(Instance::place)
                .filter(place -> askedForThePort.equals(Set.of(place)))
                .findFirst()
                .or(this::rememberedPortHolder);
        stopped.forEach(container -> stoppedEarlier.add(container.node()));
        Stream.of(started, stopped, lostState, unreached, atRest).forEach(Set::clear);
        atRest.addAll(running);
        isLong = false;
    }

    /**
     * Returns the port's holder if it is {@code one-at-a-time} and runs. It "keeps the port, for any time", and a copy
     * only stands in.
     */
    Optional<Instance> holderInTurn() {
        return rememberedPortHolder()
                .flatMap(place -> ran().filter(one -> one.image() == Image.SHOP_DATABASE
                                && one.place().equals(place)
                                && !stopped.contains(one))
                        .findFirst());
    }

    private Optional<String> rememberedPortHolder() {
        return lostState.size() > 1 ? Optional.empty() : portHolder;
    }

    /** Notes that the fleet has rested for so long that no stopped container is remembered. */
    void forgetStoppedContainers() {
        stopped.clear();
        stoppedEarlier.clear();
    }

    /** Returns every container that has run since the rest. */
    Stream<Instance> ran() {
        return Stream.concat(atRest.stream(), started.stream());
    }

    /** Returns the started containers but those that were only restarted, and so have the age that they had. */
    Stream<Instance> newcomers() {
        return started.stream()
                .filter(one -> isLong
                        || lostState.contains(one.node())
                        || atRest.stream().noneMatch(old -> old.place().equals(one.place())));
    }

    /** Returns true if the container may have got back the age of one that its node had before the rest. */
    boolean mayBeOld(Instance container) {
        return stoppedEarlier.contains(container.node())
                || atRest.stream()
                        .anyMatch(old -> old.node().equals(container.node())
                                && old.image().label.isPassedThrough()
                                && container.image().label.isPassedThrough());
    }
}
