package org.bolabaden.outrider.core.health.sentinel.replies;

import org.bolabaden.outrider.support.names.Endpoint;

/**
 * An event that a Sentinel publishes, as far as it matters here. The channel's name is the event's name. The payloads
 * are those of Redis 7.0, and have not changed since 2.8.
 */
public sealed interface SentinelEvent {
    /** An event about one master, identified by the name under which the Sentinels monitor it. */
    sealed interface OfMaster extends SentinelEvent {
        String master();
    }

    /** {@code +sdown}, {@code -sdown}: this Sentinel considers the primary down, or no longer does. */
    record SubjectivelyDown(String master, boolean down) implements OfMaster {}

    /** {@code +odown}, {@code -odown}: a quorum of Sentinels considers the primary down, or no longer does. */
    record ObjectivelyDown(String master, boolean down) implements OfMaster {}

    /** {@code +new-epoch}: the Sentinel's epoch advanced. It names no master, since the epoch is the Sentinel's own. */
    record NewEpoch(Epoch epoch) implements SentinelEvent {}

    /** {@code +try-failover}: the Sentinel begins a failover in the epoch that it announced last. */
    record TryFailover(String master) implements OfMaster {}

    /** {@code +vote-for-leader}: the Sentinel's vote. It names no master; leader and epoch identify the failover. */
    record VoteForLeader(SentinelId leader, Epoch epoch) implements SentinelEvent {}

    /** {@code +elected-leader}: the Sentinel was elected to lead a failover, or was told to fail over by hand. */
    record ElectedLeader(String master) implements OfMaster {}

    /** {@code +selected-slave}: the Sentinel chose this replica for promotion. */
    record SelectedReplica(String master, Endpoint replica) implements OfMaster {}

    /** {@code -failover-abort-…}: the Sentinel gave up its failover. */
    record FailoverAborted(String master, String why) implements OfMaster {}

    /** {@code +switch-master}: the Sentinel names another primary from now on. */
    record SwitchMaster(String master, Endpoint from, Endpoint to) implements OfMaster {}

    /**
     * Any other event about the master, which is only a reason to ask the Sentinel again.
     *
     * @param name the event's name, such as {@code +convert-to-slave}
     */
    record Other(String master, String name) implements OfMaster {}

    /**
     * {@code +tilt}, {@code -tilt}: the Sentinel enters or leaves TILT mode, in which it distrusts itself because its
     * clock jumped or it was stopped.
     */
    record Tilt(boolean on) implements SentinelEvent {}
}
