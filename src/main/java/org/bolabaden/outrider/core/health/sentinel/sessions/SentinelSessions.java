package org.bolabaden.outrider.core.health.sentinel.sessions;

import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.PrimaryDetectionMethod;
import org.bolabaden.outrider.core.config.SentinelSettings;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.decision.SentinelObservationMessage;
import org.bolabaden.outrider.core.health.sentinel.decision.SinglePrimaryService;
import org.bolabaden.outrider.core.health.sentinel.decision.TrackedService;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelEvent;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostResolver;
import org.bolabaden.outrider.support.observe.ObservableValue;
import org.bolabaden.outrider.support.redis.ConnectionTarget;
import org.bolabaden.outrider.support.redis.RedisConnector;

/**
 * Holds the sessions to all Sentinels: those in the registry, and those that they know. One session serves all services
 * that use the same login and TLS setting. Confined to its event loop; any thread may read the snapshot.
 */
final class SentinelSessions {
    // A discovered Sentinel's session is kept this long, so that it survives a short silence of those that report it.
    private static final Duration KEPT = Duration.ofSeconds(30);
    // A Sentinel that was never reached is not reported as lost for this long, since connecting takes a moment.
    private static final Duration START = Duration.ofSeconds(3);

    private final RedisConnector connector;
    private final HostResolver resolver;
    private final SentinelObservationBuffer buffer;
    private final InstantSource clock;
    private final EventSink events;
    private final Map<ConnectionTarget, SentinelEntry> entries = new HashMap<>();
    private final Map<Endpoint, Endpoint> spellings = new HashMap<>();
    private Map<ServiceName, TrackedService> followed = Map.of();
    private Map<ServiceName, SentinelSettings> settings = Map.of();
    private Set<ServiceName> urgent = Set.of();
    private boolean reviewScheduled;
    private final ObservableValue<List<RedisConnectionStatus>> statuses = new ObservableValue<>(List.of());
    private final ObservableValue<Map<ServiceName, Map<Endpoint, SentinelFailoverReadiness>>> readiness =
            new ObservableValue<>(Map.of());

    /** One Sentinel, reached with one login and TLS setting. */
    private static final class SentinelEntry {
        private final SentinelSession session;
        private final Map<ServiceName, SentinelObservationSequencer> sequencers = new HashMap<>();
        private final Map<ServiceName, Map<SentinelId, Endpoint>> others = new HashMap<>();
        private final Map<ServiceName, SentinelFailoverReadiness> readiness = new HashMap<>();
        private final Map<ServiceName, String> silent = new HashMap<>();
        private final Set<ServiceName> unresolved = new HashSet<>();
        private Instant desiredAt;
        private Instant since;
        private boolean up;
        private boolean reportedLost;
        private boolean reportedNotSubscribed;
        private String reason = "not reached yet";

        private SentinelEntry(SentinelSession session, Instant now) {
            this.session = session;
            this.desiredAt = now;
            this.since = now;
        }

        private SentinelsToConnectTo.Witness witness() {
            return new SentinelsToConnectTo.Witness(session.target().address(), session.id(), others);
        }
    }

    SentinelSessions(
            RedisConnector connector,
            HostResolver resolver,
            SentinelObservationBuffer buffer,
            InstantSource clock,
            EventSink events) {
        this.connector = connector;
        this.resolver = resolver;
        this.buffer = buffer;
        this.clock = clock;
        this.events = events;
    }

    /**
     * Asks the Sentinels about these services from now on.
     *
     * @param soon the services whose primary may change soon
     */
    void follow(Collection<SinglePrimaryService> services, Set<ServiceName> soon) {
        Map<ServiceName, TrackedService> next = new HashMap<>();
        Map<ServiceName, SentinelSettings> nextSettings = new HashMap<>();
        for (SinglePrimaryService service : services) {
            if (service.source() instanceof PrimaryDetectionMethod.Sentinels sentinels) {
                next.put(service.service(), TrackedService.of(service, sentinels.settings()));
                nextSettings.put(service.service(), sentinels.settings());
            }
        }
        followed = next;
        settings = nextSettings;
        urgent = Set.copyOf(soon);
        arrange();
    }

