package org.bolabaden.outrider.core.health.sentinel;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.decision.FailoverDecision;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary;
import org.bolabaden.outrider.core.health.sentinel.decision.Sentinel;
import org.bolabaden.outrider.core.health.sentinel.decision.SentinelPrimaryState;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.core.health.sentinel.replies.PrimaryInfo;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Finds the faults that count after a while: no primary is proven, no majority of the Sentinels is heard, or a Sentinel
 * disagrees. Pure.
 */
public final class PrimaryWarnings {
    // An unknown primary is reported after this time; connecting and the first responses take under a second.
    static final Duration UNKNOWN = Duration.ofSeconds(3);
    static final Duration NO_QUORUM = Duration.ofSeconds(3);
    // A disagreement is reported after this time; Sentinels exchange their configuration every 2 s.
    static final Duration DISAGREES = Duration.ofSeconds(10);

    private PrimaryWarnings() {}

    /**
     * Returns the present faults.
     *
     * @param infos what each offered primary has said about itself, by address
     */
    public static List<Fault> of(PrimaryTracker.Snapshot snapshot, Map<Endpoint, PrimaryInfo> infos, Instant now) {
        List<Fault> faults = new ArrayList<>();
        snapshot.states().forEach((service, state) -> {
            if (state.primary() instanceof Primary.Unknown unknown) {
                faults.add(
                        Fault.of(Event.warn("primary_unknown").service(service).reason(unknown.reason()))
                                .after(UNKNOWN));
            }
            state.offeredAt()
                    .ifPresent(primary ->
                            ofSettings(service, primary, infos.getOrDefault(primary, PrimaryInfo.NONE), faults));
            if (state instanceof SentinelPrimaryState sentinelState) {
                if (!sentinelState.majorityAt().plus(NO_QUORUM).isAfter(now)) {
                    faults.add(Fault.of(Event.warn("sentinel_no_quorum")
                            .service(service)
                            .reason(sentinelState.decision().reason())));
                }
                disagreements(service, sentinelState, faults);
                if (sentinelState.refusesTheNamed() && sentinelState.decision() instanceof FailoverDecision.Keep keep) {
                    faults.add(Fault.of(notFollowed(service, keep)).after(DISAGREES));
                }
            }
        });
        return faults;
    }

    private static Event notFollowed(ServiceName service, FailoverDecision.Keep keep) {
        return Event.error("primary_not_followed")
                .service(service)
                .reason(keep.reason() + "; to follow the sentinels anyway, run 'outrider forget-primary " + service
                        + "' on each node");
    }

    /** Notes each counted Sentinel that names another primary, or a later epoch, than the majority does. */
    private static void disagreements(ServiceName service, SentinelPrimaryState state, List<Fault> faults) {
        Map<SentinelId, Sentinel> sentinels = new HashMap<>(state.heard());
        sentinels.keySet().retainAll(state.quorum().members());
        Map<Map.Entry<Endpoint, Epoch>, Long> counts = sentinels.values().stream()
                .map(Sentinel::reply)
                .collect(Collectors.groupingBy(
                        reply -> Map.entry(reply.address(), reply.epoch()), Collectors.counting()));
        counts.values().removeIf(count -> count < state.quorum().majority());
        counts.keySet()
                .forEach(agreed -> sentinels.forEach((id, sentinel) -> {
                    if (!sentinel.reply().names(agreed.getKey())
                            || sentinel.reply().epoch().after(agreed.getValue())) {
                        Event event = Event.warn("sentinel_disagrees")
                                .service(service)
                                .backend(sentinel.address())
                                .reason("sentinel " + id
                                        + " names another primary or a later epoch than the majority does");
                        faults.add(Fault.of(event).after(DISAGREES));
                    }
                }));
    }

    private static void ofSettings(ServiceName service, Endpoint primary, PrimaryInfo info, List<Fault> faults) {
        // All servers of a service need the same line, so a new primary is no new fault.
        Function<Event, Fault> fault =
                event -> Fault.of(event.service(service).backend(primary).about(service));
        if (info.minReplicas().filter(min -> !min.set()).isPresent()) {
            faults.add(fault.apply(Event.info("min_replicas_unset")
                    .reason(
                            "during a network partition, the primary would accept writes that will be lost: set min-replicas-to-write 1 and min-replicas-max-lag 2 on every Redis of "
                                    + service)));
        }
        if (info.lacksPersistence()) {
            faults.add(fault.apply(Event.warn("primary_not_persistent")
                    .reason(
                            "the primary keeps its data in memory only, so a restart empties it and its replicas: set 'appendonly yes' on every Redis of "
                                    + service)));
        }
    }
}
