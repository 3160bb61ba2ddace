package org.bolabaden.outrider.features.fleet.gone;

import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.features.fleet.docker.ContainerState.Detail;

/**
 * A node's statement that it has served a name, and does not now.
 *
 * @param since when the name went, or when its container was removed
 * @param why a sentence for the operator, in Docker's words if it has any
 * @param container the name of the container; empty if it is not known
 */
public record GoneNote(
        RouteClaimKey key, GoneReason reason, Instant since, String why, String container, Detail detail) {

    public GoneNote(RouteClaimKey key, GoneReason reason, Instant since, String why) {
        this(key, reason, since, why, "", Detail.NONE);
    }

    /**
     * Returns a name that a restored node has yet to get back. It counts as stopped, which the peers of every release
     * know.
     */
    public static GoneNote notRestored(RouteClaimKey key, Instant now) {
        return new GoneNote(
                key, GoneReason.STOPPED, now, "the node was restored without its container", "", Detail.NOT_RESTORED);
    }

    /**
     * Returns a name whose container was removed. One that has vanished from a running project gives up its claim all
     * the same.
     */
    static GoneNote removed(RouteClaimKey key, Instant since, Optional<String> vanished) {
        return new GoneNote(
                key,
                GoneReason.REMOVED,
                since,
                vanished.map(container -> "its container " + container
                                + " was removed, while the rest of its Compose project runs")
                        .orElse("its container was removed"),
                "",
                vanished.isPresent() ? Detail.VANISHED : Detail.NONE);
    }

    boolean hasVanished() {
        return detail == Detail.VANISHED;
    }

    public boolean isNotRestored() {
        return detail == Detail.NOT_RESTORED;
    }

    public boolean hasNeverStarted() {
        return detail == Detail.NEVER_STARTED;
    }

    public boolean isStarting() {
        return detail == Detail.STARTING;
    }

    boolean isPruned() {
        return detail == Detail.PRUNED;
    }

    /** Returns true if the container has crashed, and Docker has removed it at once. */
    boolean isRemovedCrash() {
        return reason == GoneReason.CRASHED && container.isEmpty();
    }
}
