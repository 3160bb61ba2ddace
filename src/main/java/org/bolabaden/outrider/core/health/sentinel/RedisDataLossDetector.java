package org.bolabaden.outrider.core.health.sentinel;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.replies.PrimaryInfo;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisInfoReply;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Reports each restart of a primary. A primary that is back before the
 * Sentinels call it down stays the primary, and its replicas replace their data with whatever it has loaded. One thread
 * may check; any thread may read the losses.
 */
final class RedisDataLossDetector {
    // Nothing tells Outrider that the data was restored, so the status shows a loss for this long.
    private static final Duration SHOWN = Duration.ofHours(1);

    private final Map<ServiceName, Seen> seen = new HashMap<>();

    private final Map<ServiceName, Cause> losses = new ConcurrentHashMap<>();

    private record Seen(Endpoint primary, RedisInfoReply info) {}

    /** Compares each primary with its last report, and returns the events of new restarts. */
    List<Event> check(PrimaryTracker.Snapshot snapshot, Map<Endpoint, PrimaryInfo> infos, Instant now) {
        seen.keySet().retainAll(snapshot.services());

        losses.keySet().retainAll(snapshot.services());
        losses.values().removeIf(loss -> loss.since().plus(SHOWN).isBefore(now));
        List<Event> events = new ArrayList<>();
        snapshot.states()
                .forEach((service, state) -> state.offeredAt().ifPresent(primary -> {
                    PrimaryInfo known = infos.getOrDefault(primary, PrimaryInfo.NONE);
                    known.info()
                            .flatMap(info -> restart(service, new Seen(primary, info), now))
                            .ifPresent(events::add);
                }));
        return events;
    }

    private Optional<Event> restart(ServiceName service, Seen after, Instant now) {
        Seen before = seen.put(service, after);
        if (before == null
                || !before.primary().equals(after.primary())
                || before.info().runId().equals(after.info().runId())) {
            return Optional.empty();
        }
        long had = before.info().keys();
        long has = after.info().keys();
        // Losing half of the keys counts as data loss. Keys expire and clients write meanwhile, so the count is seldom
        // unchanged after a harmless restart, and seldom 0 after a loss.
        if (had > 0 && has <= had / 2) {
            String reason = "the primary " + after.primary() + " restarted and lost data: it had " + had
                    + " keys and has " + has + ", and the loss spreads to its replicas";
            String remedy = "Check that server's volume and its 'appendonly' setting, and restore a backup.";
            return Optional.of(add(new BackendId(service, after.primary()), "restart", reason, remedy, now));
        }
        return Optional.of(Event.warn("primary_restarted")
                .service(service)
                .backend(after.primary())
                .reason("the primary restarted without a failover: it had " + had + " keys and has " + has
                        + "; writes that were not on its disk are lost"));
    }

    /** Records a loss of data, and returns its event. Any thread may call it. */
    Event add(BackendId primary, String occasion, String reason, String remedy, Instant now) {
        ServiceName service = primary.service();
        losses.put(
                service,
                Cause.ofService(
                                CauseKind.DATA_LOSS,
                                service.value(),
                                service + " lost data in a " + occasion,
                                reason,
                                remedy)
                        .began(now));
        return Event.error("primary_lost_data")
                .service(service)
                .backend(primary.endpoint())
                .reason(reason + ". " + remedy);
    }

    /** Returns the latest data loss of each service within the last hour. */
    List<Cause> losses() {
        return List.copyOf(losses.values());
    }
}
