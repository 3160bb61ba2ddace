package org.bolabaden.outrider.core.health.sentinel.decision;

import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.health.sentinel.decision.FailoverInput.Named;
import org.bolabaden.outrider.core.health.sentinel.decision.FailoverInput.Voted;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Decides which Redis server may get a service's sessions. Pure: the same input gives the same decision.
 *
 * <p>A new primary needs three things. A majority of the counted Sentinels supports it, at an epoch later than every
 * epoch that we have decided at or that a Sentinel names. The server itself says that it is master. The registry lists
 * it. The majority supports a server when it <em>names</em> it or, some 0.9 s sooner, when it has <em>voted</em> for
 * the leader that chose it: an epoch has only one such leader, and all Sentinels will name the replica that it promotes
 * (Redis' documentation of Sentinel, "Configuration epochs"; Raft's election in one term).
 *
 * <p>A primary that a majority has replaced at a later epoch is deposed at once, even while the new primary does not
 * answer us, because writes to a deposed primary are lost. Without a majority nothing changes.
 *
 * <p>The primary can also change without a later epoch: the present primary says that it follows another server, and a
 * majority names that server. This ends a failover that was voted for and then given up, and settles two failovers in
 * one epoch. Names weigh more than votes: when a majority names another server at the very epoch of the votes, it is
 * enough that the present primary does not say master. If the present primary died before it could say that it follows,
 * it is enough that a majority has named another server for ten seconds.
 *
 * <p>A primary may hand over before the Sentinels name its successor: it says that it follows a server, and that server
 * says that it is a master with a replica. There is no second primary then. The epoch stays, so whatever the Sentinels
 * name next is later.
 *
 * <p>An operator who promotes a server by hand starts the epochs again: {@link ManualPromotionCheck} has the rule for
 * that.
 */
record FailoverRules(FailoverInput input, LastPrimaryDecision lastDecision, Set<Endpoint> listed) {
    /**
     * Decides whether to keep, confirm, replace or depose the primary.
     *
     * @param listed the addresses of the service's backends
     */
    static FailoverDecision decide(FailoverInput input, Set<Endpoint> listed) {
        return new FailoverRules(input, input.lastDecision(), listed).decide();
    }

    private FailoverDecision decide() {
        if (!input.quorate()) {
            return new FailoverDecision.Keep("no majority of the sentinels is reachable: "
                    + input.voters().size() + " of " + input.quorum().size());
        }
        FailoverDecision decision = byVotes()
                .or(() -> input.named().map(this::byNames))
                .orElseGet(() -> new FailoverDecision.Keep("no majority of the sentinels names the same primary"));
        return decision instanceof FailoverDecision.Offer || decision instanceof FailoverDecision.Depose
                ? decision
                : lastDecision.primary().flatMap(this::handedOver).orElse(decision);
    }

    private Optional<FailoverDecision> handedOver(Endpoint present) {
        return input.roles()
                .fresh(present)
                .map(role -> role instanceof RedisRole.Replica replica ? replica.of() : null)
                .filter(next -> listed.contains(next) && !lastDecision.stale().containsKey(next))
                .filter(next ->
                        input.roles().fresh(next).map(RedisRole::replicas).orElse(0) > 0)
                .filter(next -> !input.latest().after(lastDecision.epoch())
                        || input.voters().stream().anyMatch(one -> one.reply().names(next)))
                .map(next -> new FailoverDecision.Offer(
                        next,
                        lastDecision.epoch(),
                        true,
                        next + " says master; " + present + " has become its replica"));
    }

    private Optional<FailoverDecision> byVotes() {
        return input.voted()
                .filter(voted -> voted.epoch().after(lastDecision.epoch())
                        && voted.epoch().after(input.latest()))
                .flatMap(voted -> voted.replica()
                        .filter(replica -> listed.contains(replica) && input.saysMaster(replica))
                        .map(replica ->
                                new FailoverDecision.Offer(replica, voted.epoch(), true, proof(voted, replica))));
    }

    private String proof(Voted voted, Endpoint replica) {
        return replica + " says master; " + voted.by() + " of "
                + input.quorum().size() + " sentinels voted for " + voted.leader() + ", which chose it, in epoch "
                + voted.epoch();
    }

