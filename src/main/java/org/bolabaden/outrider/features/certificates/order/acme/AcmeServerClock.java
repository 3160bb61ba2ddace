package org.bolabaden.outrider.features.certificates.order.acme;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * The time by which certificates are judged: the CA's once it is known, else this node's. So a node whose clock
 * is wrong orders neither early nor late, accepts a new certificate as valid, and reports times to its peers that they
 * can compare with their own.
 */
public final class AcmeServerClock implements InstantSource {
    // Smaller differences are ignored, because a Date header has only whole seconds and takes time to arrive.
    private static final Duration SAME_TIME = Duration.ofSeconds(30);

    private final InstantSource own;
    private volatile Duration offset = Duration.ZERO;

    public AcmeServerClock(InstantSource own) {
        this.own = own;
    }

    @Override
    public Instant instant() {
        return own.instant().plus(offset);
    }

    /**
     * Adjusts the clock to the time that the CA has just reported. An empty value resets it to this node's time.
     */
    public void set(Optional<Instant> theirs) {
        offset = theirs.filter(time -> differ(own.instant(), time))
                .map(time -> Duration.between(own.instant(), time))
                .orElse(Duration.ZERO);
    }

    static boolean differ(Instant one, Instant other) {
        return Duration.between(one, other).abs().compareTo(SAME_TIME) > 0;
    }
}
