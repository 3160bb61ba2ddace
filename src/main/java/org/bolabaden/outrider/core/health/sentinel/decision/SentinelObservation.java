package org.bolabaden.outrider.core.health.sentinel.decision;

import java.time.Instant;
import java.util.Map;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelEvent;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * An observation for the tracker of a master; decisions depend on nothing else. The observations of one connection keep
 * their order, and end with {@link Lost} if the connection is lost. Any server can claim any Sentinel's id, so each
 * observation also carries the address that it came from.
 */
public sealed interface SentinelObservation {
    /** Returns when the observation arrived. */
    Instant at();

    /**
     * A connected and subscribed Sentinel has reported its view of the master.
     *
     * @param address where it is reached, as configured or as another Sentinel reported
     * @param others the other Sentinels that it knows, with their addresses
     */
    record Viewed(
            Instant at,
            SentinelId sentinel,
            Endpoint address,
            SentinelMasterReply reply,
            Map<SentinelId, Endpoint> others)
            implements SentinelObservation {
        public Viewed {
            others = Map.copyOf(others);
        }
    }

    /**
     * A sentinel published something.
     *
     * @param address where it is reached, as in {@link Viewed}
     */
    record Heard(Instant at, SentinelId sentinel, Endpoint address, SentinelEvent event)
            implements SentinelObservation {}

    /**
     * The connection to a Sentinel was lost, so its last view no longer counts.
     *
     * @param address where it was reached, as in {@link Viewed}
     */
    record Lost(Instant at, SentinelId sentinel, Endpoint address) implements SentinelObservation {}

    /**
     * A Redis answered ROLE.
     *
     * @param redis its backend's address in the registry
     * @param asked when it was asked: a response is as old as its request
     */
    record Answered(Instant at, Endpoint redis, RedisRole role, Instant asked) implements SentinelObservation {}

    /**
     * A step of a failover that the tracker cannot see itself, such as HAProxy cutting sessions.
     *
     * @param backend the backend that it concerns, as the registry names it
     * @param detail a note for operators
     */
    record Noted(Instant at, Failover.Kind kind, String backend, String detail) implements SentinelObservation {}

    /** An observation that only tells the tracker that time has passed. */
    record Ticked(Instant at) implements SentinelObservation {}
}