    private FailoverDecision byNames(Named named) {
        if (input.latest().after(named.epoch())) {
            return new FailoverDecision.Keep("a sentinel names a primary at epoch " + input.latest()
                    + ", later than the majority's " + named.epoch());
        }
        if (lastDecision.is(named.address())) {
            return confirmed(named);
        }
        // A higher epoch does not count as later if this server was already replaced with that epoch. After epochs
        // restart from 0, a Sentinel that was away may still name the old primary with its old, higher epoch.
        boolean later = named.epoch().after(lastDecision.epoch())
                && !named.epoch().equals(lastDecision.stale().get(named.address()));
        boolean vacant =
                lastDecision.primary().isEmpty() && !lastDecision.epoch().after(named.epoch());
        if (later || vacant || succeeds(named) || overruled(named) || givenUp(named)) {
            return next(named, later);
        }
        return byHand(named);
    }

    private FailoverDecision byHand(Named named) {
        Optional<String> obstacle = listed.contains(named.address())
                ? new ManualPromotionCheck(input, named).obstacle()
                : Optional.of("it is not a backend of the service");
        if (obstacle.isPresent()) {
            return new FailoverDecision.Keep(
                    names(named) + ", but no failover" + " promoted that server, and " + obstacle.get());
        }
        String proof = named.address() + " says master, and the former primary is gone or a replica; " + names(named);
        return new FailoverDecision.Offer(named.address(), named.epoch(), false, proof);
    }

    private FailoverDecision confirmed(Named named) {
        // Adopt a lower epoch only if all Sentinels agree on it, as after a reinstall, when they count from 0 again.
        // With the old, higher epoch we would ignore their next failover.
        if (lastDecision.epoch().after(named.epoch()) && !input.unanimous(named)) {
            return new FailoverDecision.Keep("the sentinels name the primary at epoch " + named.epoch()
                    + ", but Outrider has already seen the later epoch " + lastDecision.epoch());
        }
        return new FailoverDecision.Confirm(named.epoch(), names(named));
    }

    /** Returns true if the present primary has become a replica of the server that the majority names. */
    private boolean succeeds(Named named) {
        boolean mayStepBack =
                named.epoch().equals(lastDecision.epoch()) || lastDecision.byVotes() || input.unanimous(named);
        return mayStepBack
                && lastDecision
                        .primary()
                        .filter(present -> input.saysReplicaOf(present, named.address()))
                        .isPresent();
    }

    /**
     * Returns true if the primary that we chose from the Sentinels' votes lost to another failover of the same epoch:
     * the majority names another server at that epoch, and ours does not report the role master.
     */
    private boolean overruled(Named named) {
        return lastDecision.byVotes()
                && named.epoch().equals(lastDecision.epoch())
                && lastDecision
                        .primary()
                        .filter(present -> !input.saysMaster(present))
                        .isPresent();
    }

    /**
     * Returns true if a failover that was voted for came to nothing, and its primary died before it could step down.
     */
    private boolean givenUp(Named named) {
        return lastDecision.byVotes()
                && lastDecision.primary().filter(input::gone).isPresent()
                && input.settled()
                && !input.failing()
                && input.saysMaster(named.address());
    }

    private FailoverDecision next(Named named, boolean later) {
        Epoch epoch = named.epoch().max(lastDecision.epoch());
        if (!listed.contains(named.address())) {
            return new FailoverDecision.Depose(epoch, names(named) + ", which is not a backend of the service");
        }
        if (input.saysMaster(named.address())) {
            if (lastDecision.isNew() && input.failing()) {
                return new FailoverDecision.Keep("a failover is under way");
            }
            return new FailoverDecision.Offer(
                    named.address(),
                    epoch,
                    epoch.after(named.epoch()),
                    named.address() + " says master; " + names(named));
        }
        String silent = names(named)
                + (input.hasRole(named.address())
                        ? ", which does not have the role master"
                        : ", which does not answer this node's ROLE command; if it runs, look at its bind,"
                                + " protected-mode and password");
        return later && lastDecision.primary().isPresent()
                ? new FailoverDecision.Depose(epoch, silent)
                : new FailoverDecision.Keep(silent);
    }

    private String names(Named named) {
        return named.by() + " of " + input.quorum().size() + " sentinels name " + named.address() + " at epoch "
                + named.epoch();
    }
}
