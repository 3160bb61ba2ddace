package org.bolabaden.outrider.core.haproxy.sessions;

import java.time.Instant;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.decision.Failover;

/**
 * Receives what HAProxy did about a new primary: {@link Failover.Kind#APPLIED} when new sessions go there, and
 * {@link Failover.Kind#SESSIONS_CUT} for each former primary once it has no sessions and can get none. It is called on
 * the threads that talk to HAProxy and must not block; its exceptions are reported as faults of their loops.
 */
@FunctionalInterface
public interface PrimarySwitchListener {
    /** Records a step of the service's failover, with the backend that it concerns and a detail for operators. */
    void noted(ServiceName service, Failover.Kind kind, Instant at, String backend, String detail);
}
