package org.bolabaden.outrider.core.health.sentinel;

import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.PrimaryDetectionMethod;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.decision.FirstListedState;
import org.bolabaden.outrider.core.health.sentinel.decision.ImmutableMaps;
import org.bolabaden.outrider.core.health.sentinel.decision.LastPrimaryDecision;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary;
import org.bolabaden.outrider.core.health.sentinel.decision.PrimaryState;
import org.bolabaden.outrider.core.health.sentinel.decision.PrimaryStateFile;
import org.bolabaden.outrider.core.health.sentinel.decision.RolePrimaryState;
import org.bolabaden.outrider.core.health.sentinel.decision.SavedPrimary;
import org.bolabaden.outrider.core.health.sentinel.decision.SentinelObservation;
import org.bolabaden.outrider.core.health.sentinel.decision.SentinelObservationMessage;
import org.bolabaden.outrider.core.health.sentinel.decision.SentinelPrimaryState;
import org.bolabaden.outrider.core.health.sentinel.decision.SinglePrimaryService;
import org.bolabaden.outrider.core.health.sentinel.decision.StaticPrimaryState;
import org.bolabaden.outrider.core.health.sentinel.decision.TrackedService;
import org.bolabaden.outrider.core.health.sentinel.risks.FailoverReadiness;
import org.bolabaden.outrider.core.health.sentinel.sessions.SentinelConnector;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.names.Endpoint;
import org.jspecify.annotations.Nullable;

/** Holds one {@link PrimaryState} for each service that has a primary. Safe for use by several threads. */
public final class PrimaryTracker {
    private final Map<ServiceName, SavedPrimary> saved;
    private volatile Map<ServiceName, PrimaryState> states = Map.of();

    /**
     * Creates a tracker without services.
     *
     * @param stateFile the decisions from before a restart
     */
    public PrimaryTracker(PrimaryStateFile stateFile) {
        this.saved = new HashMap<>(stateFile.services());
    }

    /** Replaces the tracked services. A decision is kept while its service and its source stay the same. */
    public synchronized void follow(Collection<SinglePrimaryService> services, Instant now) {
        Map<ServiceName, PrimaryState> next = new HashMap<>();
        for (SinglePrimaryService service : services) {
            next.put(service.service(), follow(service, states.get(service.service()), now));
        }
        states = Map.copyOf(next);
        saved.clear();
    }

    private PrimaryState follow(SinglePrimaryService service, @Nullable PrimaryState before, Instant now) {
        return switch (service.source()) {
            case PrimaryDetectionMethod.Sentinels sentinels -> {
                TrackedService tracked = TrackedService.of(service, sentinels.settings());
                SavedPrimary old = saved(service.service(), SavedPrimary.bySentinels(tracked.master()));
                yield before instanceof SentinelPrimaryState known
                        ? known.following(tracked)
                        : SentinelPrimaryState.begin(tracked, old.lastDecision(), old.history(), now);
            }
            case PrimaryDetectionMethod.ByRole _ -> {
                TrackedService tracked = withoutSentinels(service);
                SavedPrimary old = saved(service.service(), SavedPrimary.BY_ROLE);
                yield before instanceof RolePrimaryState known
                        ? known.following(tracked)
                        : RolePrimaryState.begin(tracked, old.lastDecision(), old.history(), now);
            }
            case PrimaryDetectionMethod.FirstListed listed -> {
                TrackedService tracked = withoutSentinels(service);
                if (before instanceof FirstListedState known) {
                    yield known.following(tracked, listed.first());
                }
                SavedPrimary old = saved(service.service(), SavedPrimary.BY_DEFAULT);
                yield FirstListedState.begin(tracked, listed.first(), old, now);
            }
            case PrimaryDetectionMethod.Named named ->
                new StaticPrimaryState(
                        withoutSentinels(service),
                        named.backend(),
                        before instanceof StaticPrimaryState known
                                        && known.backend().equals(named.backend())
                                ? known.since()
                                : now);
        };
    }

    private static TrackedService withoutSentinels(SinglePrimaryService service) {
        return new TrackedService(service.service(), "", List.of(), service.listed(), Optional.empty());
    }

    private SavedPrimary saved(ServiceName service, String source) {
        return Optional.ofNullable(saved.get(service))
                .filter(old -> old.source().equals(source))
                .orElseGet(() -> new SavedPrimary(service, source, LastPrimaryDecision.NONE, List.of()));
    }

