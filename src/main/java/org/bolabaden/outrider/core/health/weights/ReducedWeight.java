package org.bolabaden.outrider.core.health.weights;

import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.Percent;

/**
 * The part of its weight that a server keeps.
 *
 * @param evidence such as {@code slow: 260 ms, the others 52 ms}
 * @param rest present if the server also rests, and gets requests only to show its recovery: the time in which equal
 *     servers get one request each
 */
public record ReducedWeight(Percent percent, String evidence, Optional<Duration> rest, Ground ground) {
    /** A server rests only while so many others serve, so that the loss of one leaves the pool a server. */
    public static final int OTHERS_FOR_A_REST = 2;

    /** What the server loses weight for. */
    public enum Ground {
        SLOW,
        FAILING,
        /** It is suspected of failing, and may be ejected. */
        ON_TRIAL,
        /** It is no longer slow or failing. */
        RETURNING,
        OTHER
    }

    public ReducedWeight(Percent percent, String why) {
        this(percent, why, Optional.empty(), Ground.OTHER);
    }

    /** Returns true if the server loses weight because its requests fail. */
    public boolean isForErrors() {
        return ground == Ground.FAILING || ground == Ground.ON_TRIAL;
    }

    /** Returns the evidence with what it means for the server. */
    public String why() {
        return ground == Ground.ON_TRIAL
                ? "on trial with a reduced weight, and may be ejected as an outlier, because " + evidence
                : evidence;
    }

    /** Returns true if the server is no longer slow or failing. */
    public boolean isReturning() {
        return ground == Ground.RETURNING;
    }
}
