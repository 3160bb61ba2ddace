package org.bolabaden.outrider.outliers;

import java.time.Duration;
import java.time.Instant;

/** The state of a backend that is distrusted because visitors' requests failed there. */
sealed interface Suspicion {
    /** Returns the reason for the suspicion, for operators. */
    String evidence();

    /** Returns how often the backend has been ejected since it was last trusted. */
    int ejections();

    /**
     * The backend gets a small share of the requests, so that its results can be compared with its twins'.
     *
     * @param suspected when the service's results became suspicious
     */
    record Trial(Instant suspected, Instant since, int ejections, String evidence) implements Suspicion {
        private static final int FAILURES_NEEDED = 4;
        private static final int REQUESTS_NEEDED = 10;
        // The suspect must fail this many times as often as its twins. In a trial it gets a twelfth of a visitor's
        // requests; if a quarter of those requests are bad in themselves, the twins still fail at more than an eighth
        // of its rate.
        private static final int TIMES_WORSE = 8;

        /**
         * Returns true if the suspect fails far more often than its twins. The twins must have had most of the
         * requests; otherwise the weights are not in force, or visitors choose their backend.
         */
        static boolean convicts(Outcomes suspect, Outcomes twins) {
            return suspect.bad() >= FAILURES_NEEDED
                    && suspect.badShare() >= ServiceWatch.SUSPICIOUS_SHARE
                    && twins.requests() >= Math.max(REQUESTS_NEEDED, 2 * suspect.requests())
                    && suspect.badShare() >= TIMES_WORSE * twins.badShare();
        }

        /** Returns true if the errors have followed the requests to the twins. */
        static boolean blamesTheRequests(Outcomes twins) {
            return twins.bad() >= FAILURES_NEEDED && TIMES_WORSE * twins.badShare() > 1;
        }

        boolean acquits(Outcomes suspect, Instant now) {
            return (suspect.requests() >= REQUESTS_NEEDED && suspect.badShare() < ServiceWatch.SUSPICIOUS_SHARE)
                    || now.isAfter(since.plus(RecentOutcomes.KEPT));
        }
    }

    /**
     * The backend gets no requests while a twin is up.
     *
     * @param byFrontPage true if Outrider's own request fails there, so that no visitor is needed to try it again
     */
    record Ejection(Instant since, int ejections, boolean byFrontPage, String evidence) implements Suspicion {
        private static final Duration FIRST_TERM = Duration.ofSeconds(10);
        private static final int MOST_DOUBLINGS = 5;

        /**
         * Returns when the backend is tried again. A trial costs visitors some requests, so each failed one doubles the
         * time.
         */
        Instant end(boolean twinsFailToo) {
            int doublings = byFrontPage || twinsFailToo ? 0 : Math.min(ejections - 1, MOST_DOUBLINGS);
            return since.plus(FIRST_TERM.multipliedBy(1L << doublings));
        }
    }
}
