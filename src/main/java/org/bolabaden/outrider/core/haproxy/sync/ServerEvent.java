package org.bolabaden.outrider.core.haproxy.sync;

import java.util.Optional;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;

/** Something that may change a {@link ServerRecord}. {@link ServerTransitions} has the table. */
sealed interface ServerEvent {
    /**
     * Outrider has started with a state directory.
     *
     * @param saved empty if the earlier process has left no record
     */
    record Restored(Optional<OutriderServerOverride> saved, Optional<ServerState> now) implements ServerEvent {}

    /**
     * A worker answers that this process has not watched.
     *
     * @param before the last reading of the previous worker
     * @param inWeightedPool whether the server's pool has or had the mark of the {@link RecognizableWeightScaler}
     */
    record NewWorker(Optional<ServerState> before, Optional<ServerState> now, boolean inWeightedPool)
            implements ServerEvent {}

    /** HAProxy was read in full. */
    record Read(Optional<ServerState> now) implements ServerEvent {}

    /** The plan was translated for a reading. That is repeated if this event shows an operator's command. */
    record Translated(ServerView view) implements ServerEvent {}

    /**
     * The commands are about to be chosen.
     *
     * @param isOurReplica whether the maintenance that was found at the start leaves its pool one server at most
     */
    record Compared(ServerView view, boolean isOurReplica) implements ServerEvent {}

    /** The plan has a weight for the server, which stands for none of its backends. */
    record Unlisted(BackendId poolsFirst) implements ServerEvent {}

    /** HAProxy's own check is held against the plan, once for each sync. */
    record Checked(ServerView view) implements ServerEvent {}

    record Sending(RuntimeApiCommand command, ServerView view) implements ServerEvent {}

    record Accepted(RuntimeApiCommand command, long nanos) implements ServerEvent {}

    /** HAProxy has refused to set the server's health, because it tracks another. */
    record Tracks() implements ServerEvent {}

    /** No more commands are sent for this plan and reading. */
    record Settled(ServerView view) implements ServerEvent {}

    /** A held server beside a primary was found serving. */
    record CameUp(long renewedAt, long nanos) implements ServerEvent {}

    /** The holds are being renewed. */
    record Renewed(long nanos) implements ServerEvent {}
}
