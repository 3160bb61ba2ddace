package org.bolabaden.outrider.core.health.verdicts;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth.State;

/**
 * Watches this node's own link. It tracks the backends that are silent while no other host has answered, has other
 * hosts asked, and decides when the node looks cut off. {@link TimeoutStreak} decides about a backend and
 * {@link NodeConnectivityState} about the node. Guarded by the lock of {@link HealthTracker}.
 */
final class NodeIsolationDetector {
    private static final int NAMED = 8;

    private final ReachabilityCheck reachability;
    private final Set<BackendId> unheard = new LinkedHashSet<>();
    private NodeConnectivityState connectivity = new NodeConnectivityState.Working();
    private Instant probedAt = Instant.EPOCH;
    private volatile Optional<SuspectedPartition> isolation = Optional.empty();

    NodeIsolationDetector(ReachabilityCheck reachability) {
        this.reachability = reachability;
    }

    /** Returns the present isolation, if any. Any thread may call it. */
    Optional<SuspectedPartition> isolation() {
        return isolation;
    }

    /** Returns true while this node needs a response from another host to tell whether its own network works. */
    boolean waits() {
        return !unheard.isEmpty() || !(connectivity instanceof NodeConnectivityState.Working);
    }

    /** Returns a copy of the list of backends that are silent while no other host has answered. */
    List<BackendId> unheard() {
        return List.copyOf(unheard);
    }

    /** Records a remote backend's health after a check, and has other hosts asked if it is silent. */
    void judged(BackendId id, BackendHealth health, Instant now, Supplier<Collection<String>> hosts) {
        if (!health.failedWithoutEvidence()) {
            unheard.remove(id);
            return;
        }
        unheard.add(id);
        boolean suspected = health.state() instanceof State.Suspected;
        NodeConnectivityState next = connectivity.silent(now, suspected);
        if (next instanceof NodeConnectivityState.Isolated cut
                && !(connectivity instanceof NodeConnectivityState.Isolated)) {
            isolation = Optional.of(new SuspectedPartition(cut.since(), reason(hosts.get())));
            reachability.isolated(isolation.get());
        }
        connectivity = next;
        // While this node is cut off, other hosts are probed less often. The regular checks of the silent backends are
        // enough to notice that the network is back.
        if (isolation.isEmpty() || !now.isBefore(probedAt.plus(NodeConnectivityState.TIMEOUT))) {
            probedAt = now;
            reachability.probe();
        }
    }

    /**
     * Records that another host answered, and stops tracking the unresponsive backends that no longer need evidence
     * that this node's network works.
     */
    void onReachable(ReachabilityEvidence evidence, Instant now, Predicate<BackendId> stillUnheard) {
        unheard.removeIf(id -> !stillUnheard.test(id));
        connectivity = connectivity.heard(evidence);
        if (connectivity instanceof NodeConnectivityState.Working) {
            end(now, evidence.from() + " answers");
        }
        if (!unheard.isEmpty()) {
            // Probe other hosts again for the backends that stopped answering after this probe began. Its response is
            // too
            // old to show that our network worked then, and its host got no new probe while it ran.
            reachability.probe();
        }
    }

    /** Forgets backends that are no longer listed. */
    void retain(Set<BackendId> listed, Instant now) {
        if (unheard.retainAll(listed) && unheard.isEmpty()) {
            connectivity = new NodeConnectivityState.Working();
            end(now, "the unreachable backends were removed from services.yaml");
        }
    }

    /** Turns the isolation guard off, and ends any isolation. */
    void off(Instant now) {
        unheard.clear();
        connectivity = new NodeConnectivityState.Working();
        end(now, "health_checks.isolation was turned off");
    }

    private void end(Instant now, String why) {
        Optional<SuspectedPartition> ended = isolation;
        isolation = Optional.empty();
        ended.ifPresent(cut -> reachability.ended(
                cut, why + ", after " + Duration.between(cut.since(), now).toSeconds() + " s"));
    }

    private String reason(Collection<String> hosts) {
        List<String> witnesses = reachability.witnesses();
        if (hosts.size() == 1 && witnesses.isEmpty()) {
            return hosts.iterator().next()
                    + " does not answer, and there is no other host to ask, so either it is down or this"
                    + " node is isolated. Its backends keep their state, because no backend would be left"
                    + " otherwise. Set"
                    + " health_checks.isolation.witnesses to detect a network partition";
        }
        String witnessText = witnesses.isEmpty()
                ? "and there are no further hosts to probe (health_checks.isolation.witnesses)"
                : "nor any witness (" + list(witnesses) + ")";
        return "no other host answers (" + list(hosts) + "), " + witnessText
                + ": this node seems to be isolated; all remote backends keep their state";
    }

    private static String list(Collection<String> names) {
        String some = String.join(", ", names.stream().limit(NAMED).toList());
        return names.size() > NAMED ? some + " and " + (names.size() - NAMED) + " more" : some;
    }
}
