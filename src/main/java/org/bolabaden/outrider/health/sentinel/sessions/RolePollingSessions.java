package org.bolabaden.outrider.health.sentinel.sessions;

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
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.config.registry.PrimaryDetectionMethod;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.health.sentinel.decision.SentinelObservation;
import org.bolabaden.outrider.health.sentinel.decision.SentinelObservationMessage;
import org.bolabaden.outrider.health.sentinel.decision.SinglePrimaryService;
import org.bolabaden.outrider.health.sentinel.replies.PrimaryInfo;
import org.bolabaden.outrider.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostResolver;
import org.bolabaden.outrider.support.observe.ObservableValue;
import org.bolabaden.outrider.support.redis.ConnectionTarget;
import org.bolabaden.outrider.support.redis.ConnectionTarget.LoginUse;
import org.bolabaden.outrider.support.redis.RedisConnector;
import org.jspecify.annotations.Nullable;

/**
 * Holds the sessions to all Redis servers that the registry lists under a service with a primary, and connects to no
 * other server. Confined to its event loop; any thread may read the snapshots.
 */
final class RolePollingSessions {
    private final RedisConnector connector;
    private final HostResolver resolver;
    private final SentinelObservationBuffer out;
    private final InstantSource clock;
    private final Map<ConnectionTarget, Member> members = new HashMap<>();
    private final Set<Endpoint> unpromotable = ConcurrentHashMap.newKeySet();
    private final ObservableValue<List<RedisConnectionStatus>> reached = new ObservableValue<>(List.of());
    private final ObservableValue<Map<Endpoint, PrimaryInfo>> facts = new ObservableValue<>(Map.of());

    /** One Redis server, reached with one login and TLS setting. */
    private static final class Member {
        private final RolePollingSession session;
        private final Map<ServiceName, SinglePrimaryService> watches = new HashMap<>();
        private Instant since;
        private boolean up;
        private @Nullable String reason;

        private Member(RolePollingSession session, Instant now) {
            this.session = session;
            this.since = now;
        }
    }

    RolePollingSessions(
            RedisConnector connector, HostResolver resolver, SentinelObservationBuffer out, InstantSource clock) {
        this.connector = connector;
        this.resolver = resolver;
        this.out = out;
        this.clock = clock;
    }

    /**
     * Asks the backends of these services from now on.
     *
     * @param urgent the services whose backends are asked often
     * @param offered the addresses of the offered primaries, each with whether it is asked five times a second
     */
    void follow(Collection<SinglePrimaryService> watches, Set<ServiceName> urgent, Map<Endpoint, Boolean> offered) {
        Instant now = clock.instant();
        Map<ConnectionTarget, Map<ServiceName, SinglePrimaryService>> desired = wanted(watches);
        desired.forEach((target, services) -> {
            Member member = members.get(target);
            if (member == null) {
                member = new Member(new RolePollingSession(target, connector, clock, this), now);
                members.put(target, member);
                member.session.connect();
            }
            member.watches.clear();
            member.watches.putAll(services);
            member.session.setPace(
                    services.keySet().stream().anyMatch(urgent::contains),
                    offered.containsKey(target.address()),
                    offered.getOrDefault(target.address(), false));
        });
        for (Member member : List.copyOf(members.values())) {
            if (!desired.containsKey(member.session.place())) {
                members.remove(member.session.place());
                unpromotable.remove(member.session.place().address());
                member.session.close();
            }
        }
        Map<Endpoint, PrimaryInfo> kept = new HashMap<>(facts.get());
        kept.keySet().retainAll(offered.keySet());
        facts.set(Map.copyOf(kept));
        publishStatus();
    }

    private static Map<ConnectionTarget, Map<ServiceName, SinglePrimaryService>> wanted(
            Collection<SinglePrimaryService> watches) {
        Map<ConnectionTarget, Map<ServiceName, SinglePrimaryService>> desired = new HashMap<>();
        for (SinglePrimaryService service : watches) {
            for (Endpoint address : service.listed().keySet()) {
                place(service.source(), address)
                        .ifPresent(target -> desired.computeIfAbsent(target, fresh -> new HashMap<>())
                                .put(service.service(), service));
            }
        }
        return desired;
    }

