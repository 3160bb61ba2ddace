package org.bolabaden.outrider.core.health.drain;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.DurationText;

/**
 * What one {@code outrider redeploy} claims while it runs: a lock on its services, and the form of maintenance mode in
 * which requests wait. It travels with the drains, but is never saved, so it ends with the Outrider that has it.
 *
 * <p>Only the container's node holds requests. The other nodes go on sending theirs there, so they need neither HAProxy
 * nor this release.
 *
 * @param locked the services that no other redeploy may take meanwhile
 * @param held the services whose requests wait at the node {@code by}
 * @param until when it ends unless it is renewed; empty for another node's, which lasts while that node reports it
 * @param returnListener HAProxy's listener, and this node's entry points to which it returns the requests; empty for
 *     another node's
 * @param limit present while this node's Traefik hands the requests to HAProxy
 */
public record SiteHold(
        String id,
        NodeName by,
        List<ServiceName> locked,
        List<ServiceName> held,
        Optional<Instant> until,
        Optional<HopConfig.Listener> returnListener,
        Optional<Limit> limit) {
    /** How many requests may wait at once. Each takes one of HAProxy's connections, and 64 kB. */
    public static final int MAX_WAITING = 1_000;

    /** How often a waiting request asks whether it may go on. Each time takes a line in HAProxy's file. */
    public static final int PAUSES = 50;

    private static final Duration MIN_LIMIT = Duration.ofSeconds(1);
    private static final Duration MAX_LIMIT = Duration.ofMinutes(5);

    public SiteHold {
        locked = List.copyOf(locked);
        held = List.copyOf(held);
    }

    /**
     * The time in which requests wait. Later ones get the maintenance page.
     *
     * @param paces how fast the requests of each service with a rate limit may leave
     * @param open true once they are leaving. New ones still pass HAProxy, so that they queue behind them
     */
    public record Limit(Instant start, Duration length, Map<ServiceName, ReleasePace> paces, boolean open) {

        public Limit {
            require(length);
        }

        public Limit opened() {
            return new Limit(start, length, paces, true);
        }

        /** Throws an {@link IllegalArgumentException} with a message for the operator if no hold may be that long. */
        public static Duration require(Duration length) {
            if (length.compareTo(MIN_LIMIT) < 0 || length.compareTo(MAX_LIMIT) > 0) {
                throw new IllegalArgumentException(
                        "the hold's limit is " + DurationText.of(length) + ", expected 1s to 5m");
            }
            return length;
        }

        /** Returns the end in seconds since 1970, rounded up, as HAProxy compares it. */
        public long endSecond() {
            return start.plus(length).getEpochSecond() + 1;
        }

        /** Returns the length of one pause. All pauses together outlast the limit. */
        public Duration pause() {
            return length.plusSeconds(2).dividedBy(PAUSES);
        }
    }

    /** Creates a hold that only locks. */
    public static SiteHold locking(String id, NodeName by, List<ServiceName> locked, List<ServiceName> held) {
        return new SiteHold(id, by, locked, held, Optional.empty(), Optional.empty(), Optional.empty());
    }

    public SiteHold endingAt(Instant end) {
        return new SiteHold(id, by, locked, held, Optional.of(end), returnListener, limit);
    }

    /** Returns a copy that can hold the requests of these services. */
    public SiteHold withHeld(List<ServiceName> services, Optional<HopConfig.Listener> listener) {
        return new SiteHold(id, by, locked, services, until, listener, limit);
    }

    public SiteHold limitedTo(Optional<Limit> time) {
        return new SiteHold(id, by, locked, held, until, returnListener, time);
    }

    /** Returns a copy that locks nothing and holds no request. The other nodes still send the requests here. */
    public SiteHold finished() {
        return new SiteHold(id, by, List.of(), held, until, returnListener, Optional.empty());
    }

    /** Returns true if both lock one service, and are not the same. */
    public boolean rivals(SiteHold other) {
        return !id.equals(other.id) && !Collections.disjoint(locked, other.locked);
    }

    boolean isOver(Instant now) {
        return until.filter(end -> !now.isBefore(end)).isPresent();
    }

    /** Returns true while requests wait, so that HAProxy needs the lease. */
    public boolean isWaiting() {
        return limit.filter(time -> !time.open()).isPresent();
    }

    /** Returns the text with which the names of its holding routers in Traefik begin. */
    public String traefikName() {
        return ":hold:" + id + (limit.filter(Limit::open).isPresent() ? ":open" : "");
    }
}
