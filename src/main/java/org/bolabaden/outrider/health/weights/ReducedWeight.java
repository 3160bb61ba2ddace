package org.bolabaden.outrider.health.weights;

import java.time.Duration;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.values.Percent;

/**
 * The part of its weight that a server keeps.
 *
 * @param why the evidence, such as {@code slow: 260 ms, the others 52 ms}
 * @param rest present if the server also rests, and gets requests only to show its recovery: the time in which equal
 *     servers get one request each
 */
public record ReducedWeight(Percent percent, String why, Optional<Duration> rest) {
    /** A server rests only while so many others serve, so that the loss of one leaves the pool a server. */
    public static final int OTHERS_FOR_A_REST = 2;

    /** The beginning of the reason of a server that loses weight for its latency. */
    public static final String SLOW = "slow: ";

    static final String ON_TRIAL = "on trial with a reduced weight, and may be ejected as an outlier, because ";
    static final String FAILURES = "% of its requests fail, while the others fail ";
    static final String RETURNING = "its weight is being restored gradually";

    public ReducedWeight(Percent percent, String why) {
        this(percent, why, Optional.empty());
    }

    /** Returns true if the server loses weight because its requests fail. */
    public boolean isForErrors() {
        return why.startsWith(ON_TRIAL) || why.contains(FAILURES);
    }

    /** Returns the reason without what the lowered weight means for the server. */
    public String evidence() {
        return why.startsWith(ON_TRIAL) ? why.substring(ON_TRIAL.length()) : why;
    }

    /** Returns true if the server is no longer slow or failing. */
    public boolean isReturning() {
        return why.equals(RETURNING);
    }
}
