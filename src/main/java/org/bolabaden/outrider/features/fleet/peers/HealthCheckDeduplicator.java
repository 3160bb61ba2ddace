package org.bolabaden.outrider.features.fleet.peers;

import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.health.verdicts.ReducedCheckFrequencyPolicy;

/**
 * Makes this node check a backend seldom if other nodes observe it, as long as the peers' store works. It checks at
 * once when an observer reports a status that differs from this node's. Every verdict remains this node's own.
 * Thread-safe.
 */
public final class HealthCheckDeduplicator implements ReducedCheckFrequencyPolicy {
    // Checks are spread by this much per node, so that a thousand nodes that hear of one backend do not check it at the
    // same instant.
    private static final Duration SPREAD_PER_NODE = Duration.ofMillis(2);

    private final Vertx vertx;
    private final HealthTracker health;
    private final ProbeEngine engine;
    private final Supplier<Configuration> running;
    private volatile HealthCheckAssignment assignment = HealthCheckAssignment.ALL;
    private volatile Peers peers = Peers.NONE;

    /**
     * Creates the stage that shares out health checks among the nodes. Until it first does so, this node checks every
     * backend.
     */
    public HealthCheckDeduplicator(
            Vertx vertx, HealthTracker health, ProbeEngine engine, Supplier<Configuration> running) {
        this.vertx = vertx;
        this.health = health;
        this.engine = engine;
        this.running = running;
    }

    /** Returns the present assignment of observers to backends. */
    HealthCheckAssignment assignment() {
        return assignment;
    }

    /**
     * Recomputes which nodes check each backend at its normal interval. Without a working peers' store (Redis or etcd),
     * this node checks them all.
     *
     * @param trusted true if the store was read and written just now
     */
    synchronized void share(Peers present, boolean trusted) {
        peers = present;
        Configuration now = running.get();
        NodeSettings settings = now.settings();
        HealthCheckAssignment before = assignment;
        HealthCheckAssignment next = trusted && settings.peers().store().isPresent()
                ? HealthCheckAssignment.of(
                        settings.node(),
                        present.alive(),
                        now.registry().backends(),
                        settings.peers().observers())
                : HealthCheckAssignment.ALL;
        assignment = next;
        Set<BackendId> more = next.newSince(before);
        if (!more.isEmpty()) {
            engine.within(more, settings.healthChecks().schedule().interval());
        }
    }

    /** Checks the backends for which an observer has just reported another status than this node has. */
    void onPeersChanged(Peers before, Peers after) {
        peers = after;
        if (!after.isShared()) {
            return;
        }
        BackendsToRecheck recheck = BackendsToRecheck.between(before, after, assignment, this::status);
        NodeSettings.HealthChecks checks = running.get().settings().healthChecks();
        recheck.down()
                .forEach(backend -> afterRandomDelay(
                        after, () -> engine.suspect(backend, checks.consecutiveFailures(), checks.succession())));
        recheck.up().forEach(backend -> afterRandomDelay(after, () -> engine.probeSoon(backend)));
    }

    private void afterRandomDelay(Peers heardBy, Runnable check) {
        long max = SPREAD_PER_NODE.multipliedBy(heardBy.all().size()).toMillis();
        vertx.setTimer(1 + ThreadLocalRandom.current().nextLong(max + 1), now -> check.run());
    }

    private Optional<BackendVerdict.Status> status(BackendId backend) {
        return health.of(backend).map(BackendHealth::verdict).map(BackendVerdict::status);
    }

    /** Returns true if this node's probe loop is running. A node whose loop hangs must publish no report. */
    public boolean isChecking() {
        return engine.statistics().isChecking();
    }

    /** Returns the form of this node's report that is published in the store. */
    NodeReport forStore(NodeReport own) {
        return own.forStore(assignment);
    }

    @Override
    public Optional<Duration> pace(BackendId backend, BackendVerdict.Status settled) {
        HealthCheckAssignment now = assignment;
        Optional<Duration> seldom = now.seldom(backend);
        return seldom.isPresent() && agree(now, backend, settled) ? seldom : Optional.empty();
    }

    /**
     * Returns true if all observers of the backend report this node's status of it. Otherwise this node checks at the
     * normal interval.
     */
    private boolean agree(HealthCheckAssignment now, BackendId backend, BackendVerdict.Status settled) {
        Peers present = peers;
        Registry registry = running.get().registry();
        for (NodeName observer : now.observers(backend)) {
            Optional<NodeReport> report = present.of(observer).filter(Peer::up).flatMap(Peer::lastReport);
            if (report.filter(one -> one.isOf(registry))
                    .map(one -> one.notUp().getOrDefault(backend, BackendVerdict.Status.UP))
                    .filter(status -> status == settled)
                    .isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /** Returns how many backends this node checks at their normal interval. */
    long observed() {
        return health.snapshot().keySet().stream()
                .filter(backend -> assignment.seldom(backend).isEmpty())
                .count();
    }
}
