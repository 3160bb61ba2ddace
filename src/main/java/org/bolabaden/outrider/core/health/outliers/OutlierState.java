package org.bolabaden.outrider.core.health.outliers;

import java.time.Duration;
import java.time.Instant;
import org.bolabaden.outrider.support.time.Backoff;

/** The state of a backend that is distrusted because clients' requests failed there. */
sealed interface OutlierState {
    /** Returns the reason for the suspicion, for operators. */
    String evidence();

    /** Returns how often the backend has been ejected since it was last trusted. */
    int ejections();

    /**
     * The backend gets a small share of the requests, so that its results can be compared with its copies'.
     *
     * @param suspected when the service's results became suspicious
     */
    record Trial(Instant suspected, Instant since, int ejections, String evidence) implements OutlierState {
        private static final int FAILURES_NEEDED = 4;
        private static final int REQUESTS_NEEDED = 10;
        // A backend that serves most of its requests only loses weight, which the pool can take back when it needs it.
        private static final double EJECTED_SHARE = 0.5;
        // To be ejected, a suspected backend must fail at this many times its copies' rate. While they are compared it
        // gets a twelfth of the requests. So if a quarter of all requests would fail anywhere, the copies fail at more
        // than an eighth of its rate, and it is not blamed.
        private static final int TIMES_WORSE = 8;

        /**
         * Returns true if the suspect fails far more often than its copies. The copies must have had most of the
         * requests; otherwise the weights are not in force, or clients choose their backend.
         */
        static boolean convicts(RequestOutcomes suspect, RequestOutcomes copies) {
            return suspect.bad() >= FAILURES_NEEDED
                    && suspect.badShare() >= EJECTED_SHARE
                    && copies.requests() >= Math.max(REQUESTS_NEEDED, 2 * suspect.requests())
                    && suspect.badShare() >= TIMES_WORSE * copies.badShare();
        }

        /**
         * Returns true if the copies fail too, now that they get the suspected backend's requests. The fault then lies
         * in the requests, and not in that backend.
         */
        static boolean blamesTheRequests(RequestOutcomes copies) {
            return copies.bad() >= FAILURES_NEEDED && TIMES_WORSE * copies.badShare() > 1;
        }

        boolean acquits(RequestOutcomes suspect, Instant now) {
            return (suspect.requests() >= REQUESTS_NEEDED && suspect.badShare() < OutlierDetector.SUSPICIOUS_SHARE)
                    || now.isAfter(since.plus(RecentRequestOutcomes.KEPT));
        }
    }

    /**
     * The backend gets no requests while a copy is up.
     *
     * @param byFrontPage true if the backend also fails Outrider's request for its front page. That request can then
     *     show its recovery; otherwise only clients' requests can
     */
    record Ejection(Instant since, int ejections, boolean byFrontPage, String evidence) implements OutlierState {
        private static final Backoff TERMS = new Backoff(Duration.ofSeconds(10), Duration.ofSeconds(320));

        /**
         * Returns when the ejected backend is tried again. Trying it with clients' requests makes some of them fail,
         * so the wait doubles with each such ejection, up to a limit, unless its copies fail too.
         */
        Instant end(boolean copiesFailToo) {
            return since.plus(byFrontPage || copiesFailToo ? TERMS.first() : TERMS.after(ejections));
        }
    }
}
