package org.bolabaden.outrider.core.health.sentinel.decision;

import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.OneBackendRule;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.sentinel.decision.ListedServers.Relation;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.support.names.Endpoint;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the one backend of a service that names neither a primary nor a balance. Pure.
 *
 * <p>Every node begins at the first backend of the list, so all choose alike without talking to each other. Only a
 * change of roles, which a person or a person's tool makes, leads away from it:
 *
 * <ul>
 *   <li>The server in use is a Redis replica: its master serves.
 *   <li>A replica of the server in use was promoted: no backend serves until the former master is a replica or has
 *       stopped answering, and then the promoted server does.
 * </ul>
 *
 * <p>Unlike with {@link RolePrimaryState}, silence alone moves no client, since another master may have other data.
 *
 * @param since when this process began to track the service
 * @param serving the backends that HAProxy had ready when it first answered; empty once they no longer matter
 */
public record FirstListedState(
        TrackedService tracked,
        LastPrimaryDecision lastDecision,
        ListedServers known,
        LastRoleReplies roles,
        Set<BackendId> serving,
        Instant since)
        implements PrimaryState {
    public FirstListedState {
        serving = Set.copyOf(serving);
    }

    /** Begins with what was saved, unless the list has another first backend now or lacks the one in use. */
    public static FirstListedState begin(TrackedService tracked, BackendId first, SavedPrimary saved, Instant now) {
        ListedServers known = saved.listed().orElse(new ListedServers(address(tracked, first), Map.of(), false));
        return new FirstListedState(tracked, saved.lastDecision(), known, LastRoleReplies.none(now), Set.of(), now)
                .following(tracked, first);
    }

    /** Returns the state for an edited list of backends. */
    public FirstListedState following(TrackedService other, BackendId firstBackend) {
        Endpoint first = address(other, firstBackend);
        boolean holds = first.equals(known.first()) && other.listed().containsKey(inUse());
        Map<Endpoint, Relation> others = new HashMap<>(holds ? known.others() : Map.of());
        others.keySet().retainAll(other.listed().keySet());
        return new FirstListedState(
                        other,
                        holds ? lastDecision : LastPrimaryDecision.NONE,
                        new ListedServers(first, others, known.pooled()),
                        roles,
                        holds ? serving : Set.of(),
                        since)
                .decided();
    }

    /** Two backends at one address are tracked as the earlier one. */
    private static Endpoint address(TrackedService tracked, BackendId backend) {
        return tracked.listed().entrySet().stream()
                .filter(listed -> listed.getValue().equals(backend))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseGet(() -> Collections.min(tracked.listed().keySet()));
    }

    /** Returns the state of a service whose backends have all had sessions. */
    private FirstListedState pooled() {
        return with(LastPrimaryDecision.NONE, new ListedServers(known.first(), Map.of(), true));
    }

    @Override
    public FirstListedState adopting(Set<BackendId> ready) {
        if (!lastDecision.isNew()) {
            return this;
        }
        return ready.size() > 1 ? pooled() : new FirstListedState(tracked, lastDecision, known, roles, ready, since);
    }

    @Override
    public FirstListedState forgetting() {
        return new FirstListedState(tracked, LastPrimaryDecision.NONE, known.with(Map.of()), roles, Set.of(), since);
    }

    @Override
    public FirstListedState next(SentinelObservation observation) {
        LastRoleReplies heard = roles.after(observation);
        boolean noRedis = heard.replies().isEmpty() && heard.silent(known.first(), RolePrimaryState.SILENT);
        return new FirstListedState(tracked, lastDecision, known, heard, noRedis ? Set.of() : serving, since).decided();
    }

    private FirstListedState decided() {
        if (known.pooled()) {
            return haveAllAnswered() && masters().size() == 1 ? using(masters().getFirst(), Map.of()) : this;
        }
        Optional<Endpoint> master = masterOf(inUse());
        if (master.isPresent()) {
            return using(master.get(), Map.of());
        }
        return lastDecision.isNew() ? firstConfirmed() : related().afterPromotion();
    }

    private FirstListedState firstConfirmed() {
        boolean allAsked = servers()
                .allMatch(server -> roles.fresh(server).isPresent() || roles.silent(server, RolePrimaryState.SILENT));
        if (!allAsked || !masters().contains(known.first())) {
            return this;
        }
        return using(
                known.first(),
                masters().stream()
                        .filter(other -> !other.equals(known.first()) && !hasNoWrites(other))
                        .collect(Collectors.toMap(other -> other, _ -> Relation.RIVAL)));
    }

    private FirstListedState related() {
        Map<Endpoint, Relation> others = new HashMap<>(known.others());
        servers()
                .filter(server -> !server.equals(inUse()))
                .forEach(server -> roles.fresh(server)
                        .ifPresent(role -> others.compute(
                                server,
                                (_, before) -> relation(server, role, before).orElse(null))));
        return with(lastDecision, known.with(others));
    }

    private Optional<Relation> relation(Endpoint server, RedisRole role, @Nullable Relation before) {
        if (role instanceof RedisRole.Replica replica) {
            // Replication may use another name for the master than services.yaml does.
            boolean ofIt = replica.of().equals(inUse()) || !tracked.listed().containsKey(replica.of());
            return ofIt ? Optional.of(Relation.REPLICA) : Optional.empty();
        }
        if (before != Relation.REPLICA) {
            return Optional.ofNullable(before);
        }
        // A promotion keeps the offset. A replica that has restarted empty and without its replicaof has none.
        return hasNoWrites(server) && !hasNoWrites(inUse()) ? Optional.empty() : Optional.of(Relation.PROMOTED);
    }

    private FirstListedState afterPromotion() {
        List<Endpoint> diverged = known.diverged();
        boolean succeeds = diverged.size() == 1
                && known.others().get(diverged.getFirst()) == Relation.PROMOTED
                && masters().contains(diverged.getFirst())
                && roles.silent(inUse(), RolePrimaryState.SILENT);
        return succeeds ? using(diverged.getFirst(), Map.of()) : this;
    }

    /** Returns the listed master that a replica gets its data from; empty if the server is no replica. */
    private Optional<Endpoint> masterOf(Endpoint server) {
        Endpoint reached = server;
        for (int hops = 0; hops < tracked.listed().size(); hops++) {
            if (!(roles.fresh(reached).orElse(null) instanceof RedisRole.Replica replica)) {
                break;
            }
            if (!tracked.listed().containsKey(replica.of())) {
                return haveAllAnswered() && masters().size() == 1
                        ? Optional.of(masters().getFirst())
                        : Optional.empty();
            }
            reached = replica.of();
        }
        return Optional.of(reached)
                .filter(master -> !master.equals(server) && masters().contains(master));
    }

    private boolean hasNoWrites(Endpoint server) {
        return roles.last(server).orElse(null) instanceof RedisRole.Master master
                && master.offsets().filter(offsets -> offsets.written() == 0).isPresent();
    }

    private boolean haveAllAnswered() {
        return servers().allMatch(server -> roles.fresh(server).isPresent());
    }

    private List<Endpoint> masters() {
        return servers()
                .filter(server -> roles.fresh(server).orElse(null) instanceof RedisRole.Master)
                .toList();
    }

    private Stream<Endpoint> servers() {
        return tracked.listed().keySet().stream().sorted();
    }

    private FirstListedState using(Endpoint master, Map<Endpoint, Relation> others) {
        return with(
                LastPrimaryDecision.offering(master, Epoch.ZERO, roles.at(), false, "it is the Redis master"),
                known.with(others));
    }

    private FirstListedState with(LastPrimaryDecision decision, ListedServers servers) {
        return new FirstListedState(tracked, decision, servers, roles, serving, since);
    }

    /** Returns the address of the backend that has the service's data, whether or not it serves. */
    public Endpoint inUse() {
        return lastDecision.primary().orElse(known.first());
    }

    /** Returns the listed backend at that address. */
    public BackendId backend(Endpoint address) {
        return Objects.requireNonNull(tracked.listed().get(address));
    }

    /** Returns the line of services.yaml that gives all sessions to the backend at that address. */
    public String primaryLine(Endpoint address) {
        return OneBackendRule.primaryLine(backend(address), tracked.listed().values());
    }

    @Override
    public Primary primary() {
        if (known.pooled()) {
            return new Primary.Pooled("all backends had sessions before, so Outrider chooses none and uses all");
        }
        if (!known.diverged().isEmpty()) {
            return new Primary.Withheld(
                    lastDecision.since(),
                    backend(inUse()).endpoint() + " and "
                            + backend(known.diverged().getFirst()).endpoint()
                            + " have both become Redis masters, and may have different data");
        }
        if (lastDecision.isNew() && !serving.isEmpty() && !serving.contains(backend(inUse()))) {
            return new Primary.Unknown(serving, "the first listed backend has not told its role yet");
        }
        return new Primary.Offered(
                backend(inUse()),
                lastDecision.isNew() ? since : lastDecision.since(),
                Optional.empty(),
                (lastDecision.isNew() ? "it is listed first, and no" : lastDecision.proof() + ", and no replica or")
                        + " other backend gets sessions; in services.yaml, '" + OneBackendRule.POOL_LINE
                        + "' uses all, and 'primary: HOST' chooses one");
    }

    @Override
    public boolean needsCloseWatch() {
        return false;
    }
}
