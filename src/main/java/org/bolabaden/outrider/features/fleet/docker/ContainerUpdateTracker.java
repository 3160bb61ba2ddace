package org.bolabaden.outrider.features.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows the containers that were told to stop while they were well, and their successors. An update concerns all
 * names of its Compose project, since a site fails while its database is replaced. A crash or a failed health check
 * ends it. Not thread-safe.
 */
final class ContainerUpdateTracker {
    // A pull may lie between 'docker compose down' and 'up'.
    private static final Duration AWAITS_SUCCESSOR = Duration.ofMinutes(30);
    private static final Duration AFTER_START = Duration.ofMinutes(2);

    private final Map<String, Update> byContainer = new HashMap<>();
    // A list may already lack a container when the event of its signal is read.
    private List<Container> lately = List.of();
    private List<Container> lastListed = List.of();

    private record Update(
            Container old, Set<String> requests, ContainerUpdatePhase phase, boolean ended, Instant since) {
        Update at(ContainerUpdatePhase next, Instant now) {
            return new Update(old, requests, next, true, next == phase ? since : now);
        }

        ContainerUpdateAnnouncement announcement() {
            return new ContainerUpdateAnnouncement(phase, since.getEpochSecond());
        }

        boolean isOver(Instant now) {
            return Duration.between(since, now)
                            .abs()
                            .compareTo(phase == ContainerUpdatePhase.STOPPED ? AWAITS_SUCCESSOR : AFTER_START)
                    > 0;
        }

        boolean isContinuedBy(Container other) {
            return !other.isOneOff()
                    && ((other.name().equals(old.name()) && project(other).equals(project(old)))
                            || OutriderLabels.requests(other)
                                    .anyMatch(OutriderLabels.requests(old).toList()::contains));
        }
    }

    private static Optional<String> project(Container container) {
        return container.label("com.docker.compose.project");
    }

    /** Records that the container has got its signal to stop. */
    void signalled(String name, Instant now) {
        lately.stream()
                .filter(one -> one.place().equals(name))
                .limit(1)
                .filter(one -> !one.isOneOff() && !isUnhealthy(one))
                .forEach(old -> byContainer.put(
                        name, new Update(old, requests(old, lately), ContainerUpdatePhase.UNDER_WAY, false, now)));
    }

    private static Set<String> requests(Container old, List<Container> running) {
        return running.stream()
                .filter(one -> one.equals(old)
                        || (project(old).isPresent() && project(one).equals(project(old))))
                .flatMap(OutriderLabels::requests)
                .collect(Collectors.toSet());
    }

    private static boolean isUnhealthy(Container container) {
        return container.health() == Container.Health.UNHEALTHY || container.health() == Container.Health.RESTARTING;
    }

    /** Records the container's end. Returns true if it belongs to an update, so that a new list is needed. */
    boolean died(String name, Instant now) {
        return byContainer.computeIfPresent(
                        name,
                        (_, update) -> update.phase() == ContainerUpdatePhase.STARTED
                                ? null
                                : update.at(ContainerUpdatePhase.STOPPED, now))
                != null;
    }

    /** Looks for the successors in Docker's list of all containers. */
    void listed(JsonNode list, List<Container> running, Instant now) {
        if (!running.equals(lastListed)) {
            lately = Stream.concat(running.stream(), lastListed.stream()).toList();
            lastListed = running;
        }
        List<Container> created = list.valueStream()
                .filter(one -> one.path("State").asText().equals("created"))
                .map(ContainerListParser::container)
                .toList();
        for (String name : List.copyOf(byContainer.keySet())) {
            byContainer.computeIfPresent(
                    name, (_, update) -> next(update, running, created, now).orElse(null));
        }
    }

    private static Optional<Update> next(Update update, List<Container> running, List<Container> created, Instant now) {
        if (update.isOver(now) || !update.ended()) {
            return Optional.of(update).filter(one -> !one.isOver(now));
        }
        List<Container> successors =
                running.stream().filter(update::isContinuedBy).toList();
        if (!successors.isEmpty()) {
            boolean ready = successors.stream().allMatch(one -> one.health() == Container.Health.READY);
            return successors.stream().anyMatch(ContainerUpdateTracker::isUnhealthy)
                    ? Optional.empty()
                    : Optional.of(
                            update.at(ready ? ContainerUpdatePhase.STARTED : ContainerUpdatePhase.UNDER_WAY, now));
        }
        ContainerUpdatePhase phase = created.stream().anyMatch(update::isContinuedBy)
                ? ContainerUpdatePhase.UNDER_WAY
                : ContainerUpdatePhase.STOPPED;
        return update.phase() == ContainerUpdatePhase.STARTED ? Optional.empty() : Optional.of(update.at(phase, now));
    }

    /** Returns each request that an update concerns. */
    Set<ContainerConditions.Update> announced() {
        return byContainer.values().stream()
                .flatMap(update -> update.requests().stream()
                        .map(request -> new ContainerConditions.Update(update.announcement(), request)))
                .collect(Collectors.toSet());
    }
}
