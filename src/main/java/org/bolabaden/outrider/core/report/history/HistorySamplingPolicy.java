package org.bolabaden.outrider.core.report.history;

import java.time.Duration;

/** Decides how often the history samples the node, so that it stays cheap beside the health checks. Pure. */
final class HistorySamplingPolicy {
    /** The shortest pause between two iterations. */
    static final Duration INTERVAL = Duration.ofSeconds(2);

    private static final int BACKENDS_PER_INTERVAL = 500;
    private static final int MAX_INTERVALS = 15;
    // While all is well and no event comes, a sample finds nothing new. So only every fourth is taken, or fewer among
    // many backends. The pause stays below the longest gap that the uptime counts.
    private static final int RESTING_INTERVALS = 4;
    private static final int BACKENDS_PER_RESTING_INTERVAL = 64;
    private static final int MAX_RESTING_INTERVALS = 3 * RESTING_INTERVALS;

    /** What one iteration does. */
    enum Step {
        SAMPLE,
        /** Reads only the counters of requests, so that the last minute's traffic stays current. */
        COUNT_TRAFFIC,
        SKIP
    }

    private HistorySamplingPolicy() {}

    /**
     * Returns what an iteration does if the last sample had no fault.
     *
     * @param quietIterations the iterations since the last event, this one included
     */
    static Step whileHealthy(int quietIterations, int backends) {
        int resting = Math.clamp(backends / BACKENDS_PER_RESTING_INTERVAL, RESTING_INTERVALS, MAX_RESTING_INTERVALS);
        if (quietIterations <= RESTING_INTERVALS || quietIterations % resting == 0) {
            return Step.SAMPLE;
        }
        return quietIterations % RESTING_INTERVALS == 0 ? Step.COUNT_TRAFFIC : Step.SKIP;
    }

    /** Returns the pause after a sample of so many backends. */
    static Duration afterSample(int backends) {
        return INTERVAL.multipliedBy(Math.clamp(backends / BACKENDS_PER_INTERVAL, 1, MAX_INTERVALS));
    }
}
