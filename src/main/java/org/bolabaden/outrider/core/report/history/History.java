package org.bolabaden.outrider.core.report.history;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.traffic.DryRunObserver;
import org.bolabaden.outrider.core.haproxy.traffic.Observation;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventJson;
import org.bolabaden.outrider.support.events.EventLog;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.DurableDirectory;
import org.bolabaden.outrider.support.files.FailureReportingStateWriter;
import org.bolabaden.outrider.support.json.JsonRecordCodec;
import org.bolabaden.outrider.support.observe.Traffic;

/**
 * Keeps incidents, uptime, events and observations in
 * {@code state_dir/history}. Readers never wait for a write.
 */
public final class History {

    // The uptime is written when an outage begins or ends, and else this seldom, to spare an SD card.
    private static final Duration BETWEEN_WRITES = Duration.ofMinutes(5);
    static final long INCIDENT_BYTES = 2_000_000;
    private static final int MAX_UNWRITTEN = 5_000;
    private static final int READ_MORE = 16;
    private static final String OPEN = "open.json";

    private final Path directory;
    private final InstantSource clock;
    private final FailureReportingStateWriter disk;
    private final RotatingJsonLog journal;
    private final EventHistory events;
    private final UptimeTracker uptimes;
    private final DryRunObservationStore observations;
    private final LatencyWeightSeries series = new LatencyWeightSeries();
    private final Map<String, Instant> down;
    private final ReentrantLock writing = new ReentrantLock();
    // The next three fields are guarded by this object's lock.
    private final OpenIncidents open;
    private final List<Incident> unwritten = new ArrayList<>();
    private final LastMinuteTraffic traffic = new LastMinuteTraffic();
    // The next fields are used only by the thread that writes.
    private SavedOpenIncidents written;
    private Instant uptimeWritten;

    private volatile Map<String, Condition> services = Map.of();

    /**
     * One sample of the node's state.
     *
     * @param micros how long a service's responses, or else its checks, take; 0 if that is not known
     * @param unproven the backends that no check has found alive, by {@code service/host:port}, each with the time
     *     since which it is down, if it is
     */
    public record Sample(
            Overview overview,
            ToIntFunction<String> micros,
            Map<String, Optional<Instant>> unproven,
            int backends,
            Map<BackendId, LatencyWeightSeries.Reading> servers) {}

    /**
     * Reads the incidents that were open when the last process ended. The other files are read when they are needed.
     */
    public History(Path stateDirectory, String node, DryRunObserver observer, EventLog log, InstantSource clock) {
        this.directory = stateDirectory.resolve("history");
        this.clock = clock;
        Faults damage = new Faults(log);
        Consumer<String> damaged =
                why -> damage.set(Fault.of(Event.warn("state_unreadable").reason(why)));
        disk = new FailureReportingStateWriter(log, "a restart would lose recent incidents and uptime");
        journal = new RotatingJsonLog(directory.resolve("incidents.jsonl"), INCIDENT_BYTES);
        events = new EventHistory(directory.resolve("events.jsonl"), log, new EventJson(node));
        observations = new DryRunObservationStore(directory, observer);
        uptimes = new UptimeTracker(new UptimeFiles(directory, damaged));
        written = SavedOpenIncidents.read(directory.resolve(OPEN), damaged);
        uptimeWritten = clock.instant();
        down = new ConcurrentHashMap<>(written.down());
        open = new OpenIncidents(written.incidents(), written.seen(), clock.instant());
    }

    /**
     * Removes the temporary files of a process that died while writing. Most history files are not written again for a
     * long time, or ever.
     */
    void clearUnfinished() {
        writing.lock();
        try {
            AtomicFile.clear(directory);
        } catch (IOException notThere) {
            // Ignore a failed clean-up: the next write reports what is wrong with the history directory.
        } finally {
            writing.unlock();
        }
    }

    void record(Sample sample, Map<String, Traffic> totals, Instant now) {
        writing.lock();
        try {
            boolean turned = !down(services).equals(down(sample.overview().services()));
            take(sample, now);
            series.see(sample.servers(), now);
            countTraffic(totals, now);
            disk.write(() -> write(
                    now,
                    turned
                            || uptimes.isAnotherDay(now)
                            || Duration.between(uptimeWritten, now).abs().compareTo(BETWEEN_WRITES) >= 0));
            uptimes.count(sample.overview(), sample.micros(), now);
        } finally {
            writing.unlock();
        }
    }

    /** Counts the sample's conditions for the time until then. */
    void lasted(Sample sample, Instant until) {
        if (!uptimes.isAnotherDay(until)) {
            uptimes.count(sample.overview(), sample.micros(), until);
        }
    }

