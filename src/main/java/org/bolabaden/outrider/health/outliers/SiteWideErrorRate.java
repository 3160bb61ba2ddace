package org.bolabaden.outrider.health.outliers;

import java.util.Optional;

/**
 * The latest requests of a site of which many fail, while no backend is to blame. It is a measurement, and counts Outrider's own requests
 * too. Whether the site is gone is judged at the front door.
 *
 * @param most whether at least half of the requests failed or got no answer
 * @param answered false if the requests only got no answer, as long polls and uploads do
 * @param words such as {@code 7 of 10 requests failed}
 */
public record SiteWideErrorRate(boolean most, boolean answered, String words) {
    private static final int FEWEST = 5;

    static Optional<SiteWideErrorRate> of(RequestOutcomes latest) {
        boolean most = latest.badShare() >= 0.5;
        boolean errors = latest.failed() >= Math.max(FEWEST, OutlierDetector.SUSPICIOUS_SHARE * latest.requests());
        return errors || (most && latest.bad() >= FEWEST)
                ? Optional.of(new SiteWideErrorRate(most, errors, latest.toString()))
                : Optional.empty();
    }
}
