package org.bolabaden.outrider.history;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.overview.Cause;
import org.bolabaden.outrider.overview.Condition;

/** The causes that last now, and since when. Pure; not for several threads. */
final class OpenIncidents {
    // The backends of a node that dies fall one after the other, and each is a cause of its own for a moment.
    static final Duration SHORTEST = Duration.ofSeconds(5);
    // After a start it takes up to six questions to know that a peer is still silent.
    static final Duration SETTLING = Duration.ofSeconds(20);

    private final Map<String, Entry> open = new LinkedHashMap<>();
    private final Instant started;

    /**
     * One of them.
     *
     * @param noticed when it was seen first
     * @param seen when it was seen last
     * @param earlier whether only an earlier process has seen it
     */
    private record Entry(Incident incident, Instant noticed, Instant seen, boolean earlier) {
        boolean counts() {
            return !seen.isBefore(noticed.plus(SHORTEST));
        }
    }

    /**
     * Goes on where an earlier process ended.
     *
     * @param seen when that one last saw them
     */
    OpenIncidents(List<Incident> earlier, Instant seen, Instant started) {
        this.started = started;
        earlier.forEach(incident -> open.put(incident.key(), new Entry(incident, Instant.MIN, seen, true)));
    }

    /** These are the causes now; returns the incidents that are over. A note on something that is well is no incident. */
    List<Incident> see(List<Cause> causes, Instant now) {
        Map<String, Entry> gone = new LinkedHashMap<>(open);
        for (Cause cause : causes) {
            if (cause.condition() == Condition.WELL) {
                continue;
            }
            Entry before = gone.remove(cause.key());
            open.put(
                    cause.key(),
                    before == null
                            ? new Entry(Incident.of(cause), now, now, false)
                            : new Entry(
                                    before.counts() ? before.incident.goesOn(cause) : Incident.of(dated(cause)),
                                    before.noticed,
                                    now,
                                    false));
        }
        gone.values().removeIf(entry -> entry.earlier && now.isBefore(started.plus(SETTLING)));
        open.keySet().removeAll(gone.keySet());
        return gone.values().stream()
                .filter(Entry::counts)
                .map(entry -> entry.incident.over(entry.earlier ? entry.seen : now))
                .toList();
    }

    /** Those that have lasted long enough to be one, the newest first. */
    List<Incident> lasting() {
        return open.values().stream()
                .filter(Entry::counts)
                .map(Entry::incident)
                .sorted(Comparator.comparing(Incident::began).reversed())
                .toList();
    }

    /** The cause with the time at which it began, though that was before this process. */
    Cause dated(Cause cause) {
        Entry known = open.get(cause.key());
        return known == null ? cause : cause.began(known.incident.began());
    }
}