    /** Opens and closes sessions to match the configured and discovered Sentinels. */
    private void arrange() {
        Instant now = clock.instant();
        Map<ConnectionTarget, Set<ServiceName>> desired = new SentinelsToConnectTo(
                        entries.values().stream().map(SentinelEntry::witness).toList())
                .of(settings);
        desired.forEach((target, services) -> {
            SentinelEntry entry = entries.get(target);
            if (entry == null) {
                entry = new SentinelEntry(new SentinelSession(target, connector, this), now);
                entries.put(target, entry);
                entry.session.connect();
            }
            entry.desiredAt = now;
        });
        for (SentinelEntry entry : List.copyOf(entries.values())) {
            Set<ServiceName> services = desired.get(entry.session.target());
            if (services != null) {
                assign(entry, services);
            } else if (now.isAfter(entry.desiredAt.plus(KEPT)) || !stillFollowed(entry)) {
                entries.remove(entry.session.target());
                entry.sequencers.values().forEach(sequencer -> sequencer.lost(now));
                entry.session.close();
            } else {
                later();
            }
        }
        publishStatus();
    }

    /** Schedules another review of the Sentinel connections, which closes those that are still unneeded by then. */
    private void later() {
        if (!reviewScheduled) {
            reviewScheduled = true;
            connector.vertx().setTimer(KEPT.toMillis() + 1, fired -> {
                reviewScheduled = false;
                arrange();
            });
        }
    }

    private boolean stillFollowed(SentinelEntry entry) {
        return entry.sequencers.keySet().stream().anyMatch(settings::containsKey);
    }

    private void assign(SentinelEntry entry, Set<ServiceName> services) {
        Instant now = clock.instant();
        entry.sequencers.keySet().stream()
                .filter(service -> !services.contains(service))
                .toList()
                .forEach(service -> {
                    Optional.ofNullable(entry.sequencers.remove(service)).ifPresent(sequencer -> sequencer.lost(now));
                    entry.others.remove(service);
                    entry.readiness.remove(service);
                    entry.silent.remove(service);
                    entry.unresolved.remove(service);
                });
        services.forEach(service -> entry.sequencers.computeIfAbsent(
                service,
                name -> new SentinelObservationSequencer(
                        entry.session.target().address(),
                        observation -> buffer.offer(new SentinelObservationMessage(name, observation)))));
        entry.session.about(
                services.stream()
                        .map(followed::get)
                        .flatMap(Stream::ofNullable)
                        .map(TrackedService::master)
                        .collect(Collectors.toSet()),
                services.stream().filter(urgent::contains).collect(Collectors.toSet()));
        entry.sequencers.values().forEach(SentinelObservationSequencer::settled);
    }

    /** Records that the Sentinel is subscribed to, has given its id, and answers. */
    void up(SentinelSession session, SentinelId id) {
        of(session).ifPresent(entry -> {
            Instant now = clock.instant();
            entry.up = true;
            entry.since = now;
            entry.reason = "";
            if (entry.reportedLost) {
                entry.reportedLost = false;
                events.emit(Event.info("sentinel_found")
                        .backend(session.target().address())
                        .change("lost", "up")
                        .reason("it answers again"));
            }
            publishStatus();
        });
    }

    /**
     * Passes on a Sentinel's view of a master and the other Sentinels that it knows, with its spelling of addresses.
     */
    void viewed(SentinelSession session, String master, SentinelMasterReply reply, Map<SentinelId, Endpoint> others) {
        of(session).ifPresent(entry -> {
            boolean room = true;
            for (ServiceName service : concerned(entry, master)) {
                room &= viewed(entry, service, reply, others);
            }
            if (!room) {
                session.ask();
            }
        });
    }

