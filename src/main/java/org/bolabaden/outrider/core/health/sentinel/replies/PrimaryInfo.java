package org.bolabaden.outrider.core.health.sentinel.replies;

import java.util.Optional;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * What an offered primary has said about its settings and its data. Each is empty if the login may not ask for it.
 *
 * @param snapshots whether it has a {@code save} rule
 */
public record PrimaryInfo(
        Optional<MinReplicas> minReplicas,
        Optional<Boolean> snapshots,
        Optional<RedisInfoReply> info,
        Optional<AttachedReplicas> replicas,
        WriteRefusalConditions limits) {
    public static final PrimaryInfo NONE = new PrimaryInfo(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), WriteRefusalConditions.NONE);

    public PrimaryInfo withMinReplicas(Optional<MinReplicas> found) {
        return new PrimaryInfo(found, snapshots, info, replicas, limits);
    }

    public PrimaryInfo withSnapshots(Optional<Boolean> found) {
        return new PrimaryInfo(minReplicas, found, info, replicas, limits);
    }

    public PrimaryInfo withInfo(RedisInfoReply found) {
        return new PrimaryInfo(minReplicas, snapshots, Optional.of(found), replicas, limits);
    }

    public PrimaryInfo withReplicas(AttachedReplicas found) {
        return new PrimaryInfo(
                minReplicas,
                snapshots,
                info,
                Optional.of(replicas.map(found::after).orElse(found)),
                limits);
    }

    public PrimaryInfo withLimits(WriteRefusalConditions found) {
        return new PrimaryInfo(minReplicas, snapshots, info, replicas, found.after(limits));
    }

    /** Returns true if writes fail with NOREPLICAS. A primary that counts its good replicas needs at least one. */
    public boolean lacksReplicas() {
        return limits.goodReplicas()
                .filter(good -> good < neededReplicas().orElse(1))
                .isPresent();
    }

    /** Returns how many replicas it needs to take a write; empty while it has not said. {@code INFO} is asked more often. */
    public Optional<Integer> neededReplicas() {
        Optional<Integer> set = minReplicas.map(setting -> setting.set() ? setting.toWrite() : 0);
        return limits.goodReplicas().isPresent()
                ? Optional.of(Math.max(1, set.orElse(1)))
                : info.map(_ -> 0).or(() -> set);
    }

    /** Returns this info with another spelling of the replicas' addresses. */
    public PrimaryInfo spelled(UnaryOperator<Endpoint> spelling) {
        return new PrimaryInfo(minReplicas, snapshots, info, replicas.map(all -> all.spelled(spelling)), limits);
    }

    /** Returns true if the primary is known to keep its data in memory only. */
    public boolean lacksPersistence() {
        return snapshots.equals(Optional.of(false))
                && info.filter(known -> !known.appendOnly()).isPresent();
    }
}
