package org.bolabaden.outrider.core.health.weights;

/**
 * A server that is slow after its start may have a cold cache, which only clients fill. So if it stays slow, it gets
 * most of its share for a minute, and for as long as each minute makes it quicker. All times are seconds.
 */
final class WarmUp {
    static final double SHARE = 0.8;

    // Most servers warm up by time alone, and are better spared until then.
    private static final double AFTER = 30;
    private static final double PERIOD = 60;
    private static final double QUICKER = 0.9;

    private boolean mayBeCold;
    private double wholeFor;
    private double slowFor;
    private double coldTime;
    private double timeToBeat;
    private double judgedAt;
    private boolean on;

    /** Notes that the server has joined a running pool. */
    void started() {
        mayBeCold = true;
    }

    void whole(double elapsed) {
        on = false;
        slowFor = 0;
        wholeFor += elapsed;
        mayBeCold &= wholeFor < PERIOD;
    }

    /** Takes a step in which the server has less than its share, and that mean time. */
    void lowered(boolean onlySlow, double time, double elapsed) {
        slowFor = mayBeCold && onlySlow ? slowFor + elapsed : 0;
        if (slowFor < AFTER) {
            on = false;
        } else if (!on || slowFor >= judgedAt + PERIOD) {
            coldTime = on ? coldTime : time;
            mayBeCold = !on || time <= timeToBeat;
            on = mayBeCold;
            timeToBeat = QUICKER * time;
            judgedAt = slowFor;
        }
    }

    boolean isOn() {
        return on;
    }

    /** Returns how long a request took before the warm-up, when there was no queue. */
    double coldTime() {
        return coldTime;
    }
}
