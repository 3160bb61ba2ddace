package org.bolabaden.outrider.core.haproxy.traffic;

import java.time.Instant;
import org.bolabaden.outrider.core.config.values.BackendId;

/** Hears what HAProxy's counters show. It is called on the thread that reads them, and must not block. */
public interface TrafficCountersListener {
    /** Called when clients' requests to the backend give a sign of a fault. */
    void suspected(BackendId backend, PassiveCheckSignal signal);

    /** Called when the backend has answered a client at some time after the given one. */
    default void answered(BackendId backend, Instant after) {}

    /** Called after each reading. */
    default void counted() {}
}
