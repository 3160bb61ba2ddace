package org.bolabaden.outrider.features.redeploy;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.core.report.overview.RedeployAlertSuppression;
import org.bolabaden.outrider.features.fleet.docker.ContainerUpdateAnnouncement;
import org.bolabaden.outrider.features.fleet.docker.ContainerUpdatePhase;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;

/**
 * Times the updates that the nodes announce, by this node's own clock. An update excuses a name for
 * {@link RedeployAlertSuppression#MAX_UPDATE} at most, and no longer once its successor has served. It never excuses an
 * outage that was there before. Immutable and pure.
 *
 * @param down since when each name is down without an excuse
 */
public record RedeployGraceTimers(Map<String, Update> running, Map<String, Instant> down) {
    public static final RedeployGraceTimers NONE = new RedeployGraceTimers(Map.of(), Map.of());

    // Compose and the updaters make the successor at once. A container that is merely stopped is an outage.
    private static final Duration WITHOUT_SUCCESSOR = Duration.ofSeconds(15);
    // The predecessor's last response may count for nearly this long.
    private static final Duration SERVED = Duration.ofSeconds(12);
    // An application that starts refuses connections, is slow, or answers 404 or 503. Its own errors after this time
    // are a broken release's.
    private static final Duration OWN_ERRORS = Duration.ofSeconds(25);
    // The checks may see a stop a moment before its announcement arrives.
    private static final Duration ANNOUNCEMENT_LAG = Duration.ofSeconds(5);

    /**
     * One name's update.
     *
     * @param since when it reached that step
     * @param out whether the name is out
     * @param turned when it last went out or came back
     */
    record Update(ContainerUpdateAnnouncement announcement, Instant since, boolean out, Instant turned, boolean over) {
        Update at(ContainerUpdateAnnouncement next, Instant now) {
            return next.equals(announcement) ? this : new Update(next, now, out, out ? turned : now, false);
        }

        Update seen(boolean isOut, boolean copyFails, boolean broken, Instant now) {
            boolean served = !out && !isOut && !copyFails && hasLasted(turned, SERVED, now);
            boolean done = announcement.phase() == ContainerUpdatePhase.STARTED
                    && (served || (broken && hasLasted(since, OWN_ERRORS, now)));
            return new Update(announcement, since, isOut, isOut == out ? turned : now, over || done);
        }

        boolean excuses(Instant now) {
            return !over
                    && !(out && hasLasted(turned, RedeployAlertSuppression.MAX_UPDATE, now))
                    && !hasLasted(
                            since,
                            announcement.phase() == ContainerUpdatePhase.STOPPED
                                    ? WITHOUT_SUCCESSOR
                                    : RedeployAlertSuppression.MAX_UPDATE,
                            now);
        }
    }

    private static boolean hasLasted(Instant since, Duration time, Instant now) {
        return Duration.between(since, now).abs().compareTo(time) >= 0;
    }

    /** Returns the state with the steps that are announced now. */
    public RedeployGraceTimers withAnnounced(Map<String, ContainerUpdateAnnouncement> announced, Instant now) {
        Map<String, Update> next = new HashMap<>();
        announced.forEach((name, announcement) -> next.put(
                name,
                running.getOrDefault(name, new Update(announcement, now, false, now, false))
                        .at(announcement, now)));
        return new RedeployGraceTimers(next, down);
    }

    /** Returns the names whose failure would now be a part of their update. */
    public Set<String> excused(Instant now) {
        return running.entrySet().stream()
                .filter(entry -> entry.getValue().excuses(now)
                        && !hasLasted(down.getOrDefault(entry.getKey(), now), ANNOUNCEMENT_LAG, now))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns the state after an overview. */
    public RedeployGraceTimers after(Overview overview, Instant now) {
        Map<String, Update> next = new HashMap<>(running);
        next.replaceAll((name, update) -> update.seen(
                isOut(name, overview),
                overview.services().get(name) == Condition.TROUBLE,
                isBroken(name, overview),
                now));
        Map<String, Instant> stillDown = new HashMap<>(down);
        stillDown
                .keySet()
                .removeIf(name -> !isOut(name, overview) || overview.services().get(name) == Condition.PLANNED);
        overview.services().forEach((name, condition) -> {
            if (condition == Condition.DOWN) {
                stillDown.putIfAbsent(name, now);
            }
        });
        return new RedeployGraceTimers(next, stillDown);
    }

    private static boolean isOut(String name, Overview overview) {
        return overview.pending().contains(name)
                || switch (overview.services().getOrDefault(name, Condition.WELL)) {
                    case DOWN, PLANNED -> true;
                    case UNKNOWN -> !overview.unverified().contains(name);
                    case WELL, TROUBLE -> false;
                };
    }

    private static boolean isBroken(String name, Overview overview) {
        return overview.causes().stream()
                .anyMatch(cause -> cause.kind() == CauseKind.UPDATING
                        && cause.subject().equals(name)
                        && !Collections.disjoint(
                                cause.marks(), Set.of(Cause.Mark.BAD_REQUEST, Cause.Mark.INTERNAL_ERROR)));
    }
}
