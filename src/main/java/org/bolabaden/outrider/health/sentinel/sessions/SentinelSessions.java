package org.bolabaden.outrider.health.sentinel.sessions;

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
import org.bolabaden.outrider.config.registry.PrimaryDetectionMethod;
import org.bolabaden.outrider.config.registry.SentinelSettings;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.health.sentinel.decision.SentinelObservationMessage;
import org.bolabaden.outrider.health.sentinel.decision.SinglePrimaryService;
import org.bolabaden.outrider.health.sentinel.decision.TrackedService;
import org.bolabaden.outrider.health.sentinel.replies.SentinelEvent;
import org.bolabaden.outrider.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.health.sentinel.replies.SentinelMasterReply;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostResolver;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;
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
    private final SentinelObservationBuffer out;
    private final InstantSource clock;
    private final EventSink events;
    private final Map<ConnectionTarget, Member> members = new HashMap<>();
    private Map<ServiceName, TrackedService> followed = Map.of();
    private Map<ServiceName, SentinelSettings> settings = Map.of();
    private Set<ServiceName> urgent = Set.of();
    private boolean looksAgain;
    private final ObservableValue<List<RedisConnectionStatus>> reached = new ObservableValue<>(List.of());
    private final ObservableValue<Map<ServiceName, Map<Endpoint, SentinelFailoverReadiness>>> facts =
            new ObservableValue<>(Map.of());

    /** One Sentinel, reached with one login and TLS setting. */
    private static final class Member {
        private final SentinelSession session;
        private final Map<ServiceName, SentinelObservationSequencer> relays = new HashMap<>();
        private final Map<ServiceName, Map<SentinelId, Endpoint>> others = new HashMap<>();
        private final Map<ServiceName, SentinelFailoverReadiness> facts = new HashMap<>();
        private final Map<ServiceName, String> silent = new HashMap<>();
        private final Set<ServiceName> unresolved = new HashSet<>();
        private Instant wantedAt;
        private Instant since;
        private boolean up;
        private boolean reportedLost;
        private boolean reportedNotSubscribed;
        private String reason = "not reached yet";

        private Member(SentinelSession session, Instant now) {
            this.session = session;
            this.wantedAt = now;
            this.since = now;
        }

        private SentinelsToConnectTo.Witness witness() {
            return new SentinelsToConnectTo.Witness(session.place().address(), session.id(), others);
        }
    }

    SentinelSessions(
            RedisConnector connector,
            HostResolver resolver,
            SentinelObservationBuffer out,
            InstantSource clock,
            EventSink events) {
        this.connector = connector;
        this.resolver = resolver;
        this.out = out;
        this.clock = clock;
        this.events = events;
    }

    /**
     * Asks the Sentinels about these services from now on.
     *
     * @param soon the services whose primary may change soon
     */
    void follow(Collection<SinglePrimaryService> watches, Set<ServiceName> soon) {
        Map<ServiceName, TrackedService> next = new HashMap<>();
        Map<ServiceName, SentinelSettings> how = new HashMap<>();
        for (SinglePrimaryService service : watches) {
            if (service.source() instanceof PrimaryDetectionMethod.Sentinels sentinels) {
                next.put(service.service(), TrackedService.of(service, sentinels.settings()));
                how.put(service.service(), sentinels.settings());
            }
        }
        followed = next;
        settings = how;
        urgent = Set.copyOf(soon);
        arrange();
    }

    /** Opens and closes sessions to match the configured and discovered Sentinels. */
    private void arrange() {
        Instant now = clock.instant();
        Map<ConnectionTarget, Set<ServiceName>> desired = new SentinelsToConnectTo(
                        members.values().stream().map(Member::witness).toList())
                .of(settings);
        desired.forEach((target, services) -> {
            Member member = members.get(target);
            if (member == null) {
                member = new Member(new SentinelSession(target, connector, this), now);
                members.put(target, member);
                member.session.connect();
            }
            member.wantedAt = now;
        });
        for (Member member : List.copyOf(members.values())) {
            Set<ServiceName> services = desired.get(member.session.place());
            if (services != null) {
                assign(member, services);
            } else if (now.isAfter(member.wantedAt.plus(KEPT)) || !stillFollowed(member)) {
                members.remove(member.session.place());
                member.relays.values().forEach(relay -> relay.lost(now));
                member.session.close();
            } else {
                later();
            }
        }
        publishStatus();
    }

    /** Schedules another review of the Sentinel connections, which closes those that are still unneeded by then. */
    private void later() {
        if (!looksAgain) {
            looksAgain = true;
            connector.vertx().setTimer(KEPT.toMillis() + 1, fired -> {
                looksAgain = false;
                arrange();
            });
        }
    }

    private boolean stillFollowed(Member member) {
        return member.relays.keySet().stream().anyMatch(settings::containsKey);
    }

    private void assign(Member member, Set<ServiceName> services) {
        Instant now = clock.instant();
        member.relays.keySet().stream()
                .filter(service -> !services.contains(service))
                .toList()
                .forEach(service -> {
                    Optional.ofNullable(member.relays.remove(service)).ifPresent(relay -> relay.lost(now));
                    member.others.remove(service);
                    member.facts.remove(service);
                    member.silent.remove(service);
                    member.unresolved.remove(service);
                });
        services.forEach(service -> member.relays.computeIfAbsent(
                service,
                name -> new SentinelObservationSequencer(
                        member.session.place().address(),
                        observation -> out.offer(new SentinelObservationMessage(name, observation)))));
        member.session.about(
                services.stream()
                        .map(followed::get)
                        .flatMap(Stream::ofNullable)
                        .map(TrackedService::master)
                        .collect(Collectors.toSet()),
                services.stream().filter(urgent::contains).collect(Collectors.toSet()));
        member.relays.values().forEach(SentinelObservationSequencer::settled);
    }

    /** Records that the Sentinel is subscribed to, has given its id, and answers. */
    void up(SentinelSession session, SentinelId id) {
        of(session).ifPresent(member -> {
            Instant now = clock.instant();
            member.up = true;
            member.since = now;
            member.reason = "";
            if (member.reportedLost) {
                member.reportedLost = false;
                events.emit(Event.info("sentinel_found")
                        .backend(session.place().address())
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
        of(session).ifPresent(member -> {
            boolean room = true;
            for (ServiceName service : concerned(member, master)) {
                room &= viewed(member, service, reply, others);
            }
            if (!room) {
                session.ask();
            }
        });
    }

    private boolean viewed(
            Member member, ServiceName service, SentinelMasterReply reply, Map<SentinelId, Endpoint> others) {
        Optional<SentinelId> id = member.session.id();
        TrackedService tracked = followed.get(service);
        SentinelObservationSequencer relay = member.relays.get(service);
        if (id.isEmpty() || tracked == null || relay == null) {
            return true;
        }
        Map<SentinelId, Endpoint> known = new HashMap<>();
        others.forEach((other, address) -> known.put(other, resolver.canonical(address, tracked.sentinels())));
        member.silent.remove(service);
        member.unresolved.remove(service);
        if (!known.equals(member.others.put(service, known))) {
            // This Sentinel's list of other Sentinels has changed, so work out again which ones to connect to.
            connector.vertx().runOnContext(later -> arrange());
        }
        return relay.viewed(clock.instant(), id.get(), tracked.canonical(reply, resolver), known);
    }

    /** Records what the Sentinel says about its readiness to replace that master. */
    void learned(SentinelSession session, String master, SentinelFailoverReadiness readiness) {
        of(session).ifPresent(member -> {
            for (ServiceName service : concerned(member, master)) {
                Optional.ofNullable(followed.get(service))
                        .ifPresent(tracked -> member.facts.put(service, readiness.canonical(tracked, resolver)));
            }
            publishStatus();
        });
    }

    /** Warns once that the login may ask the Sentinel but not subscribe, so that its events are missed. */
    void deaf(SentinelSession session, String why) {
        of(session).filter(member -> !member.reportedNotSubscribed).ifPresent(member -> {
            member.reportedNotSubscribed = true;
            events.emit(Event.warn("sentinel_not_subscribed")
                    .backend(session.place().address())
                    .reason(why
                            + "; Outrider polls this Sentinel every second instead,"
                            + " so a failover is noticed later: give Outrider's user"
                            + " allchannels and +psubscribe"));
        });
    }

    /** Warns that the Sentinel cannot resolve its primary's name. Its previous view stays in force. */
    void nowhere(SentinelSession session, String master) {
        of(session)
                .ifPresent(member -> concerned(member, master).stream()
                        .filter(member.unresolved::add)
                        .forEach(service -> events.emit(Event.warn("sentinel_primary_unresolved")
                                .backend(session.place().address())
                                .service(service.value())
                                .reason("this Sentinel cannot resolve its primary's name: look at that machine's name"
                                        + " server, or set 'sentinel announce-hostnames yes'"))));
    }

    /** Records that the Sentinel monitors no master of that name. */
    void unknown(SentinelSession session, String master) {
        of(session).ifPresent(member -> {
            for (ServiceName service : concerned(member, master)) {
                member.facts.remove(service);
                if (member.silent.put(service, "it monitors no master called " + master) == null) {
                    publishStatus();
                }
                Optional.ofNullable(member.relays.get(service)).ifPresent(relay -> relay.lost(clock.instant()));
                member.others.remove(service);
            }
        });
    }

    void heard(SentinelSession session, SentinelEvent event) {
        Optional<SentinelId> id = session.id();
        if (id.isEmpty()) {
            return;
        }
        of(session)
                .ifPresent(member -> member.relays.forEach((service, relay) -> {
                    TrackedService tracked = followed.get(service);
                    if (tracked != null && !member.silent.containsKey(service) && tracked.concerns(event)) {
                        relay.heard(clock.instant(), id.get(), tracked.canonical(event, resolver));
                    }
                }));
    }

    /** Records that the connection to the Sentinel was lost, or could not be made. */
    void down(SentinelSession session, String why) {
        of(session).ifPresent(member -> {
            Instant now = clock.instant();
            if (member.up) {
                member.up = false;
                member.since = now;
            }
            boolean toTell = !member.reportedLost
                    && (!member.reason.equals("not reached yet") || now.isAfter(member.since.plus(START)));
            if (toTell) {
                member.reportedLost = true;
                events.emit(Event.warn("sentinel_lost")
                        .backend(session.place().address())
                        .change("up", "lost")
                        .reason(why));
            }
            if (member.reportedLost) {
                member.reason = why;
            }
            member.others.clear();
            member.facts.clear();
            member.relays.values().forEach(relay -> relay.lost(now));
            publishStatus();
        });
    }

    private Optional<Member> of(SentinelSession session) {
        return Optional.ofNullable(members.get(session.place())).filter(member -> member.session == session);
    }

    private List<ServiceName> concerned(Member member, String master) {
        List<ServiceName> services = new ArrayList<>(1);
        for (ServiceName service : member.relays.keySet()) {
            TrackedService tracked = followed.get(service);
            if (tracked != null && tracked.master().equals(master)) {
                services.add(service);
            }
        }
        return services;
    }

    private void publishStatus() {
        List<RedisConnectionStatus> all = new ArrayList<>();
        Map<ServiceName, Map<Endpoint, SentinelFailoverReadiness>> said = new HashMap<>();
        members.values().forEach(member -> {
            member.facts.forEach((service, one) -> said.computeIfAbsent(service, _ -> new HashMap<>())
                    .put(member.session.place().address(), one));
            Optional<String> wrong =
                    member.up ? member.silent.values().stream().findFirst() : Optional.of(member.reason);
            all.add(new RedisConnectionStatus(
                    member.session.place().address(),
                    member.relays.keySet(),
                    member.up,
                    member.since,
                    member.session.id(),
                    wrong));
        });
        reached.set(List.copyOf(all));
        facts.set(said);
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
        for (Member member : members.values()) {
            if (member.up && member.relays.containsKey(service)) {
                done = done.recover(refused -> member.session.failover(tracked.master()));
            }
        }
        return done;
    }

    /** Returns the state of the connection to each Sentinel. Any thread may call it. */
    List<RedisConnectionStatus> reached() {
        return reached.get();
    }

    /** Returns what each connected Sentinel has said about the service's master. Any thread may call it. */
    Map<Endpoint, SentinelFailoverReadiness> facts(ServiceName service) {
        return facts.get().getOrDefault(service, Map.of());
    }

    void close() {
        members.values().forEach(member -> member.session.close());
        members.clear();
    }
}
