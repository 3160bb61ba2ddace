package org.bolabaden.outrider.features.fleet.gone;

import java.util.Locale;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;

/**
 * One node's copy of a name that it does not serve now, as this node judges it.
 *
 * @param service the service that the name is, or was
 * @param replaced whether another container serves the name
 * @param forgotten whether {@code outrider forget} has ended this outage
 * @param drained whether the copy is drained, so that it is expected to stop
 */
public record GoneService(
        NodeName node, GoneNote note, ServiceName service, boolean replaced, boolean forgotten, boolean drained) {

    public RouteClaimKey name() {
        return note.key();
    }

    /** Returns true if the name is no longer wanted. */
    public boolean isEnded() {
        return forgotten || note.reason().isOnPurpose();
    }

    /** Returns true if clients want the name, and no container serves it. */
    public boolean isDown() {
        return !replaced && !isEnded();
    }

    /**
     * Returns true if the name is down or its container has failed, so that an operator has something to fix or to
     * forget.
     */
    boolean isFault() {
        return isDown() || (!isEnded() && note.reason() == GoneReason.CRASHED);
    }

    /** Returns true if the name's last container was removed, and that may have been an accident. */
    boolean hasVanished() {
        return note.hasVanished() && !replaced && !forgotten;
    }

    /** Returns true if the text is the name of the service or of the host. */
    boolean isCalled(String text) {
        return service.value().equalsIgnoreCase(text)
                || (name().hasHost() && name().host().equalsIgnoreCase(text))
                || (name().kind() == RouteClaimKey.Kind.PASSED && name().id().equals(text.toLowerCase(Locale.ROOT)));
    }

    /** Returns the text that tells this copy from all others of the fleet. */
    String copy() {
        return copyOf(node, name().id());
    }

    static String copyOf(NodeName node, String id) {
        return node + " " + id;
    }

    /** Returns why the copy is gone, with its node. */
    public String sentence() {
        return note.reason() == GoneReason.NODE_DEAD ? note.why() : "on " + node + ", " + note.why();
    }
}
