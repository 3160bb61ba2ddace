package org.bolabaden.outrider.core.health.weights;

import org.bolabaden.outrider.support.observe.ResponseTimes;

/** How long one server takes for a request, and the evidence that its peers are faster. All times are seconds. */
final class ServerLatencyTracker {

    private static final double LONG_MEMORY = 30;
    // The recent mean rests on about SAMPLES requests, within these two times.
    private static final double MIN_MEMORY = 1;
    private static final double MAX_MEMORY = 4;
    private static final double SAMPLES = 15;
    private static final double USUAL_MEMORY = 600;
    private static final int SCATTER_READINGS = 100;
    private static final double MAX_SCATTER = 50;
    // The least evidence of slowness: so many slow readings, in which clients have lost so many times the peers' limit,
    // and so
    // many seconds. The first two grow with the scatter.
    private static final double SLOW_READINGS = 2;
    private static final double CERTAINTY = 15;
    private static final double MIN_EXCESS = 0.3;

    private final Ewma recent = new Ewma();
    private final Ewma steady = new Ewma();
    private final Ewma scatter = new Ewma();
    private final Ewma rejections = new Ewma();
    private double usual = Double.POSITIVE_INFINITY;
    private double rounding;
    private double silence;
    private double lastCount;
    private double lastSeconds;
    private double lastRounded;
    private double lastWorth;
    private int longReadings;
    private double excess;
    private double slowReadings;

    /**
     * Takes one reading.
     *
     * @param poolMean the mean time of all servers; 0 if it is not known yet
     * @param poolScatter the pool's {@link #scatter()}: the more the requests differ, the more of them make a mean
     */
    void add(ResponseTimes times, double elapsed, double poolMean, double poolScatter) {
        silence += elapsed;
        lastCount = (double) times.responses();
        double before = isKnown() ? mean() : poolMean;
        double surprise = surprise(times, before);
        lastSeconds = lastCount * before + surprise;
        if (lastCount > 0 && isLongPoll(surprise, before)) {
            rounding = 0;
            lastCount = 0;
            addScatter(MAX_SCATTER);
        }
        lastRounded = times.seconds();
        // A single request is half a reading. A long and full one, as from a proxy with many servers, is up to three.
        lastWorth = Math.min(lastCount / 2, Math.clamp(Math.min(4 * silence, lastCount / 4), 1, 3));
        double stretch = Math.max(1, 2 * poolScatter);
        recent.fade(elapsed / (MAX_MEMORY * Math.min(stretch, 2)));
        steady.fade(elapsed / LONG_MEMORY);

        rejections.fade(elapsed / MAX_MEMORY);
        excess *= Math.exp(-elapsed / LONG_MEMORY);
        slowReadings *= Math.exp(-elapsed / LONG_MEMORY);
        if (lastCount == 0) {
            return;
        }
        recent.fade(Math.min(Math.min(1, silence / MIN_MEMORY), lastCount / (SAMPLES * stretch)));
        recent.add(lastSeconds, lastCount);
        steady.fade(Math.min(silence / 3, lastCount / (50 * stretch)));
        steady.add(lastSeconds, lastCount);
        rejections.add((double) times.rejections(), lastCount);
        if (before > 0) {
            double off = surprise / (Math.max(before, mean()) + PoolRequestTotals.NEGLIGIBLE);
            addScatter(Math.min(MAX_SCATTER, off * off / lastCount));
        }
        if (steady.count() >= 10) {
            // The lowest of many means is too low, by about twice their error.
            double atMost = Math.max(
                    0, steady.mean() * (1 + 2 * Math.sqrt(scatter() / steady.count())) + times.blur() / steady.count());
            usual = atMost < usual ? atMost : usual + (atMost - usual) * Math.min(1, silence / USUAL_MEMORY);
        }
        silence = 0;
    }

    private void addScatter(double ofReading) {
        scatter.fade(1.0 / SCATTER_READINGS);
        scatter.add(ofReading, 1);
    }

    /** Returns by how much the reading exceeds the expected time, without what rounding explains. */
    private double surprise(ResponseTimes times, double expected) {
        double surprise = times.seconds() + rounding - lastCount * expected;
        if (lastCount == 0) {
            rounding = surprise;
            return 0;
        }
        rounding = Math.clamp(surprise, -times.blur(), times.blur());
        return Math.max(surprise - rounding, -lastCount * expected - times.blur());
    }

    /**
     * A leap of seconds is taken for the end of a long poll or an upload, unless it comes three times, and no quick
     * response came for half as long. It counts only as scatter. So the more long polls a pool has, the more evidence it
     * takes: under {@code leastconn}, the server that holds most of them gets no quick requests for a while.
     */
    private boolean isLongPoll(double surprise, double expected) {
        longReadings = expected > 0 && surprise > 1 + 5 * lastCount * expected ? longReadings + 1 : 0;
        return longReadings > 0 && (longReadings < 3 || silence < Math.max(1, surprise / lastCount / 2));
    }

    /**
     * Weighs the last reading against its peers, by two cumulative sums (CUSUM). One counts the seconds that clients
     * have lost, and the other the readings in which they lost any, since a few long requests can make up many seconds.
     *
     * @return true if chance does not explain how slow the server is
     */
    boolean provesSlowerThan(PoolRequestTotals peers, double caution) {
        double needed =
                caution * Math.max(MIN_EXCESS, CERTAINTY * peers.scatter() * (1 + peers.scatter()) * peers.limit());
        double readings = caution * (SLOW_READINGS + Math.min(10, 3 * peers.scatter()));
        double lost = lastSeconds - lastCount * peers.limit();
        if (lastCount > 0) {
            excess = Math.clamp(excess + Math.min(lost, 0.6 * needed), 0, 1.2 * needed);
            // Within the rounding, a reading only repeats the mean, which one long request may have raised.
            boolean assumed = lost > 0 && lastRounded <= lastCount * peers.limit();
            double slow = assumed ? 0 : lastWorth;
            slowReadings = Math.clamp(slowReadings + (lost > 0 ? slow : -Math.max(1, lastWorth)), 0, readings + 1);
        }
        return excess >= needed && slowReadings >= readings;
    }

    /** Returns true if requests take several times as long as they do without a queue, and clients feel it. */
    boolean exceeds(double unloaded) {
        return isKnown() && recent.count() >= 5 && mean() > 3 * unloaded + 0.1;
    }

    boolean isKnown() {
        return recent.count() > 0 && silence < 20;
    }

    double mean() {
        return Math.max(0, recent.mean());
    }

    /** Returns the mean of about the last fifty requests. */
    double steady() {
        return Math.max(0, steady.mean());
    }

    /** Returns the time with which others are compared. A few quick requests are no reason to expect more of them. */
    double asPeer() {
        double lacking = Math.max(0, 1 - recent.count() / SAMPLES);
        return mean() + lacking * Math.max(0, steady.mean() - mean());
    }

    /** Returns how many requests the mean rests on. */
    double samples() {
        return isKnown() ? recent.count() : 0;
    }

    /** Returns the lowest lasting mean of the last minutes; infinite if there were too few requests. */
    double usual() {
        return usual;
    }

    /**
     * Returns the variance of the requests' times over the square of their mean. A few readings are taken to hide a
     * wide one.
     */
    double scatter() {
        return (scatter.mean() * scatter.count() + 3) / (scatter.count() + 1);
    }

    /** Returns the share of the responses that have a status of 4xx. */
    double rejected() {
        return rejections.mean();
    }
}
