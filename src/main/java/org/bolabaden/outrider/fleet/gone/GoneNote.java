package org.bolabaden.outrider.fleet.gone;

import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.fleet.docker.ContainerState;
import org.bolabaden.outrider.fleet.docker.UnreadyContainer;

/**
 * A node's statement that it has served a name, and does not now.
 *
 * @param since when the name went, or when its container was removed
 * @param why a sentence for the operator, in Docker's words if it has any
 * @param container the name of the container; empty if it is not known
 */
public record GoneNote(RouteClaimKey key, GoneReason reason, Instant since, String why, String container) {

    private static final String NOT_RESTORED = "the node was restored without its container";
    private static final String VANISHED = " was removed, while the rest of its Compose project runs";

    /**
     * Returns a name that a restored node has yet to get back. It counts as stopped, which the peers of every release
     * know.
     */
    public static GoneNote notRestored(RouteClaimKey key, Instant now) {
        return new GoneNote(key, GoneReason.STOPPED, now, NOT_RESTORED, "");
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
                vanished.map(container -> "its container " + container + VANISHED)
                        .orElse("its container was removed"),
                "");
    }

    boolean hasVanished() {
        return why.endsWith(VANISHED);
    }

    public boolean isNotRestored() {
        return why.equals(NOT_RESTORED);
    }

    public boolean hasNeverStarted() {
        return ContainerState.isNeverStarted(why);
    }

    public boolean isStarting() {
        return why.endsWith(UnreadyContainer.STARTING);
    }

    boolean isPruned() {
        return why.endsWith(ContainerState.PRUNED);
    }

    /** Returns true if the container has crashed, and Docker has removed it at once. */
    boolean isRemovedCrash() {
        return reason == GoneReason.CRASHED && container.isEmpty();
    }
}
