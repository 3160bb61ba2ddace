package org.bolabaden.outrider.core.health.sentinel.sessions;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.core.config.PrimaryDetectionMethod;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.decision.SentinelObservation;
import org.bolabaden.outrider.core.health.sentinel.decision.SentinelObservationMessage;
import org.bolabaden.outrider.core.health.sentinel.decision.SinglePrimaryService;
import org.bolabaden.outrider.core.health.sentinel.replies.PrimaryInfo;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostResolver;
import org.bolabaden.outrider.support.observe.ObservableValue;
import org.bolabaden.outrider.support.redis.ConnectionTarget;
import org.bolabaden.outrider.support.redis.ConnectionTarget.LoginUse;
import org.bolabaden.outrider.support.redis.RedisConnection;
import org.bolabaden.outrider.support.redis.RedisConnector;
import org.bolabaden.outrider.support.redis.RedisErrorReplyException;
import org.bolabaden.outrider.support.redis.RedisProtocolException;
import org.jspecify.annotations.Nullable;

/**
 * Holds the sessions to all Redis servers that the registry lists under a service with a primary, and connects to no
 * other server. Confined to its event loop; any thread may read the snapshots.
 */
final class RolePollingSessions {
    // A server that hangs up or stays silent this often is taken for another program.
    private static final int MAX_UNANSWERED = 3;

    private final RedisConnector connector;
    private final HostResolver resolver;
    private final SentinelObservationBuffer buffer;
    private final InstantSource clock;
    private final BooleanSupplier dryRun;
    private final Map<ConnectionTarget, Server> servers = new HashMap<>();
    private final Set<Endpoint> unpromotable = ConcurrentHashMap.newKeySet();
    private final ObservableValue<List<RedisConnectionStatus>> statuses = new ObservableValue<>(List.of());
    private final ObservableValue<Map<Endpoint, PrimaryInfo>> infos = new ObservableValue<>(Map.of());

    /** One Redis server, reached with one login and TLS setting. */
    private static final class Server {
        private final RolePollingSession session;
        private final Map<ServiceName, SinglePrimaryService> services = new HashMap<>();
        private final RedisAccessProbe access = new RedisAccessProbe();
        private Optional<String> denied = Optional.empty();
        private Instant since;
        private boolean up;
        private @Nullable String reason;
        private boolean isRedis;
        private int unanswered;

        private Server(RolePollingSession session, Instant now) {
            this.session = session;
            this.since = now;
        }

        /** Returns true if neither the files nor a response have shown that the server is a Redis. */
        private boolean isInDoubt() {
            return !isRedis
                    && services.values().stream()
                            .allMatch(service -> service.source() instanceof PrimaryDetectionMethod.FirstListed listed
                                    && !listed.isRedis());
        }

        private boolean isGivenUp() {
            return unanswered >= MAX_UNANSWERED;
        }

        private void resume() {
            if (isGivenUp() && !isInDoubt()) {
                unanswered = 0;
                session.connect();
            }
        }
    }

    RolePollingSessions(
            RedisConnector connector,
            HostResolver resolver,
            SentinelObservationBuffer buffer,
            InstantSource clock,
            BooleanSupplier dryRun) {
        this.dryRun = dryRun;
        this.connector = connector;
        this.resolver = resolver;
        this.buffer = buffer;
        this.clock = clock;
    }

    /**
     * Asks the backends of these services from now on.
     *
     * @param urgent the services whose backends are asked often
     * @param offered the addresses of the offered primaries, each with whether it is asked five times a second
     */
    void follow(Collection<SinglePrimaryService> tracked, Set<ServiceName> urgent, Map<Endpoint, Boolean> offered) {
        Instant now = clock.instant();
        Map<ConnectionTarget, Map<ServiceName, SinglePrimaryService>> desired = desired(tracked);
        desired.forEach((target, services) -> {
            Server server = servers.get(target);
            if (server == null) {
                server = new Server(new RolePollingSession(target, connector, clock, this), now);
                servers.put(target, server);
                server.session.connect();
            }
            server.services.clear();
            server.services.putAll(services);
            server.resume();
            server.session.setPace(
                    services.keySet().stream().anyMatch(urgent::contains),
                    offered.containsKey(target.address()),
                    offered.getOrDefault(target.address(), false));
        });
        for (Server server : List.copyOf(servers.values())) {
            if (!desired.containsKey(server.session.target())) {
                servers.remove(server.session.target());
                unpromotable.remove(server.session.target().address());
                server.session.close();
            }
        }
        Map<Endpoint, PrimaryInfo> kept = new HashMap<>(infos.get());
        kept.keySet().retainAll(offered.keySet());
        infos.set(Map.copyOf(kept));
        publishStatus();
    }

    private static Map<ConnectionTarget, Map<ServiceName, SinglePrimaryService>> desired(
            Collection<SinglePrimaryService> services) {
        Map<ConnectionTarget, Map<ServiceName, SinglePrimaryService>> desired = new HashMap<>();
        for (SinglePrimaryService service : services) {
            for (Endpoint address : service.listed().keySet()) {
                target(service.source(), address)
                        .ifPresent(target -> desired.computeIfAbsent(target, fresh -> new HashMap<>())
                                .put(service.service(), service));
            }
        }
        return desired;
    }

