package org.bolabaden.outrider.health.weights;

import java.util.Optional;

/**
 * Decides when the local servers share their visitors with the others. All times are seconds.
 *
 * <p>They share once requests queue there. What they got done at that moment tells how many requests they can work on at once. They are
 * preferred again when the whole pool's requests would fit into that. Each return that proves wrong doubles the wait for the next.
 */
final class LocalPreference {
    private static final double LASTING = 1;
    private static final double FIRST_WAIT = 20;
    private static final double LONGEST_WAIT = 640;

    private Optional<String> shares = Optional.empty();
    private double queuedFor;
    private double sinceChange = LONGEST_WAIT;
    private double wait = FIRST_WAIT;
    private double workers;

    /**
     * What is known of the local servers.
     *
     * @param queue the evidence that requests queue at each of them
     * @param time how long a request takes there now; 0 if that is not known
     * @param unloaded how long one takes without a queue
     * @param rate the whole pool's responses a second
     */
    record Load(Optional<String> queue, double time, double unloaded, double rate) {}

    /** Returns why the local servers share their visitors; empty if they do not. */
    Optional<String> next(Load load, double elapsed) {
        sinceChange += elapsed;
        queuedFor = load.queue().isPresent() ? queuedFor + Math.min(elapsed, LASTING / 2) : 0;
        if (shares.isEmpty() && queuedFor >= LASTING) {
            wait = sinceChange < 3 * FIRST_WAIT ? Math.min(2 * wait, LONGEST_WAIT) : FIRST_WAIT;
            workers = Math.max(1, load.rate() * Math.min(load.unloaded(), load.time()));
            change(load.queue());
        } else if (shares.isPresent()
                && queuedFor == 0
                && sinceChange >= (load.rate() * load.time() <= workers ? wait : LONGEST_WAIT)) {
            change(Optional.empty());
        }
        return shares;
    }

    private void change(Optional<String> next) {
        shares = next;
        sinceChange = 0;
    }
}