    /**
     * Returns how to connect to a service's Redis server; empty if the registry names the primary, so none is asked.
     */
    static Optional<ConnectionTarget> place(PrimaryDetectionMethod source, Endpoint address) {
        return switch (source) {
            case PrimaryDetectionMethod.Sentinels sentinels ->
                Optional.of(new ConnectionTarget(
                        address,
                        sentinels.settings().redis(),
                        sentinels.settings().redisTls(),
                        LoginUse.WHERE_TAKEN));
            case PrimaryDetectionMethod.ByRole byRole ->
                Optional.of(new ConnectionTarget(address, byRole.login(), byRole.tls(), LoginUse.WHERE_TAKEN));
            case PrimaryDetectionMethod.Named named -> Optional.empty();
        };
    }

    void answered(RolePollingSession session, RedisRole role, Instant asked) {
        of(session).ifPresent(member -> {
            Instant now = clock.instant();
            member.watches.forEach((service, watch) -> {
                RedisRole said = role instanceof RedisRole.Replica replica
                        ? new RedisRole.Replica(
                                resolver.canonical(replica.of(), watch.listed().keySet()), replica.linked())
                        : role;
                // A response that finds the buffer full is dropped; the next one follows within a second.
                out.offer(new SentinelObservationMessage(
                        service,
                        new SentinelObservation.Answered(now, session.place().address(), said, asked)));
            });
            if (!member.up) {
                setStatus(member, true, null);
            }
        });
    }

    /** Records new info that an offered primary has reported about itself. */
    void learned(RolePollingSession session, UnaryOperator<PrimaryInfo> change) {
        Endpoint primary = session.place().address();
        Map<Endpoint, PrimaryInfo> next = new HashMap<>(facts.get());
        List<Endpoint> listed = of(session).stream()
                .flatMap(member -> member.watches.values().stream())
                .flatMap(service -> service.listed().keySet().stream())
                .toList();
        next.put(
                primary,
                change.apply(facts.get().getOrDefault(primary, PrimaryInfo.NONE))
                        .spelled(replica -> resolver.canonical(replica, listed)));
        facts.set(Map.copyOf(next));
    }

    /** Records whether the Sentinels may promote the replica. */
    void promotable(RolePollingSession session, boolean promotable) {
        if (promotable) {
            unpromotable.remove(session.place().address());
        } else {
            unpromotable.add(session.place().address());
        }
    }

    /** Returns the servers that last reported a {@code replica-priority} of 0. Any thread may call it. */
    Set<Endpoint> unpromotable() {
        return Set.copyOf(unpromotable);
    }

    /** Records that the Redis server cannot be asked. */
    void down(RolePollingSession session, String why) {
        of(session)
                .filter(member -> member.up || !why.equals(member.reason))
                .ifPresent(member -> setStatus(member, false, why));
    }

    private void setStatus(Member member, boolean up, @Nullable String reason) {
        if (member.up != up) {
            member.up = up;
            member.since = clock.instant();
        }
        member.reason = reason;
        publishStatus();
    }

    private Optional<Member> of(RolePollingSession session) {
        return Optional.ofNullable(members.get(session.place())).filter(member -> member.session == session);
    }

    private void publishStatus() {
        List<RedisConnectionStatus> all = new ArrayList<>();
        members.values()
                .forEach(member -> all.add(new RedisConnectionStatus(
                        member.session.place().address(),
                        new HashSet<>(member.watches.keySet()),
                        member.up,
                        member.since,
                        Optional.empty(),
                        Optional.ofNullable(member.reason))));
        reached.set(List.copyOf(all));
    }

    /** Returns the state of the connection to each Redis server. Any thread may call it. */
    List<RedisConnectionStatus> reached() {
        return reached.get();
    }

    /** What the offered primaries have said about themselves. Any thread. */
    Map<Endpoint, PrimaryInfo> facts() {
        return facts.get();
    }

    void close() {
        members.values().forEach(member -> member.session.close());
        members.clear();
    }
}
