package org.bolabaden.outrider.core.report.history;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.report.overview.NotReadyDiagnostics;
import org.bolabaden.outrider.core.report.overview.RedeployAlertSuppression;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;

/** Tracks the faults that last now, and since when. Pure; not thread-safe. */
final class OpenIncidents {
    // A shorter fault is no incident: the backends of a dying node fall one after the other, and each is a cause of its
    // own for a moment.
    static final Duration MIN_DURATION = Duration.ofSeconds(5);
    // How long after a restart the previous process's incidents stay open without being seen again. It takes up to six
    // requests to learn that a peer still does not answer.
    static final Duration SETTLING = Duration.ofSeconds(20);

    private final Map<String, Entry> open = new LinkedHashMap<>();
    private final Instant started;

    /**
     * One open incident.
     *
     * @param noticed when it was first seen
     * @param seen when it was last seen
     * @param earlier true if only an earlier process has seen it
     * @param counts true once it has lasted long enough to be an incident
     * @param told true once the node of its container has said what happened
     */
    private record Entry(
            Incident incident, Instant noticed, Instant seen, boolean earlier, boolean counts, boolean told) {
        /** Until it counts its words may be bettered, unless the container's own node has given them. */
        Incident goesOn(Cause cause) {
            return counts || told ? incident.goesOn(cause) : Incident.of(cause.began(incident.began()));
        }
    }

    /**
     * Continues the incidents that an earlier process left open.
     *
     * @param seen when that process last saw them
     */
    OpenIncidents(List<Incident> earlier, Instant seen, Instant started) {
        this.started = started;
        earlier.forEach(incident -> open.put(incident.key(), new Entry(incident, Instant.MIN, seen, true, true, true)));
    }

    /**
     * Records the present causes, and returns the incidents that have ended. A cause whose condition is well is only a
     * note, and no incident. A cause for something that is merely not ready is none either.
     */
    List<Incident> see(List<Cause> causes, RedeployAlertSuppression grace, Instant now) {
        Map<String, Entry> gone = new LinkedHashMap<>(open);
        Set<String> looping = causes.stream()
                .filter(cause -> cause.kind() == CauseKind.CRASH_LOOP)
                .map(Cause::subject)
                .collect(Collectors.toSet());
        for (Cause cause : causes) {
            boolean oneCrash = cause.kind() != CauseKind.CRASH_LOOP
                    && cause.about().service().filter(looping::contains).isPresent();
            if (oneCrash || cause.condition() == Condition.WELL || NotReadyDiagnostics.includes(cause)) {
                continue;
            }
            String key = Incident.key(cause.kind().word(), cause.subject());
            boolean told = cause.marks().contains(Cause.Mark.OWNERS_REMEDY);
            Entry before = gone.remove(key);
            open.put(
                    key,
                    before == null
                            ? new Entry(Incident.of(cause), now, now, false, false, told)
                            : new Entry(
                                    before.goesOn(cause),
                                    before.noticed,
                                    now,
                                    false,
                                    before.counts()
                                            || !now.isBefore(before.noticed.plus(
                                                    grace.covers(cause)
                                                            ? RedeployAlertSuppression.MAX_UPDATE
                                                            : MIN_DURATION)),
                                    told || before.told));
        }
        gone.values().removeIf(entry -> entry.earlier && now.isBefore(started.plus(SETTLING)));
        open.keySet().removeAll(gone.keySet());
        return gone.values().stream()
                .filter(Entry::counts)
                .map(entry -> entry.incident.over(entry.earlier ? entry.seen : now))
                .toList();
    }

    /** Returns the faults that have lasted long enough to count as incidents, the newest first. */
    List<Incident> lasting() {
        return open.values().stream()
                .filter(Entry::counts)
                .map(Entry::incident)
                .sorted(Comparator.comparing(Incident::began).reversed())
                .toList();
    }

    /** Returns the cause with the time at which it began, even if that was before this process started. */
    Cause dated(Cause cause) {
        Entry known = open.get(Incident.key(cause.kind().word(), cause.subject()));
        return known == null ? cause : cause.began(known.incident.began());
    }
}
