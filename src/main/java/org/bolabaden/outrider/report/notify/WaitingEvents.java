package org.bolabaden.outrider.report.notify;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.report.verdict.UpdateGrace;
import org.bolabaden.outrider.support.observe.Event;

/**
 * Keeps from a receiver the events that an update of containers causes, until their problem has outlasted the {@link UpdateGrace}. One that
 * ends sooner leaves no trace, however often that happens. If no copy serves, they wait only as long as an alarm does. Not thread-safe.
 */
final class WaitingEvents {
    private static final Set<String> OF_AN_UPDATE = Set.of(
            "backend_down",
            "backend_held",
            "backend_released",
            "backend_ejected",
            "front_door_failed",
            "site_failing",
            "route_lost",
            "route_contested");

    private final Map<NoticeKey, Notice> waiting = new LinkedHashMap<>();
    private UpdateGrace grace = UpdateGrace.NONE;

    /** Returns true if the event, which opens a problem, has to wait. */
    boolean holds(Event event, Instant at) {
        if (!OF_AN_UPDATE.contains(event.name())
                || event.service().filter(grace.containers()::contains).isEmpty()) {
            return false;
        }
        waiting.merge(NoticeKey.of(event), Notice.open(event, at), (known, _) -> known.goesOn(event));
        return true;
    }

    /** Drops what the event ends. */
    void endBy(Event event) {
        if (endsACopy(event)) {
            drop(key -> key.service().equals(event.service()) && key.backend().equals(event.backend()));
        } else if (NoticeKey.role(event) == EventRole.FORGETS) {
            drop(key -> key.service().equals(event.service()));
        } else if (NoticeKey.role(event) == EventRole.CLOSES) {
            waiting.remove(NoticeKey.of(event));
        }
    }

    static boolean endsACopy(Event event) {
        return event.name().equals("backend_absent");
    }

    void drop(Predicate<NoticeKey> ended) {
        waiting.keySet().removeIf(ended);
    }

    /** Takes the present verdict's grace, and returns the problems that have lasted long enough. */
    List<Notice> lasting(UpdateGrace present, Instant now) {
        grace = present;
        List<Notice> due = waiting.values().stream()
                .filter(notice -> !ready(notice).isAfter(now) || notice.since().isAfter(now))
                .toList();
        due.forEach(notice -> waiting.remove(NoticeKey.of(notice.event())));
        return due;
    }

    private Instant ready(Notice notice) {
        boolean served =
                notice.event().service().filter(grace.served()::contains).isPresent();
        return notice.since().plus(served ? UpdateGrace.LONGEST : Alarm.PATIENCE);
    }

    /** Returns when each wait ends. */
    Stream<Instant> ends() {
        return waiting.values().stream().map(this::ready);
    }
}
