package org.bolabaden.outrider.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.fleet.holders.DataMount;
import org.bolabaden.outrider.support.json.JsonRecord;

/**
 * Follows this node's volumes: which of them are on its own disk, and which began empty. Not thread-safe.
 *
 * <p>Docker tells nothing of a volume's content, so its history decides. A new volume <i>began empty</i>. It is
 * <i>prepared</i> instead once a helper container could write to it while no application ran with it. That ends with
 * the removal of the application that has run with it, which may go on elsewhere. Of the volumes that were there before
 * Outrider, neither is known.
 *
 * <p>An empty volume does not count as prepared just because it is old. Its container may have waited for a slow
 * dependency, or for data that nobody has copied in.
 *
 * <p>A volume is new if the last list lacked it. Docker 20.10 sends {@code create} for existing volumes too, and its
 * {@code CreatedAt} moves whenever a file is added.
 */
final class DockerVolumes {
    private static final Duration JUST_MADE = Duration.ofSeconds(15);
    private static final Pattern ANONYMOUS = Pattern.compile("\\p{XDigit}{64}");

    /** The types of the local driver, and the names of other drivers, whose data is not on this node's disk. */
    private static final Pattern ELSEWHERE =
            Pattern.compile("(?i).*(nfs|cifs|smb|ceph|gluster|sshfs|rclone|juicefs|s3fs|davfs|lustre|tmpfs).*");

    private final Map<String, Optional<DataMount.Kind>> kinds = new HashMap<>();
    private final Map<String, Instant> madeEmpty;
    private final Set<String> prepared;
    private final Set<String> takenUp = new HashSet<>();
    private final Map<String, Set<String>> mountedBy = new HashMap<>();
    private Set<String> inUse = Set.of();
    private boolean listedBefore;

    /** What outlasts a restart. */
    @RegisterForReflection
    record History(Map<String, Instant> madeEmpty, List<String> prepared) implements JsonRecord {
        static final History NONE = new History(Map.of(), List.of());
    }

    /** Starts with what an earlier process saw. */
    DockerVolumes(History earlier) {
        this.madeEmpty = new HashMap<>(earlier.madeEmpty());
        this.prepared = new HashSet<>(earlier.prepared());
    }

    /** Returns what one response of {@code GET /volumes} tells. */
    static DockerVolumes of(JsonNode response) {
        DockerVolumes volumes = new DockerVolumes(History.NONE);
        volumes.listed(response, Instant.EPOCH);
        return volumes;
    }

    /** Returns a copy that knows the same of each volume, and may be changed by another thread. */
    DockerVolumes copy() {
        DockerVolumes copy = new DockerVolumes(history());
        copy.kinds.putAll(kinds);
        copy.listedBefore = listedBefore;
        return copy;
    }

    /** Returns the kind of a volume; empty if its data is not on this node's disk. One that is not listed is. */
    Optional<DataMount.Kind> kindOf(String name) {
        return kinds.getOrDefault(name, Optional.of(byName(name)));
    }

    Optional<Instant> madeEmpty(String name) {
        return Optional.ofNullable(madeEmpty.get(name));
    }

    History history() {
        return new History(new TreeMap<>(madeEmpty), prepared.stream().sorted().toList());
    }

    boolean isPrepared(String name) {
        return prepared.contains(name);
    }

    boolean knows(String name) {
        return kinds.containsKey(name);
    }

    /** Returns true if Docker has to be asked for its volumes before this list of containers can be judged. */
    boolean isOutdatedFor(JsonNode containers) {
        return !containers.valueStream().flatMap(DockerVolumes::namesIn).allMatch(this::knows);
    }

    /** Takes the response of {@code GET /volumes}, which is a missing node if a proxy before the socket refuses it. */
    void listed(JsonNode response, Instant now) {
        if (!response.has("Volumes")) {
            return;
        }
        Set<String> names = new HashSet<>();
        for (JsonNode volume : response.path("Volumes")) {
            String name = volume.path("Name").asText();
            Optional<DataMount.Kind> kind = kind(name, volume);
            if (listedBefore && !knows(name) && kind.equals(Optional.of(DataMount.Kind.VOLUME)) && isNew(volume, now)) {
                madeEmpty.put(name, now);
            }
            kinds.put(name, kind);
            names.add(name);
        }
        allKnown().forEach(known -> known.retainAll(names));
        listedBefore = true;
    }

    void destroyed(String name) {
        allKnown().forEach(known -> known.remove(name));
    }

    private Stream<Set<String>> allKnown() {
        return Stream.of(kinds.keySet(), madeEmpty.keySet(), prepared, takenUp);
    }

    /** Records that a container has got the volume to write to. The next list of containers tells what it is. */
    void mounted(String name, String containerId) {
        if (!inUse.contains(name)) {
            mountedBy.computeIfAbsent(name, _ -> new HashSet<>()).add(containerId);
        }
    }

    /** Takes Docker's list of all containers. */
    void usedBy(JsonNode containers) {
        // A volume that has been judged without Docker's word must not count as new later.
        containers
                .valueStream()
                .flatMap(DockerVolumes::namesIn)
                .forEach(name -> kinds.computeIfAbsent(name, this::kindOf));
        Set<String> applications = new HashSet<>();
        inUse = containers
                .valueStream()
                .filter(ContainerData::isApplication)
                .peek(listed -> applications.add(listed.path("Id").asText()))
                .filter(ContainerState::isRunning)
                .flatMap(DockerVolumes::namesIn)
                .collect(Collectors.toSet());
        mountedBy.forEach((name, ids) -> {
            if (!applications.containsAll(ids)) {
                prepare(name);
            }
        });
        mountedBy.clear();
        endPreparations(containers);
    }

    private void endPreparations(JsonNode containers) {
        Set<String> leftBehind = new HashSet<>(takenUp);
        containers
                .valueStream()
                .filter(listed -> ContainerData.isApplication(listed) && !ContainerData.isOneOff(listed))
                .forEach(listed -> namesIn(listed).filter(prepared::contains).forEach(name -> {
                    leftBehind.remove(name);
                    if (ContainerState.isRunning(listed)) {
                        takenUp.add(name);
                    }
                }));
        prepared.removeAll(leftBehind);
        takenUp.removeAll(leftBehind);
    }

    private void prepare(String name) {
        madeEmpty.remove(name);
        takenUp.remove(name);
        prepared.add(name);
    }

    private static Stream<String> namesIn(JsonNode container) {
        return container
                .path("Mounts")
                .valueStream()
                .filter(mount -> mount.path("Type").asText().equals("volume"))
                .map(mount -> mount.path("Name").asText());
    }

    /** A volume with a {@code device} only names a directory or a disk, which may have had data before. */
    private static Optional<DataMount.Kind> kind(String name, JsonNode volume) {
        JsonNode options = volume.path("Options");
        if (ELSEWHERE
                .matcher(volume.path("Driver").asText() + " "
                        + options.path("type").asText())
                .matches()) {
            return Optional.empty();
        }
        return Optional.of(options.has("device") ? DataMount.Kind.BIND : byName(name));
    }

    private static DataMount.Kind byName(String name) {
        return ANONYMOUS.matcher(name).matches() ? DataMount.Kind.ANONYMOUS : DataMount.Kind.VOLUME;
    }

    /** A volume that appears after Docker was away may be old. */
    private static boolean isNew(JsonNode volume, Instant now) {
        try {
            return OffsetDateTime.parse(volume.path("CreatedAt").asText())
                    .toInstant()
                    .plus(JUST_MADE)
                    .isAfter(now);
        } catch (DateTimeParseException untold) {
            return false;
        }
    }
}
