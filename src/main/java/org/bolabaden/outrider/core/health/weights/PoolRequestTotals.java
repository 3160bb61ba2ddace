package org.bolabaden.outrider.core.health.weights;

/** The results of several servers added up, so that each server's peers cost one subtraction. */
record PoolRequestTotals(
        double trust,
        double seconds,
        double scatters,
        double requests,
        double failures,
        double shares,
        double rates,
        double usuals,
        double queues,
        int whole) {
    /**
     * A server may take this many times as long as its peers, and {@link #NEGLIGIBLE} seconds more, before it counts as
     * slow.
     */
    static final double TOLERANCE = 1.4;

    static final double NEGLIGIBLE = 0.01;
    // A client who joins a queue also delays those behind him.
    private static final double QUEUEING = 1.3;
    static final PoolRequestTotals NONE = new PoolRequestTotals(0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

    /**
     * Returns one server's part. It counts by its share, since that is where shed clients would go.
     *
     * @param timed false if the server's time is no baseline
     * @param min the time with which it counts at least
     * @param max the time with which it counts at most
     */
    static PoolRequestTotals of(ServerWeightState server, boolean timed, double min, double max) {
        ServerLatencyTracker times = server.times();
        Ewma errors = server.errors().lasting();
        double share = server.share();
        double time = Math.max(min, Math.min(times.asPeer(), max));
        double unloaded = Math.min(times.usual(), time);
        double queue = server.queue().beyond(server.queue().rate() * unloaded);
        double trust = timed ? share * Math.min(1, times.samples() / 5) : 0;
        return new PoolRequestTotals(
                trust,
                trust * time,
                trust * times.scatter(),
                errors.count(),
                errors.sum(),
                share,
                share * server.errors().rate(),
                trust * unloaded,
                trust * queue,
                server.isWhole() ? 1 : 0);
    }

    PoolRequestTotals plus(PoolRequestTotals other) {
        return with(1, other);
    }

    PoolRequestTotals without(PoolRequestTotals other) {
        return with(-1, other);
    }

    private PoolRequestTotals with(int sign, PoolRequestTotals other) {
        return new PoolRequestTotals(
                trust + sign * other.trust,
                seconds + sign * other.seconds,
                scatters + sign * other.scatters,
                requests + sign * other.requests,
                failures + sign * other.failures,
                shares + sign * other.shares,
                rates + sign * other.rates,
                usuals + sign * other.usuals,
                queues + sign * other.queues,
                whole + sign * other.whole);
    }

    boolean hasTime() {
        return trust > 1e-3;
    }

    /** Returns the mean seconds of a request; 0 if there were none. */
    double time() {
        return hasTime() ? Math.max(0, seconds / trust) : 0;
    }

    /** Returns the mean seconds of a request that meets no queue. */
    double unloaded() {
        return hasTime() ? Math.clamp(usuals / trust, 0, time()) : 0;
    }

    /**
     * Returns the seconds above which another server's client is better off here. It rises steeply once these servers
     * have a queue.
     */
    double limit() {
        return TOLERANCE * time() + QUEUEING * (time() - unloaded()) + NEGLIGIBLE;
    }

    /** Returns how many requests queue at each server. */
    double queue() {
        return hasTime() ? queues / trust : 0;
    }

    boolean hasWholeShare() {
        return whole > 0;
    }

    double scatter() {
        return hasTime() ? scatters / trust : 1;
    }

    /** Returns the share of failed requests, now or lately. A few good requests do not prove that none fails. */
    double failing() {
        return Math.max((failures + 0.5) / (requests + 1), shares > 1e-3 ? rates / shares : 0);
    }
}
