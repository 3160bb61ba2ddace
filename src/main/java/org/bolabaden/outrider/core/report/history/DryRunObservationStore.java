package org.bolabaden.outrider.core.report.history;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.traffic.DryRunObserver;
import org.bolabaden.outrider.core.haproxy.traffic.Observation;
import org.bolabaden.outrider.core.haproxy.traffic.Observation.Progress;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.json.JsonRecordCodec;

/** The observations of this process and of those before it. One thread writes, and any may read. */
final class DryRunObservationStore {
    private static final long BYTES = 1_000_000;
    // A kill loses at most this much of an ongoing observation.
    private static final Duration BETWEEN_WRITES = Duration.ofSeconds(30);
    private static final StateFile<Ongoing> FILE = StateFile.of(Ongoing.class, "ongoing observations");

    private final DryRunObserver observer;
    private final RotatingJsonLog journal;
    private final Path file;
    private volatile List<Observation> interrupted;
    private List<Observation> written;
    private Instant writtenAt = Instant.EPOCH;

    @RegisterForReflection
    private record Ongoing(int format, List<Observation> observations) implements JsonRecord {}

    DryRunObservationStore(Path directory, DryRunObserver observer) {
        this.observer = observer;
        journal = new RotatingJsonLog(directory.resolve("observations.jsonl"), BYTES);
        file = directory.resolve("observing.json");
        written = FILE.readIfIntact(file, Ongoing::observations).orElse(List.of());
        interrupted = written.stream().map(Observation::interrupted).toList();
    }

    void write(Instant now, boolean all) throws IOException {
        List<Observation> unstored = observer.unstored();
        List<Observation> ended = unstored.stream()
                .takeWhile(observation -> observation.state() != Progress.ONGOING)
                .toList();
        List<Observation> ongoing = unstored.subList(ended.size(), unstored.size());
        journal.append(Stream.concat(interrupted.stream(), ended.stream())
                .map(JsonRecordCodec::text)
                .toList());
        interrupted = List.of();
        observer.stored(ended.size());
        boolean due = all
                || !ended.isEmpty()
                || ongoing.size() != written.size()
                || Duration.between(writtenAt, now).abs().compareTo(BETWEEN_WRITES) >= 0;
        if (due && !ongoing.equals(written)) {
            FILE.write(file, new Ongoing(1, ongoing));
            written = ongoing;
            writtenAt = now;
        }
    }

    /** Returns those that lasted until that time or longer, the newest first. */
    List<Observation> since(Instant since) {
        Map<String, Observation> latest = new HashMap<>();
        // One that is being stored is in two places, and so is one whose process died between two writes.
        Stream.of(
                        observer.unstored().stream(),
                        interrupted.stream(),
                        journal.newestFirst("")
                                .flatMap(line -> JsonRecordCodec.readIfValid(line, Observation.class).stream()))
                .flatMap(Function.identity())
                .filter(observation -> !observation.until().isBefore(since))
                .forEach(observation -> latest.merge(
                        observation.key(),
                        observation,
                        (first, next) -> next.state() == Progress.ENDED ? next : first));
        return latest.values().stream()
                .sorted(Comparator.comparing(Observation::began).reversed())
                .toList();
    }
}