    private synchronized void take(Sample sample, Instant now) {
        services = sample.overview().services();
        down.keySet().retainAll(sample.unproven().keySet());
        sample.unproven().forEach((backend, since) -> since.ifPresent(at -> down.putIfAbsent(backend, at)));
        unwritten.addAll(open.see(sample.overview().causes(), sample.overview().suppression(), now));
        unwritten.subList(0, Math.max(0, unwritten.size() - MAX_UNWRITTEN)).clear();
    }

    private static Set<String> down(Map<String, Condition> conditions) {
        return conditions.keySet().stream()
                .filter(name -> conditions.get(name) == Condition.DOWN)
                .collect(Collectors.toSet());
    }

    synchronized void countTraffic(Map<String, Traffic> counters, Instant now) {
        traffic.see(counters, now);
    }

    private void write(Instant now, boolean all) throws IOException {
        DurableDirectory.makePrivate(directory);
        journal.append(unwritten.stream().map(JsonRecordCodec::text).toList());
        SavedOpenIncidents still;
        synchronized (this) {
            unwritten.clear();
            still = new SavedOpenIncidents(now, open.lasting(), Map.copyOf(down));
        }
        if (still.differsFrom(written) || (all && !still.incidents().isEmpty())) {
            still.write(directory.resolve(OPEN));
            written = still;
        }
        events.write();
        observations.write(now, all);
        if (all) {
            uptimes.write();
            uptimeWritten = now;
        }
    }

    /** Returns the overview with each cause dated to the time at which it began. */
    public synchronized Overview dated(Overview overview) {
        return overview.with(open::dated);
    }

    /** Returns since when the backend has had that verdict. For a backend that is down, the time survives restarts. */
    public Instant since(BackendId backend, BackendVerdict verdict) {
        return verdict.status() == BackendVerdict.Status.DOWN
                ? down.getOrDefault(backend.toString(), verdict.since())
                : verdict.since();
    }

    /**
     * Returns the open incidents, then the ended ones from the newest. If a service or node is named, returns only its
     * incidents.
     */
    public List<Incident> incidents(Optional<String> about, int limit) {
        return incidents(about, "", limit);
    }

    /** Returns the first of those incidents that have all words of the search. */
    public List<Incident> incidents(Optional<String> about, String search, long limit) {
        // How many must be read is known only after the search, and after the crashes of loops are left out.
        for (long read = limit; ; read *= READ_MORE) {
            List<Incident> newest = newest(about, read);
            List<Incident> found = Incident.withoutCrashesOfLoops(newest).stream()
                    .filter(incident -> incident.hasWords(search))
                    .limit(limit)
                    .toList();
            if (found.size() == limit || newest.size() < read) {
                return found;
            }
        }
    }

    private List<Incident> newest(Optional<String> about, long limit) {
        List<Incident> recent;
        synchronized (this) {
            recent = Stream.concat(open.lasting().stream(), unwritten.reversed().stream())
                    .toList();
        }
        Predicate<Incident> matches = incident -> about.isEmpty()
                || incident.node().equals(about)
                || incident.services().contains(about.get());
        List<Incident> kept = journal.newestFirst(about.orElse(""))
                .flatMap(line -> JsonRecordCodec.readIfValid(line, Incident.class).stream())
                .filter(matches)
                .distinct()
                .limit(limit)
                .toList();
        return Stream.concat(recent.stream().filter(matches), kept.stream())
                .distinct()
                .limit(limit)
                .toList();
    }

    /**
     * Returns the causes of the open incidents. Before the start, they are those that the previous process left open.
     */
    public synchronized List<Cause> openCauses() {
        return open.lasting().stream().map(Incident::asCause).toList();
    }

    /** Returns what {@code --observe} has recorded since then, the newest first. */
    public List<Observation> observations(Instant since) {
        return observations.since(since);
    }

    public LatencyWeightSeries series() {
        return series;
    }

    public Uptime ofService(String name) {
        return uptimes.of(UptimeTracker.SERVICE + name, clock.instant());
    }

    public Uptime ofNode(String name) {
        return uptimes.of(UptimeTracker.NODE + name, clock.instant());
    }

    /** Returns the service's condition in the last sample. */
    public Condition condition(String service) {
        return services.getOrDefault(service, Condition.UNKNOWN);
    }

    /** Returns the service's traffic that this node has counted in the last minute; empty if no proxy reports it. */
    public synchronized Optional<Traffic> traffic(String service) {
        return traffic.of(service);
    }

    /** The last events as lines, the oldest first, those of earlier processes included. */
    public List<String> events(int limit) {
        return events.last(limit);
    }

    void close() {
        if (writing.tryLock()) {
            try {
                disk.write(() -> write(clock.instant(), true));
            } finally {
                writing.unlock();
            }
        }
    }
}
