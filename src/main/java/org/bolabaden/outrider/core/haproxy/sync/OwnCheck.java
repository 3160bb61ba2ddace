package org.bolabaden.outrider.core.haproxy.sync;

import java.time.Duration;
import java.util.OptionalLong;
import org.bolabaden.outrider.core.haproxy.desired.HealthCheckTypeDetector;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;

/**
 * What has been learnt of HAProxy's own check of a server, and when we have overruled it. Immutable.
 *
 * @param tracks whether the server takes its state from another
 * @param quick whether the check brings it back between two renewals of a hold
 * @param markedDownAt when we last restarted the count of its rise
 * @param foundUpAt when it was found up since the last renewal
 */
record OwnCheck(boolean tracks, boolean quick, OptionalLong markedDownAt, OptionalLong foundUpAt, Dispute dispute) {
    static final OwnCheck NONE = new OwnCheck(false, false, OptionalLong.empty(), OptionalLong.empty(), Dispute.NONE);

    // After a longer gap, a server that has come up shows that we were late, and not that its check is too quick.
    private static final long USUAL_GAP = Duration.ofMillis(400).toNanos();

    boolean cannotHold() {
        return tracks || quick;
    }

    OwnCheck tracking() {
        return new OwnCheck(true, quick, markedDownAt, foundUpAt, dispute);
    }

    OwnCheck tooQuick() {
        return new OwnCheck(tracks, true, markedDownAt, foundUpAt, dispute);
    }

    OwnCheck markedDown(OptionalLong nanos) {
        return new OwnCheck(tracks, quick, nanos, foundUpAt, dispute);
    }

    OwnCheck with(Dispute next) {
        return new OwnCheck(tracks, quick, markedDownAt, foundUpAt, next);
    }

    /** The comparison that follows holds the server down in place of a renewal, so its next gap begins now. */
    OwnCheck foundUp(long renewedAt, long nanos) {
        boolean inUsualGap = nanos - foundUpAt.orElse(renewedAt) <= USUAL_GAP;
        return new OwnCheck(tracks, quick || inUsualGap, markedDownAt, OptionalLong.of(nanos), dispute);
    }

    OwnCheck renewed(boolean held, long nanos) {
        return new OwnCheck(tracks, quick, held ? OptionalLong.of(nanos) : markedDownAt, OptionalLong.empty(), dispute);
    }

    /** A new worker may have other checks. */
    OwnCheck inNewWorker() {
        return new OwnCheck(false, false, OptionalLong.empty(), foundUpAt, dispute);
    }

    /** Returns true if the check can have brought the server up since it was marked down. */
    boolean mayHaveRisen(ServerView view, ServerState now) {
        return view.row()
                .map(row -> now.checkEnabled()
                        && !HealthCheckTypeDetector.failed(row)
                        && (markedDownAt.isEmpty()
                                || view.nanos() - markedDownAt.getAsLong()
                                        >= view.reading()
                                                .files()
                                                .timings()
                                                .minRise(view.ref(), view.actual())
                                                .toNanos()))
                .orElse(true);
    }
}
