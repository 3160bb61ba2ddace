package org.bolabaden.outrider.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.fleet.docker.DockerVolumes.History;
import org.bolabaden.outrider.support.files.FailureReportingStateWriter;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Keeps the {@link DockerVolumes} up to date, and their history in {@code volumes.json} of the state
 * directory. Docker is asked only when a volume comes. Not thread-safe, but for {@link #expectedDataOf}.
 */
final class DockerVolumeWatcher {
    private static final StateFile<History> FILE = StateFile.of(History.class, "volumes");

    /** Traefik's request for the list ends after five seconds. */
    private static final Duration FOR_THE_EVENTS = Duration.ofSeconds(3);

    private static final Duration GLANCE = Duration.ofMillis(5);

    private final Set<String> started = ConcurrentHashMap.newKeySet();
    private final Path file;
    private final FailureReportingStateWriter writer;
    private final DockerVolumes volumes;
    private History written;
    private boolean outdated = true;
    private volatile DockerVolumes published;
    private volatile boolean follows;

    DockerVolumeWatcher(Path stateDirectory, EventSink events) {
        this.file = stateDirectory.resolve("volumes.json");
        this.writer = new FailureReportingStateWriter(
                events, "after a restart, a volume that was made anew would be taken for the earlier one");
        this.written = FILE.readIfIntact(file, stored -> stored).orElse(History.NONE);
        this.volumes = new DockerVolumes(written);
        this.published = volumes.copy();
    }

    /** Records that all events up to this container's start have been taken. */
    void started(String containerId) {
        started.add(containerId);
    }

    /** Takes the first list of a subscription, whose containers have no event to come. */
    void subscribed(JsonNode containers) {
        running(containers).forEach(started::add);
        follows = true;
    }

    private static Stream<String> running(JsonNode containers) {
        return containers
                .valueStream()
                .filter(listed -> ContainerState.isRunning(listed)
                        && !listed.path("Mounts").isEmpty())
                .map(listed -> listed.path("Id").asText());
    }

    /** Records that events may have been missed. */
    void lostDocker() {
        follows = false;
        outdated = true;
    }

    /**
     * Takes an event of a volume.
     *
     * @param list asks Docker for its volumes
     */
    void onEvent(JsonNode event, Supplier<JsonNode> list, Instant now) {
        String name = event.at("/Actor/ID").asText();
        JsonNode attributes = event.at("/Actor/Attributes");
        switch (event.path("Action").asText()) {
            case "create" -> {
                if (!volumes.knows(name)) {
                    volumes.listed(list.get(), now);
                }
            }
            case "mount" -> {
                if (attributes.path("read/write").asBoolean(true)) {
                    volumes.mounted(name, attributes.path("container").asText());
                }
            }
            case "destroy" -> volumes.destroyed(name);
            default -> {}
        }
        publish();
    }

    /** Returns the data of the containers in Docker's list of all. */
    ContainerData dataOf(JsonNode containers, Supplier<JsonNode> list, Instant now) {
        if (outdated || volumes.isOutdatedFor(containers)) {
            volumes.listed(list.get(), now);
            outdated = false;
        }
        volumes.usedBy(containers);
        started.retainAll(containers
                .valueStream()
                .map(listed -> listed.path("Id").asText())
                .collect(Collectors.toSet()));
        publish();
        return new ContainerData(containers, volumes);
    }

    private void publish() {
        History next = volumes.history();
        if (!next.equals(written) || writer.isBehind()) {
            writer.write(() -> FILE.write(file, next));
            written = next;
        }
        published = volumes.copy();
    }

    /**
     * Returns the data of a list that may be newer than the last event. Only the events tell that a volume was made anew
     * under its old name, so this waits for those of each new container, once and for a bounded time.
     */
    ContainerData expectedDataOf(JsonNode containers, Supplier<JsonNode> list, Instant now) {
        List<String> running = running(containers).toList();
        Deadline end = Deadline.after(FOR_THE_EVENTS);
        while (follows && !started.containsAll(running) && !end.hasPassed()) {
            LockSupport.parkNanos(GLANCE.toNanos());
        }
        started.addAll(running);
        DockerVolumes known = published.copy();
        if (known.isOutdatedFor(containers)) {
            known.listed(list.get(), now);
        }
        return new ContainerData(containers, known);
    }
}
