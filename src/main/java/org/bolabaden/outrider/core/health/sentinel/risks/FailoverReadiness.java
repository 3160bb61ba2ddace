package org.bolabaden.outrider.core.health.sentinel.risks;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.decision.SentinelPrimaryState;
import org.bolabaden.outrider.core.health.sentinel.decision.TrackedService;
import org.bolabaden.outrider.core.health.sentinel.replies.AttachedReplicas;
import org.bolabaden.outrider.core.health.sentinel.replies.PrimaryInfo;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.core.health.sentinel.sessions.RedisConnectionStatus;
import org.bolabaden.outrider.core.health.sentinel.sessions.SentinelConnector;
import org.bolabaden.outrider.core.health.sentinel.sessions.SentinelFailoverReadiness;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.redis.AccessDenial;

/**
 * What is known about the servers and Sentinels on which the next failover of one service depends. Immutable and pure.
 *
 * @param primary the offered primary, or before the first offer the one that all Sentinels name; empty if it does not
 *     answer as a primary
 * @param sentinels the configured and the discovered Sentinels, sorted by address
 * @param bySentinel what each connected Sentinel has said about the master
 * @param servers the listed Redis servers, sorted by address
 * @param roles the last role of each server that answers
 * @param unpromotable the replicas whose {@code replica-priority} is 0
 * @param primaryInfo what the primary has said of itself
 */
public record FailoverReadiness(
        TrackedService tracked,
        Optional<Endpoint> primary,
        List<RedisConnectionStatus> sentinels,
        Map<Endpoint, SentinelFailoverReadiness> bySentinel,
        List<RedisConnectionStatus> servers,
        Map<Endpoint, RedisRole> roles,
        Set<Endpoint> unpromotable,
        PrimaryInfo primaryInfo) {

    public static FailoverReadiness of(SentinelPrimaryState state, SentinelConnector connector) {
        ServiceName service = state.tracked().service();
        List<RedisConnectionStatus> servers = concerning(service, connector.servers());
        Map<Endpoint, RedisRole> roles = new HashMap<>();
        servers.stream()
                .filter(RedisConnectionStatus::up)
                .map(RedisConnectionStatus::address)
                .forEach(server -> state.reports().roles().last(server).ifPresent(role -> roles.put(server, role)));
        Optional<Endpoint> primary = state.offeredAt()
                .or(() -> namedBeforeAnyOffer(state))
                .filter(server -> roles.get(server) instanceof RedisRole.Master);
        return new FailoverReadiness(
                state.tracked(),
                primary,
                concerning(service, connector.sentinels()),
                connector.sentinelReadiness(service),
                servers,
                roles,
                connector.unpromotable(),
                primary.map(connector.infos()::get).orElse(PrimaryInfo.NONE));
    }

    /** What keeps the Sentinels from a failover can keep a new node from its first offer too. */
    private static Optional<Endpoint> namedBeforeAnyOffer(SentinelPrimaryState state) {
        List<Endpoint> named = state.heard().values().stream()
                .map(sentinel -> sentinel.reply().address())
                .distinct()
                .toList();
        return state.lastDecision().isNew() && named.size() == 1 ? Optional.of(named.getFirst()) : Optional.empty();
    }

    private static List<RedisConnectionStatus> concerning(ServiceName service, List<RedisConnectionStatus> all) {
        return all.stream()
                .filter(connection -> connection.services().contains(service))
                .sorted(Comparator.comparing(RedisConnectionStatus::address))
                .toList();
    }

    /** Returns the replicas as the primary sees them; empty if the login may not ask for that. */
    Optional<AttachedReplicas> attached() {
        return primaryInfo.replicas();
    }

    Optional<RedisConnectionStatus> primaryStatus() {
        return servers.stream()
                .filter(server -> primary.equals(Optional.of(server.address())))
                .findFirst();
    }

    /** Returns true if the server refuses the password that the primary accepts. */
    boolean hasOtherPasswordThanPrimary(RedisConnectionStatus server) {
        return server.isDenied(AccessDenial.WRONG_PASSWORD)
                && primaryStatus()
                        .filter(status -> !status.isDenied(AccessDenial.WRONG_PASSWORD))
                        .isPresent();
    }

    /** Returns the risks: Outrider's own access, then the Sentinels, then the Redis servers. */
    List<FailoverRisk> risks() {
        return Stream.concat(
                        Stream.concat(new AccessRisks(this).all(), new SentinelRisks(this).all()),
                        primary.stream()
                                .flatMap(at -> Stream.concat(
                                        new ReplicaRisks(this, at).all(), WriteRefusalDiagnosis.of(this, at).stream())))
                .toList();
    }

    /** Returns the replicas that are connected to the primary. */
    List<Endpoint> linkedReplicas() {
        return servers.stream()
                .map(RedisConnectionStatus::address)
                .filter(server -> roles.get(server) instanceof RedisRole.Replica replica
                        && replica.linked()
                        && primary.equals(Optional.of(replica.of())))
                .toList();
    }

    /** Returns the Sentinels of whose readiness the test holds, sorted by address. */
    List<Endpoint> sentinelsThat(Predicate<SentinelFailoverReadiness> test) {
        return bySentinel.entrySet().stream()
                .filter(entry -> test.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    public Stream<Fault> faults() {
        return risks().stream().map(risk -> risk.fault(tracked.service()));
    }
}
