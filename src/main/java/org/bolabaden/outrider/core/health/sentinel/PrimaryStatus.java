package org.bolabaden.outrider.core.health.sentinel;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.decision.Failover;
import org.bolabaden.outrider.core.health.sentinel.decision.FirstListedState;
import org.bolabaden.outrider.core.health.sentinel.decision.LastRoleReplies;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary;
import org.bolabaden.outrider.core.health.sentinel.decision.PrimaryState;
import org.bolabaden.outrider.core.health.sentinel.decision.RolePrimaryState;
import org.bolabaden.outrider.core.health.sentinel.decision.SavedPrimary;
import org.bolabaden.outrider.core.health.sentinel.decision.Sentinel;
import org.bolabaden.outrider.core.health.sentinel.decision.SentinelPrimaryState;
import org.bolabaden.outrider.core.health.sentinel.decision.StaticPrimaryState;
import org.bolabaden.outrider.core.health.sentinel.decision.TrackedService;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.core.health.sentinel.replies.MinReplicas;
import org.bolabaden.outrider.core.health.sentinel.replies.PrimaryInfo;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.core.health.sentinel.sessions.RedisConnectionStatus;
import org.bolabaden.outrider.core.health.sentinel.sessions.SentinelConnector;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Everything that is known about one service's primary at one moment.
 *
 * @param source how the primary is found: through Sentinels, by the backends' responses to ROLE, by hand in the registry, or by default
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

    static PrimaryStatus of(PrimaryState primaryState, SentinelConnector connector) {
        TrackedService tracked = primaryState.tracked();
        return new PrimaryStatus(
                tracked.service(),
                switch (primaryState) {
                    case SentinelPrimaryState state -> "sentinel";
                    case RolePrimaryState byRole -> "role";
                    case FirstListedState byDefault -> SavedPrimary.BY_DEFAULT;
                    case StaticPrimaryState byHand -> "by hand";
                },
                Optional.of(tracked.master()).filter(name -> !name.isEmpty()),
                primaryState.primary(),
                primaryState instanceof SentinelPrimaryState state
                        ? sentinels(state, connector.sentinels())
                        : List.of(),
                servers(primaryState, connector.servers()),
                primaryState.offeredAt().map(connector.infos()::get).flatMap(PrimaryInfo::minReplicas),
                primaryState.history().all());
    }

    private static List<OfSentinel> sentinels(SentinelPrimaryState state, List<RedisConnectionStatus> connections) {
        return connections.stream()
                .filter(connection ->
                        connection.services().contains(state.tracked().service()))
                .sorted(Comparator.comparing(RedisConnectionStatus::address))
                .map(connection -> sentinel(
                        connection, connection.id().map(id -> state.heard().get(id))))
                .toList();
    }

    private static OfSentinel sentinel(RedisConnectionStatus connection, Optional<Sentinel> known) {
        // If one Sentinel is reached at two addresses, show its view only at the address that the tracker uses.
        Optional<Sentinel> heard = known.filter(sentinel -> sentinel.address().equals(connection.address()));
        return new OfSentinel(
                connection.address(),
                connection.id(),
                connection.up(),
                connection.since(),
                heard.map(sentinel -> sentinel.reply().address()),
                heard.map(sentinel -> sentinel.reply().epoch()),
                heard.flatMap(Sentinel::tilt).isPresent(),
                connection.reason());
    }

    private static List<OfServer> servers(PrimaryState primaryState, List<RedisConnectionStatus> connections) {
        Set<Endpoint> asked = new HashSet<>();
        List<OfServer> all = new ArrayList<>();
        Optional<LastRoleReplies> roles = switch (primaryState) {
            case SentinelPrimaryState state -> Optional.of(state.reports().roles());
            case RolePrimaryState byRole -> Optional.of(byRole.roles());
            case FirstListedState byDefault -> Optional.of(byDefault.roles());
            case StaticPrimaryState byHand -> Optional.empty();
        };
        connections.stream()
                .filter(connection ->
                        connection.services().contains(primaryState.tracked().service()))
                .filter(connection -> asked.add(connection.address()))
                .sorted(Comparator.comparing(RedisConnectionStatus::address))
                .forEach(connection -> Optional.ofNullable(
                                primaryState.tracked().listed().get(connection.address()))
                        .ifPresent(backend -> all.add(server(
                                backend, connection, roles.flatMap(replies -> replies.last(connection.address()))))));
        return all;
    }

    private static OfServer server(BackendId backend, RedisConnectionStatus connection, Optional<RedisRole> lastRole) {
        String role = switch (lastRole.orElse(null)) {
            case null -> "unknown";
            case RedisRole.Master master -> "master";
            case RedisRole.Replica replica -> "replica";
        };
        Optional<Endpoint> of = lastRole.flatMap(reported ->
                reported instanceof RedisRole.Replica replica ? Optional.of(replica.of()) : Optional.empty());
        return new OfServer(backend, connection.up(), role, of, connection.reason());
    }
}