    private boolean viewed(
            SentinelEntry entry, ServiceName service, SentinelMasterReply reply, Map<SentinelId, Endpoint> others) {
        Optional<SentinelId> id = entry.session.id();
        TrackedService tracked = followed.get(service);
        SentinelObservationSequencer sequencer = entry.sequencers.get(service);
        if (id.isEmpty() || tracked == null || sequencer == null) {
            return true;
        }
        Map<SentinelId, Endpoint> known = new HashMap<>();
        others.forEach((other, address) -> known.put(other, resolver.canonical(address, tracked.sentinels())));
        entry.silent.remove(service);
        entry.unresolved.remove(service);
        if (!known.equals(entry.others.put(service, known))) {
            // This Sentinel's list of other Sentinels has changed, so work out again which ones to connect to.
            connector.vertx().runOnContext(later -> arrange());
        }
        noteSpelling(reply.address(), tracked);
        return sequencer.viewed(clock.instant(), id.get(), tracked.canonical(reply, resolver), known);
    }

    /** Records what the Sentinel says about its readiness to replace that master. */
    void learned(SentinelSession session, String master, SentinelFailoverReadiness readiness) {
        of(session).ifPresent(entry -> {
            for (ServiceName service : concerned(entry, master)) {
                Optional.ofNullable(followed.get(service))
                        .ifPresent(tracked -> entry.readiness.put(service, readiness.canonical(tracked, resolver)));
            }
            publishStatus();
        });
    }

    /** Warns once that the login may ask the Sentinel but not subscribe, so that its events are missed. */
    void notSubscribed(SentinelSession session, String why) {
        of(session).filter(entry -> !entry.reportedNotSubscribed).ifPresent(entry -> {
            entry.reportedNotSubscribed = true;
            events.emit(Event.warn("sentinel_not_subscribed")
                    .backend(session.target().address())
                    .reason(why
                            + "; Outrider polls this Sentinel every second instead,"
                            + " so a failover is noticed later: give Outrider's user"
                            + " allchannels and +psubscribe"));
        });
    }

    /** Warns that the Sentinel cannot resolve its primary's name. Its previous view stays in force. */
    void unresolved(SentinelSession session, String master) {
        of(session)
                .ifPresent(entry -> concerned(entry, master).stream()
                        .filter(entry.unresolved::add)
                        .forEach(service -> events.emit(Event.warn("sentinel_primary_unresolved")
                                .backend(session.target().address())
                                .service(service.value())
                                .reason("this Sentinel cannot resolve its primary's name: look at that machine's name"
                                        + " server, or set 'sentinel announce-hostnames yes'"))));
    }

    /** Records that the Sentinel monitors no master of that name. */
    void unknown(SentinelSession session, String master) {
        of(session).ifPresent(entry -> {
            for (ServiceName service : concerned(entry, master)) {
                entry.readiness.remove(service);
                if (entry.silent.put(service, "it monitors no master called " + master) == null) {
                    publishStatus();
                }
                Optional.ofNullable(entry.sequencers.get(service))
                        .ifPresent(sequencer -> sequencer.lost(clock.instant()));
                entry.others.remove(service);
            }
        });
    }

    void heard(SentinelSession session, SentinelEvent event) {
        Optional<SentinelId> id = session.id();
        if (id.isEmpty()) {
            return;
        }
        of(session)
                .ifPresent(entry -> entry.sequencers.forEach((service, sequencer) -> {
                    TrackedService tracked = followed.get(service);
                    if (tracked != null && !entry.silent.containsKey(service) && tracked.concerns(event)) {
                        if (event instanceof SentinelEvent.SelectedReplica chosen) {
                            noteSpelling(chosen.replica(), tracked);
                        }
                        sequencer.heard(clock.instant(), id.get(), tracked.canonical(event, resolver));
                    }
                }));
    }

