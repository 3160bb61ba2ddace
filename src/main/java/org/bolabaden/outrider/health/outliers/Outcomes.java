package org.bolabaden.outrider.health.outliers;

import org.bolabaden.outrider.support.observe.ResponseTimes;

/**
 * What became of some visitors' requests.
 *
 * @param failed requests that ended with an error
 * @param unanswered requests that visitors gave up or still wait for; a late answer takes one back, so a short span can
 *     have fewer than 0
 */
record Outcomes(long answered, long failed, long unanswered, ResponseTimes times) {
    static final Outcomes NONE = new Outcomes(0, 0, 0);

    Outcomes(long answered, long failed, long unanswered) {
        this(answered, failed, unanswered, ResponseTimes.NONE);
    }

    Outcomes plus(Outcomes other) {
        return new Outcomes(
                answered + other.answered,
                failed + other.failed,
                unanswered + other.unanswered,
                times.plus(other.times));
    }

    long bad() {
        return failed + Math.max(0, unanswered);
    }

    long requests() {
        return answered + bad();
    }

    /** The share of the requests that failed or got no answer; 0 without requests. */
    double badShare() {
        return bad() == 0 ? 0 : (double) bad() / requests();
    }

    /** Such as {@code 7 of 10 requests failed}. */
    @Override
    public String toString() {
        String how = unanswered <= 0 ? "failed" : failed == 0 ? "got no answer" : "failed or got no answer";
        return bad() + " of " + requests() + " requests " + how;
    }
}
