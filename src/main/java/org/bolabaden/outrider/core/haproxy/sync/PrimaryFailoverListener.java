package org.bolabaden.outrider.core.haproxy.sync;

import java.util.Map;
import org.bolabaden.outrider.core.haproxy.desired.SinglePrimaryBackends;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;

/** Receives the changes in single-primary pools, on the reconcile loop's thread. Must not block. */
public interface PrimaryFailoverListener {
    /** A listener that ignores everything. */
    PrimaryFailoverListener NONE = new PrimaryFailoverListener() {};

    /** Called with the servers that may have sessions in each single-primary pool, before HAProxy gets the commands. */
    default void setDesired(SinglePrimaryBackends pools) {}

    /**
     * Called when a reading of HAProxy shows that a pool has switched.
     *
     * @param sessions how many sessions each server had when it was taken out
     */
    default void switched(PrimarySwitchDetector.Switch change, Map<ServerRef, Integer> sessions) {}

    /** Called when a new worker answers without an outage in between, so that the previous one is now an old worker. */
    default void reloaded() {}
}
