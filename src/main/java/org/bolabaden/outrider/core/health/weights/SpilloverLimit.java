package org.bolabaden.outrider.core.health.weights;

import java.util.Optional;
import org.bolabaden.outrider.core.config.values.Percent;
import org.bolabaden.outrider.support.observe.ResponseTimes;

/**
 * Limits what another node's server gets of a busy local server's clients. All times are seconds.
 *
 * <p>The proxy gives each request to the server with the fewest open ones, which evens out the queues. But that server
 * has clients of its own, and must not drown with the local one. So it loses weight while requests wait long there or
 * fail.
 */
final class SpilloverLimit {
    private static final double MIN_SHARE = 0.02;
    private static final double RISE = 0.25;
    private static final double FALL = 0.5;
    // What a request may wait at the server, beyond its time without a queue.
    private static final double BEARABLE_WAIT = 1.2;
    // A time that all servers have together includes the local backlog.
    private static final double BEARABLE_TOGETHER = 2.5;
    // A server that had a queue from the start is not taken to need longer than this for a request.
    private static final double MAX_PAGE = 2;
    private static final int BATCH = 6;
    private static final double BEARABLE_FAILURES = 0.25;
    // Each change is a new plan, so a smaller one than this factor is not passed on.
    private static final double MIN_CHANGE = 1.3;

    private double share = 1;
    private double reported = 1;
    private ResponseTimes batch = ResponseTimes.NONE;
    private double unloaded = MAX_PAGE;
    private double earlierTime;
    private boolean failing;

    /**
     * Takes one step.
     *
     * @param times the server's responses since the last step
     * @param together true if the proxy counts all servers as one
     */
    void step(ServerWeightState server, ResponseTimes times, boolean together, double elapsed) {
        batch = batch.plus(times);
        if (batch.responses() >= BATCH) {
            unloaded = Math.min(unloaded, batch.seconds() / (double) batch.responses());
            batch = ResponseTimes.NONE;
        }
        double ahead =
                Math.max(0, server.queue().beyond(0)) / Math.max(server.queue().rate(), 2);
        double time = Math.max(server.times().isKnown() ? server.times().mean() : 0, ahead);
        boolean passing = time < 0.95 * earlierTime;
        double fall = time > 1.1 * earlierTime ? 2 * FALL : FALL;
        earlierTime += (time - earlierTime) * Math.min(1, elapsed / 4);
        failing = server.errors().rate() > BEARABLE_FAILURES;
        boolean full = time - unloaded > (together ? BEARABLE_TOGETHER : BEARABLE_WAIT);
        double change = failing || (full && !passing) ? -fall : full ? 0 : RISE;
        share = Math.clamp(share * Math.exp(change * elapsed), MIN_SHARE, 1);
        if (share == 1 || Math.max(share / reported, reported / share) >= MIN_CHANGE) {
            reported = share;
        }
    }

    /** Returns the part of its weight that the server keeps; empty if it keeps all. */
    Optional<ReducedWeight> lowered() {
        return reported == 1
                ? Optional.empty()
                : Optional.of(new ReducedWeight(
                        new Percent(Math.clamp(Math.round(100 * reported), 1, 99)),
                        failing
                                ? "many of its requests fail"
                                : "it gets less spillover traffic, because it" + " is busy too"));
    }

    /** Returns true if the server does no better although it gets next to nothing from here. */
    boolean isUsedUp() {
        return share <= MIN_SHARE;
    }
}
