package org.bolabaden.outrider.features.fleet.discovery.routes;

import org.bolabaden.outrider.core.health.probe.FailureReason;

/**
 * Why a node's copy of a site would fail some clients, even if a check through its Traefik passes. Only that node can
 * see it.
 */
public enum CopyUnreadyReason {
    /** Docker is stopping a container of the site, or has stopped one that Traefik still uses. */
    STOPPING(FailureReason.STOPPING),
    /** A container has just started, and has not answered yet. */
    STARTING(FailureReason.STARTING),
    /** Traefik gives clients to a container of {@code docker compose run}. */
    ONE_OFF(FailureReason.ONE_OFF),
    /** Traefik gives clients to several containers, and one of them takes no connections. */
    REPLICA_FAILS(new FailureReason(FailureReason.Kind.REFUSED, "one_replica"));

    @SuppressWarnings("ImmutableEnumChecker") // A record of strings.
    private final FailureReason reason;

    CopyUnreadyReason(FailureReason reason) {
        this.reason = reason;
    }

    /** Returns what stands for the copy's checks while it is passed over. */
    public FailureReason reason() {
        return reason;
    }
}
