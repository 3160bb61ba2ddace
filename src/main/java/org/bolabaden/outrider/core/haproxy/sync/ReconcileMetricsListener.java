package org.bolabaden.outrider.core.haproxy.sync;

import java.time.Duration;

/**
 * Receives what the {@link HaproxyReconcileLoop} does, for metrics. It is called on the reconcile loop's thread and
 * must not block; its exceptions are reported as faults of that loop.
 */
public interface ReconcileMetricsListener {
    /** A listener that ignores everything. */
    ReconcileMetricsListener NONE = new ReconcileMetricsListener() {};

    /** HAProxy answers, and was made to match the plan if there is one. */
    default void up() {}

    /** Called at each attempt at which HAProxy does not answer. */
    default void down() {}

    /**
     * Called after commands were sent to HAProxy.
     *
     * @param accepted how many commands HAProxy carried out
     * @param refused how many it refused
     */
    default void commands(int accepted, int refused) {}

    /** Called when this many settings in HAProxy were found changed although the plan was not. */
    default void drift(int settings) {}

    /**
     * Called when a plan is proven to be in force.
     *
     * @param sequence the plan's number
     * @param sinceCause the time from the plan's cause to the proof; if it superseded other plans, from the earliest
     *     cause
     * @param commands how many commands it took; 0 if HAProxy matched already
     */
    default void applied(long sequence, Duration sinceCause, int commands) {}
}
