package org.bolabaden.outrider.core.health.verdicts;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;
import org.bolabaden.outrider.support.events.Event;

/**
 * Decides which changes of a verdict are events. A backend that is held down for flapping is reported once when its
 * checks pass but it is not trusted, and once when the hold ends. Its changes in between are not reported.
 */
public final class HealthEvents {
    private final Set<BackendId> reportedHeld = ConcurrentHashMap.newKeySet();
    private final Map<BackendId, Status> statuses = new ConcurrentHashMap<>();

    /** Returns the event for a change of verdict, or empty if an operator need not read of it. */
    public Optional<Event> of(BackendVerdictChange change) {
        BackendId id = change.backend().id();
        statuses.put(id, change.after().status());
        boolean wasHeldDown = heldDown(change.before());
        boolean isHeldDown = heldDown(change.after());
        if (!isHeldDown && wasHeldDown && reportedHeld.remove(id)) {
            return Optional.of(event(Event.info("backend_released"), change, Status.HELD));
        }
        Status from = change.before().status();
        Status to = change.after().status();
        if (from == to) {
            boolean isNew = change.after().rule() == HealthVerdictReason.NEVER_PASSED
                    && change.before().rule() != HealthVerdictReason.NEVER_PASSED;
            return isNew ? Optional.of(event(Event.warn("check_never_passed"), change, from)) : Optional.empty();
        }
        return switch (to) {
            case UP -> Optional.of(event(Event.info("backend_up"), change, from));
            case HELD ->
                reportedHeld.add(id) ? Optional.of(event(Event.warn("backend_held"), change, from)) : Optional.empty();
            case DOWN ->
                from == Status.HELD ? Optional.empty() : Optional.of(event(Event.warn("backend_down"), change, from));
            // A container is usually stopped on purpose, so its absence is only logged as information.
            case ABSENT -> Optional.of(event(Event.info("backend_absent"), change, from));
            case UNVERIFIED -> Optional.empty();
        };
    }

    /**
     * Returns the event for a copy that its node no longer reports; empty if a health check has reported its absence.
     */
    public Optional<Event> withdrawn(BackendId id) {
        return Optional.of(statuses.getOrDefault(id, Status.UNVERIFIED))
                .filter(last -> last != Status.ABSENT)
                .map(last -> Event.info("backend_absent")
                        .service(id.service())
                        .backend(id.endpoint())
                        .change(last.word(), Status.ABSENT.word())
                        .reason("its node no longer advertises this copy of the service"));
    }

    /** Forgets backends that are no longer listed. */
    public void retain(Set<BackendId> listed) {
        reportedHeld.retainAll(listed);
        statuses.keySet().retainAll(listed);
    }

    private static boolean heldDown(BackendVerdict verdict) {
        return verdict.evidence().heldDownSince().isPresent();
    }

    private static Event event(Event event, BackendVerdictChange change, Status from) {
        return event.service(change.backend().id().service())
                .backend(change.backend().id().endpoint())
                .change(from.word(), change.after().status().word())
                .reason(change.after().reason());
    }
}