    /**
     * Passes an observation to its service's state.
     *
     * @return the state before and after the observation; empty if the service is not tracked
     */
    public Optional<Step> accept(SentinelObservationMessage message) {
        return change(message.service(), state -> state.next(message.observation()));
    }

    /** Records which backends of the service HAProxy has ready. */
    public void adopt(ServiceName service, Set<BackendId> ready) {
        change(service, state -> state.adopting(ready));
    }

    /** Forgets what was decided about the service, and decides again from what is known now. */
    void forget(ServiceName service, Instant now) {
        change(service, state -> state.forgetting().next(new SentinelObservation.Ticked(now)));
    }

    private synchronized Optional<Step> change(ServiceName service, UnaryOperator<PrimaryState> change) {
        PrimaryState before = states.get(service);
        if (before == null) {
            return Optional.empty();
        }
        PrimaryState after = change.apply(before);
        states = ImmutableMaps.with(states, service, after);
        return Optional.of(new Step(before, after));
    }

    /** Returns the present state of all states. */
    public Snapshot snapshot() {
        return new Snapshot(states);
    }

    /** One service's state before and after an observation. */
    public record Step(PrimaryState before, PrimaryState after) {
        /**
         * Returns true if the observation changed something to act on: the saved decision, the primary in use, or
         * whether the servers need fast polling.
         */
        public boolean matters() {
            return !before.lastDecision().equals(after.lastDecision())
                    || (before instanceof FirstListedState was
                            && after instanceof FirstListedState is
                            && !was.known().equals(is.known()))
                    || before.urgent() != after.urgent()
                    || before.needsCloseWatch() != after.needsCloseWatch()
                    || !before.primary().equals(after.primary());
        }
    }

    /** The states of all services with a primary, at one moment. */
    public record Snapshot(Map<ServiceName, PrimaryState> states) {
        public Snapshot {
            states = Map.copyOf(states);
        }

        public Set<ServiceName> services() {
            return states.keySet();
        }

        /** Returns the events for the primaries that changed since the earlier snapshot. */
        public List<Event> since(Snapshot before) {
            return states.entrySet().stream()
                    .flatMap(entry ->
                            PrimaryEvents.published(before.states().get(entry.getKey()), entry.getValue()).stream())
                    .toList();
        }

        public Map<ServiceName, Primary> primaries() {
            Map<ServiceName, Primary> all = new HashMap<>();
            states.forEach((service, state) -> all.put(service, state.primary()));
            return Map.copyOf(all);
        }

        /** Returns the services whose primary may change soon. */
        public Set<ServiceName> urgent() {
            return states.entrySet().stream()
                    .filter(entry -> entry.getValue().urgent())
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toUnmodifiableSet());
        }

        /** Returns the address of each offered primary, and whether it must be asked five times a second. */
        public Map<Endpoint, Boolean> offered() {
            Map<Endpoint, Boolean> all = new HashMap<>();
            states.values()
                    .forEach(state -> state.offeredAt()
                            .ifPresent(primary -> all.merge(primary, state.needsCloseWatch(), Boolean::logicalOr)));
            return all;
        }

        /**
         * Returns the full status of each service's primary.
         *
         * @param connector tells which Sentinels and servers are connected
         */
        public Map<ServiceName, PrimaryStatus> statuses(SentinelConnector connector) {
            Map<ServiceName, PrimaryStatus> all = new HashMap<>();
            states.forEach((service, state) -> all.put(service, PrimaryStatus.of(state, connector)));
            return Map.copyOf(all);
        }

        /** Returns what the next failover depends on, for each service with Sentinels. */
        List<FailoverReadiness> readiness(SentinelConnector connector) {
            return states.values().stream()
                    .flatMap(state -> state instanceof SentinelPrimaryState sentinelState
                            ? Stream.of(FailoverReadiness.of(sentinelState, connector))
                            : Stream.empty())
                    .toList();
        }

        /** Returns the decisions that must survive a restart. */
        public PrimaryStateFile toStateFile() {
            Map<ServiceName, SavedPrimary> all = new HashMap<>();
            states.forEach((service, state) -> {
                if (!(state instanceof StaticPrimaryState)) {
                    all.put(service, SavedPrimary.of(state));
                }
            });
            return new PrimaryStateFile(all);
        }
    }
}
