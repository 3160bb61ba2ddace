package org.bolabaden.outrider.core.health.weights;

/**
 * What a request at one server costs its client, in seconds, and the share that follows from it. Pure.
 *
 * @param forFailures the cost of the failures that its peers would not have had
 */
record RequestCost(double time, double forFailures, PoolRequestTotals peers) {
    // A server counts as at most this much worse than its peers, so that sparing it never makes their clients give up
    // too.
    private static final double MAX_DETOUR = 1.5;
    private static final double FAILURE_SECONDS = 5;
    // A lowered server has recovered when it takes no more than this many times as long as its peers.
    private static final double RECOVERED = 1.3;
    private static final double BETTER_THAN_NEEDED = 2;
    // A queue costs more at a slow server, so that one gets this part of what it could do.
    private static final double WITHOUT_A_QUEUE = 0.7;

    static RequestCost of(double time, double failureRate, PoolRequestTotals peers) {
        return new RequestCost(time, failureRate * Math.max(FAILURE_SECONDS, 10 * peers.unloaded()), peers);
    }

    /**
     * Returns the share that the server deserves. At twice its peers' time it can do half their work, and gets no more.
     * It gets far less while they have room.
     */
    double deserved() {
        double able = bounded(time) > RECOVERED * peers.time() + PoolRequestTotals.NEGLIGIBLE
                ? WITHOUT_A_QUEUE * (peers.time() + PoolRequestTotals.NEGLIGIBLE / 2) / bounded(time)
                : BETTER_THAN_NEEDED;
        return Math.min(able, Math.pow(peers.limit() / bounded(time + forFailures), 3));
    }

    /** Returns by how many seconds a client is better off here than at the peers. */
    double advantage() {
        return peers.limit() - bounded(time + forFailures);
    }

    boolean isMostlyFailures() {
        return forFailures > Math.max(0, time - peers.time());
    }

    private double bounded(double seconds) {
        return Math.min(seconds, MAX_DETOUR + 3 * peers.unloaded());
    }
}
