package org.bolabaden.outrider.core.health.sentinel.decision;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Finds the primary of a service without Sentinels by asking every backend for its ROLE. That proves less than a
 * majority does, so this method is more cautious. The present primary stays while it says master, and while it is
 * silent for a moment. Another backend takes over only if it alone says master, and the present primary says that it is
 * a replica or has been silent for 3 s. While two backends say master, nothing changes. Pure.
 *
 * @param roles each backend's last response
 * @param serving the backends that HAProxy had ready when it first answered
 */
public record RolePrimaryState(
        TrackedService tracked,
        LastPrimaryDecision lastDecision,
        LastRoleReplies roles,
        Set<BackendId> serving,
        FailoverHistory history)
        implements PrimaryState {
    // A primary keeps its role through this much silence, three ROLE requests a second apart. A restart of Redis that
    // loads no data is shorter.
    static final Duration SILENT = Duration.ofSeconds(3);

    public RolePrimaryState {
        serving = Set.copyOf(serving);
    }

    public static RolePrimaryState begin(
            TrackedService tracked, LastPrimaryDecision lastDecision, FailoverHistory history, Instant now) {
        return new RolePrimaryState(tracked, lastDecision, LastRoleReplies.none(now), Set.of(), history);
    }

    @Override
    public RolePrimaryState adopting(Set<BackendId> ready) {
        return new RolePrimaryState(tracked, lastDecision, roles, ready, history);
    }

    @Override
    public RolePrimaryState forgetting() {
        Set<BackendId> ready = lastDecision.isNew()
                ? serving
                : primary().offered().map(Set::of).orElse(Set.of());
        return new RolePrimaryState(tracked, LastPrimaryDecision.NONE, roles, ready, history);
    }

    public RolePrimaryState following(TrackedService other) {
        return new RolePrimaryState(other, lastDecision, roles, serving, history);
    }

    @Override
    public RolePrimaryState next(SentinelObservation observation) {
        RolePrimaryState heard = new RolePrimaryState(
                tracked,
                lastDecision,
                roles.after(observation),
                serving,
                history.after(observation, tracked, lastDecision));
        return heard.candidate().map(heard::offering).orElse(heard);
    }

    private Optional<Endpoint> candidate() {
        List<Endpoint> masters = masters();
        return masters.size() == 1 && !lastDecision.is(masters.getFirst()) && vacant()
                ? Optional.of(masters.getFirst())
                : Optional.empty();
    }

    private List<Endpoint> masters() {
        return tracked.listed().keySet().stream()
                .filter(backend -> role(backend) instanceof RedisRole.Master)
                .sorted()
                .toList();
    }

    /** Returns true if there is no primary, or it has become a replica or fallen silent. */
    private boolean vacant() {
        Optional<Endpoint> present =
                lastDecision.primary().filter(address -> tracked.listed().containsKey(address));
        return present.map(address -> role(address) instanceof RedisRole.Replica || roles.silent(address, SILENT))
                .orElseGet(() -> tracked.listed().keySet().stream()
                        .allMatch(backend -> roles.fresh(backend).isPresent() || roles.silent(backend, SILENT)));
    }

    private @org.jspecify.annotations.Nullable RedisRole role(Endpoint backend) {
        return roles.fresh(backend).orElse(null);
    }

    private RolePrimaryState offering(Endpoint next) {
        String proof = next + " alone says master; "
                + lastDecision
                        .primary()
                        .map(before ->
                                before + (role(before) instanceof RedisRole.Replica ? " says replica" : " is silent"))
                        .orElse("there was no primary before");
        FailoverDecision decision = new FailoverDecision.Offer(next, Epoch.ZERO, false, proof);
        return new RolePrimaryState(
                tracked,
                LastPrimaryDecision.offering(next, Epoch.ZERO, roles.at(), false, proof),
                roles,
                serving,
                history.decided(decision, lastDecision, tracked, roles.at()));
    }

    @Override
    public Primary primary() {
        Optional<Endpoint> present = lastDecision.primary();
        if (present.isEmpty()) {
            return new Primary.Unknown(
                    serving,
                    contested().orElse("no backend is confirmed yet" + " as the only one with the role master"));
        }
        BackendId backend = tracked.listed().get(present.get());
        return backend == null
                ? new Primary.Withheld(
                        lastDecision.since(),
                        present.get() + " was the primary, but is no" + " longer a backend of the service")
                : new Primary.Offered(backend, lastDecision.since(), Optional.empty(), lastDecision.proof());
    }

    @Override
    public boolean urgent() {
        return lastDecision
                .primary()
                .map(present -> !(role(present) instanceof RedisRole.Master))
                .orElse(true);
    }

    @Override
    public Optional<String> contested() {
        List<Endpoint> masters = masters();
        return masters.size() > 1
                ? Optional.of("several backends report the role master: " + masters)
                : Optional.empty();
    }
}