    /**
     * Returns how to connect to a service's Redis server; empty if the registry names the primary, so none is asked.
     */
    static Optional<ConnectionTarget> target(PrimaryDetectionMethod source, Endpoint address) {
        return switch (source) {
            case PrimaryDetectionMethod.Sentinels sentinels ->
                Optional.of(new ConnectionTarget(
                        address,
                        sentinels.settings().redis(),
                        sentinels.settings().redisTls(),
                        LoginUse.WHERE_TAKEN));
            case PrimaryDetectionMethod.ByRole byRole ->
                Optional.of(new ConnectionTarget(address, byRole.login(), byRole.tls(), LoginUse.WHERE_TAKEN));
            case PrimaryDetectionMethod.FirstListed listed ->
                listed.asking().flatMap(byRole -> target(byRole, address));
            case PrimaryDetectionMethod.Named named -> Optional.empty();
        };
    }

    void answered(RolePollingSession session, RedisRole role, Instant asked) {
        of(session).ifPresent(server -> {
            Instant now = clock.instant();
            server.services.forEach((service, tracked) -> {
                RedisRole canonical = role instanceof RedisRole.Replica replica
                        ? new RedisRole.Replica(
                                resolver.canonical(
                                        replica.of(), tracked.listed().keySet()),
                                replica.linked())
                        : role;
                // A response that finds the buffer full is dropped; the next one follows within a second.
                buffer.offer(new SentinelObservationMessage(
                        service,
                        new SentinelObservation.Answered(now, session.target().address(), canonical, asked)));
            });
            if (!server.up) {
                confirmRedis(server);
                server.access.reset();
                setStatus(server, true, null);
            }
            probeAccess(server);
        });
    }

    private void probeAccess(Server server) {
        if (server.access.isDue()
                && !dryRun.getAsBoolean()
                && server.services.values().stream()
                        .anyMatch(service -> service.source() instanceof PrimaryDetectionMethod.Sentinels)) {
            server.access.run(connector, server.session.target(), denied -> {
                if (!denied.equals(server.denied)) {
                    server.denied = denied;
                    // The remedy depends on whether the other servers have changed too.
                    servers.values().stream().filter(other -> other != server).forEach(other -> other.access.reset());
                    publishStatus();
                }
            });
        }
    }

    /** One Redis server shows that the other backends of its services are Redis servers too. */
    private void confirmRedis(Server confirmed) {
        for (Server server : List.copyOf(servers.values())) {
            if (!Collections.disjoint(server.services.keySet(), confirmed.services.keySet())) {
                server.isRedis = true;
                server.resume();
            }
        }
    }

    /** Records that a server has taken the connection and told no role. Returns true if it is to be left alone. */
    boolean givesUp(RolePollingSession session, Throwable why) {
        Optional<Server> doubted = of(session).filter(Server::isInDoubt);
        doubted.ifPresent(server -> {
            switch (why) {
                case RedisErrorReplyException _ -> confirmRedis(server);
                case RedisProtocolException _ -> server.unanswered = MAX_UNANSWERED;
                default -> server.unanswered++;
            }
            publishStatus();
        });
        return doubted.filter(Server::isGivenUp).isPresent();
    }

    /** Records new info that an offered primary has reported about itself. */
    void learned(RolePollingSession session, UnaryOperator<PrimaryInfo> change) {
        Endpoint primary = session.target().address();
        Map<Endpoint, PrimaryInfo> next = new HashMap<>(infos.get());
        List<Endpoint> listed = of(session).stream()
                .flatMap(server -> server.services.values().stream())
                .flatMap(service -> service.listed().keySet().stream())
                .toList();
        next.put(
                primary,
                change.apply(infos.get().getOrDefault(primary, PrimaryInfo.NONE))
                        .spelled(replica -> resolver.canonical(replica, listed)));
        infos.set(Map.copyOf(next));
    }

    /** Records whether the Sentinels may promote the replica. */
    void promotable(RolePollingSession session, boolean promotable) {
        if (promotable) {
            unpromotable.remove(session.target().address());
        } else {
            unpromotable.add(session.target().address());
        }
    }

    /** Returns the servers that last reported a {@code replica-priority} of 0. Any thread may call it. */
    Set<Endpoint> unpromotable() {
        return Set.copyOf(unpromotable);
    }

    /** Records that the Redis server cannot be asked. */
    void down(RolePollingSession session, String why) {
        of(session)
                .filter(server -> server.up || !why.equals(server.reason))
                .ifPresent(server -> setStatus(server, false, why));
    }

    private void setStatus(Server server, boolean up, @Nullable String reason) {
        if (server.up != up) {
            server.up = up;
            server.since = clock.instant();
        }
        server.reason = reason;
        publishStatus();
    }

    private Optional<Server> of(RolePollingSession session) {
        return Optional.ofNullable(servers.get(session.target())).filter(server -> server.session == session);
    }

    private void publishStatus() {
        List<RedisConnectionStatus> all = new ArrayList<>();
        servers.values().stream()
                .filter(server -> !server.isGivenUp())
                .forEach(server -> all.add(new RedisConnectionStatus(
                        server.session.target().address(),
                        new HashSet<>(server.services.keySet()),
                        server.up,
                        server.since,
                        Optional.empty(),
                        Optional.ofNullable(server.reason),
                        server.denied)));
        statuses.set(List.copyOf(all));
    }

    Optional<RedisConnection> connection(ConnectionTarget target) {
        return Optional.ofNullable(servers.get(target)).flatMap(server -> server.session.connection());
    }

    /** Returns the state of the connection to each Redis server. Any thread may call it. */
    List<RedisConnectionStatus> statuses() {
        return statuses.get();
    }

    /** What the offered primaries have said about themselves. Any thread. */
    Map<Endpoint, PrimaryInfo> infos() {
        return infos.get();
    }

    void close() {
        servers.values().forEach(server -> server.session.close());
        servers.clear();
    }

    void onChange(Runnable listener) {
        statuses.onChange(listener);
        infos.onChange(listener);
    }
}
