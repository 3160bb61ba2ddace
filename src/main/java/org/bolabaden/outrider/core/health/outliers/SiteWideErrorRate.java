package org.bolabaden.outrider.core.health.outliers;

import java.util.Optional;

/**
 * The latest requests of a site of which many fail, while no backend is to blame. It is a measurement, and counts
 * Outrider's own requests too. Whether the site is gone is judged at the front door.
 *
 * @param mostFail whether at least half of the requests failed or got no response
 * @param answered false if the requests only got no response, as long polls and uploads do
 * @param text such as {@code 7 of 10 requests failed}
 */
public record SiteWideErrorRate(boolean mostFail, boolean answered, String text) {
    private static final int MIN_FAILURES = 5;

    static Optional<SiteWideErrorRate> of(RequestOutcomes latest) {
        boolean mostFail = latest.badShare() >= 0.5;
        boolean errors =
                latest.failed() >= Math.max(MIN_FAILURES, OutlierDetector.SUSPICIOUS_SHARE * latest.requests());
        return errors || (mostFail && latest.bad() >= MIN_FAILURES)
                ? Optional.of(new SiteWideErrorRate(mostFail, errors, latest.toString()))
                : Optional.empty();
    }
}
