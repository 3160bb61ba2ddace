package org.bolabaden.outrider.health.sentinel;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.health.sentinel.decision.FailoverDecision;
import org.bolabaden.outrider.health.sentinel.decision.Primary;
import org.bolabaden.outrider.health.sentinel.decision.PrimaryState;
import org.bolabaden.outrider.health.sentinel.decision.Sentinel;
import org.bolabaden.outrider.health.sentinel.decision.SentinelPrimaryState;
import org.bolabaden.outrider.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.health.sentinel.replies.MinReplicas;
import org.bolabaden.outrider.health.sentinel.replies.PrimaryInfo;
import org.bolabaden.outrider.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.FaultTracker;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Warns of faults that last for a while: no primary is proven, no majority of the Sentinels is heard, or a Sentinel
 * disagrees. Each fault is reported once. Confined to one thread.
 */
public final class PrimaryWarnings {
    // An unknown primary is reported after this time; connecting and the first responses take under a second.
    static final Duration UNKNOWN = Duration.ofSeconds(3);
    static final Duration NO_QUORUM = Duration.ofSeconds(3);
    // A disagreement is reported after this time; Sentinels exchange their configuration every 2 s.
    static final Duration DISAGREES = Duration.ofSeconds(10);

    private final Map<List<Object>, Instant> since = new HashMap<>();
    private final FaultTracker<List<Object>> reported = new FaultTracker<>();
    private final FaultTracker<ServiceName> minReplicasReported = new FaultTracker<>();

    /** A present fault, with the event that reports it once it has lasted for {@code limit}. */
    private record Fault(Duration limit, Event event) {}

    /**
     * Returns the warnings that are due now.
     *
     * @param infos what each offered primary has said about itself, by address
     */
    public List<Event> check(PrimaryTracker.Snapshot snapshot, Map<Endpoint, PrimaryInfo> infos, Instant now) {
        List<Event> events = new ArrayList<>();
        Map<List<Object>, Fault> faults = new HashMap<>();
        minReplicasReported.retain(snapshot.services());
        snapshot.states().forEach((service, state) -> {
            if (state.primary() instanceof Primary.Unknown unknown) {
                Event event = Event.warn("primary_unknown").service(service).reason(unknown.reason());
                faults.put(List.of("unknown", service), new Fault(UNKNOWN, event));
            }
            minReplicas(service, state, infos).ifPresent(events::add);
            if (state instanceof SentinelPrimaryState sentinelState) {
                quorum(service, sentinelState, now, faults).ifPresent(events::add);
                disagreements(service, sentinelState, faults);
                if (sentinelState.refusesTheNamed() && sentinelState.decision() instanceof FailoverDecision.Keep keep) {
                    faults.put(List.of("refused", service), new Fault(DISAGREES, notFollowed(service, keep)));
                }
            }
        });
        since.keySet().retainAll(faults.keySet());
        reported.retain(faults.keySet());
        faults.forEach((topic, fault) -> {
            Instant first = since.computeIfAbsent(topic, begins -> now);
            if (!first.plus(fault.limit()).isAfter(now) && reported.begins(topic)) {
                events.add(fault.event());
            }
        });
        return events;
    }

    /** Returns true if the last check found no fault, however new. */
    boolean isEmpty() {
        return since.isEmpty();
    }

    private static Event notFollowed(ServiceName service, FailoverDecision.Keep keep) {
        return Event.error("primary_not_followed")
                .service(service)
                .reason(keep.reason() + "; to follow the sentinels anyway, run 'outrider forget-primary " + service
                        + "' on each node");
    }

    /** Notes a missing majority of the Sentinels, and returns an event when the majority is back. */
    private Optional<Event> quorum(
            ServiceName service, SentinelPrimaryState state, Instant now, Map<List<Object>, Fault> faults) {
        List<Object> topic = List.of("quorum", service);
        if (!state.majorityAt().plus(NO_QUORUM).isAfter(now)) {
            Event event = Event.warn("sentinel_no_quorum")
                    .service(service)
                    .reason(state.decision().reason());
            faults.put(topic, new Fault(Duration.ZERO, event));
            return Optional.empty();
        }
        return reported.isPresent(topic)
                ? Optional.of(Event.info("sentinel_quorum")
                        .service(service)
                        .reason("a majority of the sentinels is reachable again"))
                : Optional.empty();
    }

    /** Notes each counted Sentinel that names another primary, or a later epoch, than the majority does. */
    private static void disagreements(
            ServiceName service, SentinelPrimaryState state, Map<List<Object>, Fault> faults) {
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
                        faults.put(List.of("dissent", service, id, sentinel.address()), new Fault(DISAGREES, event));
                    }
                }));
    }

    private Optional<Event> minReplicas(ServiceName service, PrimaryState state, Map<Endpoint, PrimaryInfo> infos) {
        Optional<MinReplicas> found = state.offeredAt().map(infos::get).flatMap(PrimaryInfo::minReplicas);
        if (found.isEmpty() || found.get().set() || !minReplicasReported.begins(service)) {
            return Optional.empty();
        }
        return Optional.of(Event.info("min_replicas_unset")
                .service(service)
                .backend(state.offeredAt().orElseThrow())
                .reason("during a network partition, the primary would accept writes that will be lost: set"
                        + " min-replicas-to-write"
                        + " 1 and min-replicas-max-lag 2 on every Redis of " + service));
    }
}
