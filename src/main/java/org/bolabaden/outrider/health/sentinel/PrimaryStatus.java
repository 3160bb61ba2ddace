package org.bolabaden.outrider.health.sentinel;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.health.sentinel.decision.Failover;
import org.bolabaden.outrider.health.sentinel.decision.LastRoleReplies;
import org.bolabaden.outrider.health.sentinel.decision.Primary;
import org.bolabaden.outrider.health.sentinel.decision.PrimaryState;
import org.bolabaden.outrider.health.sentinel.decision.RolePrimaryState;
import org.bolabaden.outrider.health.sentinel.decision.Sentinel;
import org.bolabaden.outrider.health.sentinel.decision.SentinelPrimaryState;
import org.bolabaden.outrider.health.sentinel.decision.StaticPrimaryState;
import org.bolabaden.outrider.health.sentinel.decision.TrackedService;
import org.bolabaden.outrider.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.health.sentinel.replies.MinReplicas;
import org.bolabaden.outrider.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.health.sentinel.sessions.RedisConnectionStatus;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Everything that is known about one service's primary at one moment.
 *
 * @param source how the primary is found: through Sentinels, by the backends' responses to ROLE, or by hand in the
 *     registry
 * @param master the master's name among the Sentinels; empty without Sentinels
 * @param primary the backend that is offered
 * @param sentinels the status of each Sentinel
 * @param servers the role that each backend reports
 * @param minReplicas how many replicas the offered primary needs to take a write; empty if it does not say
 * @param failovers the recent failovers, the newest last
 */
public record PrimaryStatus(
        ServiceName service,
        String source,
        Optional<String> master,
        Primary primary,
        List<OfSentinel> sentinels,
        List<OfServer> servers,
        Optional<MinReplicas> minReplicas,
        List<Failover> failovers) {
    public PrimaryStatus {
        sentinels = List.copyOf(sentinels);
        servers = List.copyOf(servers);
        failovers = List.copyOf(failovers);
    }

    /**
     * The status of one Sentinel.
     *
     * @param id its id; empty if unknown
     * @param up whether it answers
     * @param since when {@code up} last changed
     * @param names the primary that it names; empty if it has said nothing about this master
     * @param epoch the epoch at which it names that primary
     * @param tilt whether it is in TILT mode, in which it distrusts its own clock
     * @param reason what is wrong with it; empty if all is well
     */
    public record OfSentinel(
            Endpoint address,
            Optional<SentinelId> id,
            boolean up,
            Instant since,
            Optional<Endpoint> names,
            Optional<Epoch> epoch,
            boolean tilt,
            Optional<String> reason) {}

    /**
     * The status of one Redis server.
     *
     * @param up whether it answers
     * @param role the role that it reported last: {@code master}, {@code replica}, or {@code unknown}
     * @param of the server that it replicates, if it is a replica
     * @param reason what is wrong with it; empty if all is well
     */
    public record OfServer(
            BackendId backend, boolean up, String role, Optional<Endpoint> of, Optional<String> reason) {}

    static PrimaryStatus of(
            PrimaryState detector,
            List<RedisConnectionStatus> sentinels,
            List<RedisConnectionStatus> servers,
            Map<Endpoint, Optional<MinReplicas>> minReplicas) {
        TrackedService tracked = detector.tracked();
        return new PrimaryStatus(
                tracked.service(),
                switch (detector) {
                    case SentinelPrimaryState state -> "sentinel";
                    case RolePrimaryState byRole -> "role";
                    case StaticPrimaryState byHand -> "by hand";
                },
                Optional.of(tracked.master()).filter(name -> !name.isEmpty()),
                detector.primary(),
                detector instanceof SentinelPrimaryState state ? sentinels(state, sentinels) : List.of(),
                servers(detector, servers),
                detector.offeredAt().flatMap(address -> minReplicas.getOrDefault(address, Optional.empty())),
                detector.history().all());
    }

    private static List<OfSentinel> sentinels(SentinelPrimaryState state, List<RedisConnectionStatus> reached) {
        return reached.stream()
                .filter(one -> one.services().contains(state.tracked().service()))
                .sorted(Comparator.comparing(RedisConnectionStatus::address))
                .map(one -> sentinel(one, one.id().map(id -> state.heard().get(id))))
                .toList();
    }

    private static OfSentinel sentinel(RedisConnectionStatus reach, Optional<Sentinel> known) {
        // If one Sentinel is reached at two addresses, show its view only at the address that the tracker uses.
        Optional<Sentinel> heard = known.filter(one -> one.address().equals(reach.address()));
        return new OfSentinel(
                reach.address(),
                reach.id(),
                reach.up(),
                reach.since(),
                heard.map(one -> one.reply().address()),
                heard.map(one -> one.reply().epoch()),
                heard.flatMap(Sentinel::tilt).isPresent(),
                reach.reason());
    }

    private static List<OfServer> servers(PrimaryState detector, List<RedisConnectionStatus> reached) {
        Set<Endpoint> asked = new HashSet<>();
        List<OfServer> all = new ArrayList<>();
        Optional<LastRoleReplies> roles =
                switch (detector) {
                    case SentinelPrimaryState state ->
                        Optional.of(state.reports().roles());
                    case RolePrimaryState byRole -> Optional.of(byRole.roles());
                    case StaticPrimaryState byHand -> Optional.empty();
                };
        reached.stream()
                .filter(one -> one.services().contains(detector.tracked().service()))
                .filter(one -> asked.add(one.address()))
                .sorted(Comparator.comparing(RedisConnectionStatus::address))
                .forEach(one -> Optional.ofNullable(detector.tracked().listed().get(one.address()))
                        .ifPresent(backend ->
                                all.add(server(backend, one, roles.flatMap(said -> said.last(one.address()))))));
        return all;
    }

    private static OfServer server(BackendId backend, RedisConnectionStatus reach, Optional<RedisRole> said) {
        String role =
                switch (said.orElse(null)) {
                    case null -> "unknown";
                    case RedisRole.Master master -> "master";
                    case RedisRole.Replica replica -> "replica";
                };
        Optional<Endpoint> of = said.flatMap(
                one -> one instanceof RedisRole.Replica replica ? Optional.of(replica.of()) : Optional.empty());
        return new OfServer(backend, reach.up(), role, of, reach.reason());
    }
}
