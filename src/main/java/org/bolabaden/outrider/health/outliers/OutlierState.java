package org.bolabaden.outrider.health.outliers;

import java.time.Duration;
import java.time.Instant;
import org.bolabaden.outrider.support.time.Backoff;

/** The state of a backend that is distrusted because visitors' requests failed there. */
sealed interface OutlierState {
    /** Returns the reason for the suspicion, for operators. */
    String evidence();

    /** Returns how often the backend has been ejected since it was last trusted. */
    int ejections();

    /**
     * The backend gets a small share of the requests, so that its results can be compared with its twins'.
     *
     * @param suspected when the service's results became suspicious
     */
    record Trial(Instant suspected, Instant since, int ejections, String evidence) implements OutlierState {
        private static final int FAILURES_NEEDED = 4;
        private static final int REQUESTS_NEEDED = 10;
        // A backend that serves most of its requests only loses weight, which the pool can take back when it needs it.
        private static final double EJECTED_SHARE = 0.5;
        // To be ejected, a suspected backend must fail at this many times its twins' rate. While they are compared it
        // gets a twelfth of the requests. So if a quarter of all requests would fail anywhere, the twins fail at more
        // than an eighth of its rate, and it is not blamed.
        private static final int TIMES_WORSE = 8;

        /**
         * Returns true if the suspect fails far more often than its twins. The twins must have had most of the
         * requests; otherwise the weights are not in force, or visitors choose their backend.
         */
        static boolean convicts(RequestOutcomes suspect, RequestOutcomes twins) {
            return suspect.bad() >= FAILURES_NEEDED
                    && suspect.badShare() >= EJECTED_SHARE
                    && twins.requests() >= Math.max(REQUESTS_NEEDED, 2 * suspect.requests())
                    && suspect.badShare() >= TIMES_WORSE * twins.badShare();
        }

        /**
         * Returns true if the twins fail too, now that they get the suspected backend's requests. The fault then lies
         * in the requests, and not in that backend.
         */
        static boolean blamesTheRequests(RequestOutcomes twins) {
            return twins.bad() >= FAILURES_NEEDED && TIMES_WORSE * twins.badShare() > 1;
        }

        boolean acquits(RequestOutcomes suspect, Instant now) {
            return (suspect.requests() >= REQUESTS_NEEDED && suspect.badShare() < OutlierDetector.SUSPICIOUS_SHARE)
                    || now.isAfter(since.plus(RecentRequestOutcomes.KEPT));
        }
    }

    /**
     * The backend gets no requests while a twin is up.
     *
     * @param byFrontPage true if the backend also fails Outrider's request for its front page. That request can then
     *     show its recovery; otherwise only visitors' requests can
     */
    record Ejection(Instant since, int ejections, boolean byFrontPage, String evidence) implements OutlierState {
        private static final Backoff TERMS = new Backoff(Duration.ofSeconds(10), Duration.ofSeconds(320));

        /**
         * Returns when the ejected backend is tried again. Trying it with visitors' requests makes some of them fail,
         * so the wait doubles with each such ejection, up to a limit, unless its twins fail too.
         */
        Instant end(boolean twinsFailToo) {
            return since.plus(byFrontPage || twinsFailToo ? TERMS.first() : TERMS.after(ejections));
        }
    }
}