    /** Records that the connection to the Sentinel was lost, or could not be made. */
    void down(SentinelSession session, String why) {
        of(session).ifPresent(entry -> {
            Instant now = clock.instant();
            if (entry.up) {
                entry.up = false;
                entry.since = now;
            }
            boolean shouldReport = !entry.reportedLost
                    && (!entry.reason.equals("not reached yet") || now.isAfter(entry.since.plus(START)));
            if (shouldReport) {
                entry.reportedLost = true;
                events.emit(Event.warn("sentinel_lost")
                        .backend(session.target().address())
                        .change("up", "lost")
                        .reason(why));
            }
            if (entry.reportedLost) {
                entry.reason = why;
            }
            entry.others.clear();
            entry.readiness.clear();
            entry.sequencers.values().forEach(sequencer -> sequencer.lost(now));
            publishStatus();
        });
    }

    private Optional<SentinelEntry> of(SentinelSession session) {
        return Optional.ofNullable(entries.get(session.target())).filter(entry -> entry.session == session);
    }

    private List<ServiceName> concerned(SentinelEntry entry, String master) {
        List<ServiceName> services = new ArrayList<>(1);
        for (ServiceName service : entry.sequencers.keySet()) {
            TrackedService tracked = followed.get(service);
            if (tracked != null && tracked.master().equals(master)) {
                services.add(service);
            }
        }
        return services;
    }

    void publishStatus() {
        List<RedisConnectionStatus> all = new ArrayList<>();
        Map<ServiceName, Map<Endpoint, SentinelFailoverReadiness>> byService = new HashMap<>();
        entries.values().forEach(entry -> {
            entry.readiness.forEach((service, reported) -> byService
                    .computeIfAbsent(service, _ -> new HashMap<>())
                    .put(entry.session.target().address(), reported));
            Optional<String> wrong = entry.up ? entry.silent.values().stream().findFirst() : Optional.of(entry.reason);
            all.add(new RedisConnectionStatus(
                    entry.session.target().address(),
                    entry.sequencers.keySet(),
                    entry.up,
                    entry.since,
                    entry.session.id(),
                    wrong,
                    entry.session.denied()));
        });
        statuses.set(List.copyOf(all));
        readiness.set(byService);
    }

    /**
     * Asks the Sentinels in turn to fail over the service's master until one does; else fails with the last refusal.
     */
    Future<Void> failover(ServiceName service) {
        TrackedService tracked = followed.get(service);
        if (tracked == null) {
            return Future.failedFuture("no sentinels are configured for " + service);
        }
        Future<Void> done = Future.failedFuture("no sentinel of " + service + " is connected");
        for (SentinelEntry entry : entries.values()) {
            if (entry.up && entry.sequencers.containsKey(service)) {
                done = done.recover(refused -> entry.session.failOver(tracked.master()));
            }
        }
        return done;
    }

    Endpoint announced(Endpoint server) {
        return spellings.getOrDefault(server, server);
    }

    private void noteSpelling(Endpoint announced, TrackedService tracked) {
        Endpoint listed = resolver.canonical(announced, tracked.listed().keySet());
        if (tracked.listed().containsKey(listed)) {
            spellings.put(listed, announced);
        }
    }

    /** Returns the state of the connection to each Sentinel. Any thread may call it. */
    List<RedisConnectionStatus> statuses() {
        return statuses.get();
    }

    /** Returns what each connected Sentinel has said about the service's master. Any thread may call it. */
    Map<Endpoint, SentinelFailoverReadiness> readiness(ServiceName service) {
        return readiness.get().getOrDefault(service, Map.of());
    }

    void close() {
        entries.values().forEach(entry -> entry.session.close());
        entries.clear();
    }

    void onChange(Runnable listener) {
        statuses.onChange(listener);
        readiness.onChange(listener);
    }
}
