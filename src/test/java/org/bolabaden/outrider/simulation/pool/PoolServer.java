package org.bolabaden.outrider.simulation.pool;

import java.util.Collections;
import java.util.PriorityQueue;
import org.bolabaden.outrider.core.config.Backend;

/**
 * An application server with four workers and a queue, in which health checks wait as clients do. Times are seconds.
 */
final class PoolServer {
    static final double USUAL_COST = 0.05;
    private static final int WORKERS = 4;

    final Backend backend;
    private final PriorityQueue<Double> freeAt = new PriorityQueue<>(Collections.nCopies(WORKERS, 0.0));
    private double bucket;
    private double admittedAt;
    double slowdown = 1;
    double errorShare;
    double distance;
    double coldUntil;
    // It answers requests beyond so many a second with that status, at once.
    double rateLimit = Double.MAX_VALUE;
    int refusalStatus = 429;
    double burstSeconds = 1;
    boolean refuses;
    boolean hangs;
    boolean failsChecks;
    boolean failsFrontPage;
    boolean unreachable;

    PoolServer(Backend backend) {
        this.backend = backend;
    }

    /** Returns true if the rate limit lets a client's request in. */
    boolean admits(double now) {
        bucket = Math.max(0, bucket - (now - admittedAt) * rateLimit);
        admittedAt = now;
        boolean admitted = bucket < burstSeconds * rateLimit;
        bucket += admitted ? 1 : 0;
        return admitted;
    }

    /** Returns how long the response takes. A request whose client will have left before its turn costs no work. */
    double respond(double now, double cost, double timeout) {
        double begin = Math.max(now, freeAt.element());
        if (hangs || unreachable || begin > now + timeout) {
            return Double.POSITIVE_INFINITY;
        }
        double end = begin + cost * slowdown * Math.max(1, (coldUntil - now) / 2);
        freeAt.remove();
        freeAt.add(end);
        return end - now + distance;
    }

    /** Returns true if a health check and a client would both be served now. */
    boolean couldServe(double now) {
        return !refuses && !hangs && !failsChecks && !unreachable && errorShare < 1 && freeAt.element() < now + 2;
    }

    void liftRateLimit() {
        rateLimit = Double.MAX_VALUE;
    }

    void recover() {
        slowdown = 1;
        errorShare = 0;
        refuses = false;
        hangs = false;
        failsChecks = false;
        failsFrontPage = false;
        unreachable = false;
    }
}
