package org.bolabaden.outrider.health.outliers;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.config.registry.BackendId;

/**
 * The finding that a service's visitors get errors, and no twin backend does better.
 *
 * @param whole true if most requests fail and Outrider's own request for the front page does too
 * @param evidence the explanation for operators
 */
record FailingSite(boolean whole, String evidence) {
    // A site counts as failing only after this time, so that the comparison of twins can blame one backend first.
    private static final Duration LASTING = Duration.ofSeconds(3);
    private static final Duration REMEMBERED = Duration.ofSeconds(30);
    private static final int LATEST = 20;
    private static final int FAILURES_NEEDED = 5;
    // The fewest unanswered requests that by themselves mark a site as failing. Fewer may be one visitor's uploads.
    private static final int UNANSWERED_NEEDED = 10;

    /**
     * Decides from visitors' latest requests whether a site is failing; empty if it is not. Unanswered requests may be
     * long polls or uploads, so they count only if Outrider's own request for the front page fails too, or if three
     * quarters of all requests failed or got no answer.
     *
     * @param since when the results became suspicious
     */
    static Optional<FailingSite> of(
            RecentOutcomes recent, Set<BackendId> serving, FrontPages pages, Instant since, Instant now) {
        Outcomes latest = recent.latest(LATEST, serving);
        if (now.isBefore(since.plus(LASTING)) || latest.bad() < FAILURES_NEEDED) {
            return Optional.empty();
        }
        if (latest.badShare() >= 0.5 && pages.failing().keySet().containsAll(serving)) {
            return Optional.of(
                    new FailingSite(true, latest + ", and " + pages.failing().get(Collections.min(serving))));
        }
        boolean errors =
                latest.failed() >= Math.max(FAILURES_NEEDED, ServiceWatch.SUSPICIOUS_SHARE * latest.requests());
        boolean silence = latest.badShare() >= 0.75 && latest.unanswered() >= UNANSWERED_NEEDED;
        boolean goesOn = recent.since(now.minus(REMEMBERED), serving).bad() > 0;
        return (errors || silence) && goesOn
                ? Optional.of(new FailingSite(false, latest.toString()))
                : Optional.empty();
    }
}
