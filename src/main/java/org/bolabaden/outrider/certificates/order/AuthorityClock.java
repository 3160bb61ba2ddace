package org.bolabaden.outrider.certificates.order;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * The time by which certificates are judged: the authority's once it has told it, else this node's. So a node whose clock is wrong orders
 * neither early nor late, takes a new certificate for valid, and tells its peers instants that they can compare with their own.
 */
public final class AuthorityClock implements InstantSource {
    // A Date header has whole seconds, and was some time on its way.
    private static final Duration SAME_TIME = Duration.ofSeconds(30);

    private final InstantSource own;
    private volatile Duration offset = Duration.ZERO;

    public AuthorityClock(InstantSource own) {
        this.own = own;
    }

    @Override
    public Instant instant() {
        return own.instant().plus(offset);
    }

    /** The authority has just said that this is the time; empty: there is no word of an authority. */
    void set(Optional<Instant> theirs) {
        offset = theirs.filter(time -> differ(own.instant(), time))
                .map(time -> Duration.between(own.instant(), time))
                .orElse(Duration.ZERO);
    }

    static boolean differ(Instant one, Instant other) {
        return Duration.between(one, other).abs().compareTo(SAME_TIME) > 0;
    }
}
