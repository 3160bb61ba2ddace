package org.bolabaden.outrider.core.health.weights;

/** How often one server fails a request, and the evidence that its peers fail less often. All times are seconds. */
final class ServerErrorRateTracker {
    private static final double MEMORY = 5;
    private static final double LONG_MEMORY = 30;
    private static final double MIN_SHARE = 0.002;
    // The logarithm of the odds against chance. Beside flawless peers, it takes four failures within some forty
    // requests.
    private static final double CERTAINTY = 12;

    private final Ewma recent = new Ewma();
    private final Ewma lasting = new Ewma();
    private double answered;
    private double failed;
    private double evidence;

    void add(ServerTrafficSample sample, double elapsed) {
        answered = (double) sample.answered();
        failed = (double) sample.failed();
        recent.fade(elapsed / MEMORY + Math.min(elapsed, answered / 100));
        recent.add(failed, answered + failed);
        lasting.fade(elapsed / LONG_MEMORY);
        lasting.add(failed, answered + failed);
        evidence *= Math.exp(-elapsed / LONG_MEMORY);
    }

    /**
     * Weighs the last reading against that rate of failures, by a cumulative sum of likelihood ratios.
     *
     * @return true if chance does not explain the server's failures. One burst, as from a restarted worker, never does
     */
    boolean provesWorseThan(double peers) {
        double usual = Math.clamp(peers, MIN_SHARE, 0.99);
        double worse = Math.min(3 * usual + 0.08, (1 + usual) / 2);
        double odds = failed * Math.log(worse / usual) + answered * Math.log((1 - worse) / (1 - usual));
        evidence = Math.clamp(evidence + Math.min(odds, 0.6 * CERTAINTY), 0, 1.2 * CERTAINTY);
        return evidence >= CERTAINTY;
    }

    /** Returns the share of the last seconds' requests that failed. It fades to 0 without requests. */
    double rate() {
        return recent.sum() / (recent.count() + 1);
    }

    /** Returns the failures of the last half minute. */
    Ewma lasting() {
        return lasting;
    }
}
