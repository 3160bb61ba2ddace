package org.bolabaden.outrider.core.health.weights;

import java.util.Optional;

/**
 * Decides when the local servers share their clients with the others. All times are seconds.
 *
 * <p>They share once requests queue there. What they got done at that moment tells how many requests they can work on
 * at once. They are preferred again when the whole pool's requests would fit into that, or when the others have no
 * room. Each return that proves wrong doubles the wait for the next.
 */
final class SpilloverController {
    private static final double LASTING = 1;
    // Traefik's counts come in lumps, so its rate has to stay low for this long.
    private static final double LASTING_EASE = 4;
    // Its few readings also overstate the time without a queue, and with that the workers.
    private static final double MARGIN = 0.8;
    private static final double FIRST_WAIT = 20;
    private static final double FIRST_RETRY = 10;
    private static final double MAX_WAIT = 640;
    // At this part of the rate at which they fell behind, the peak is over even if its pages were heavier than usual.
    private static final double PAST_THE_PEAK = 0.6;
    // At this part of it they are about idle, and the first return does not wait.
    private static final double IDLE = 0.3;

    private Optional<String> shares = Optional.empty();
    private double queuedFor;
    private double easedFor;
    private double sinceChange = MAX_WAIT;
    private double wait = FIRST_WAIT;
    private double retry;
    private boolean inVain;
    private double fullRate;
    private double workers;

    /**
     * What is known of the local servers.
     *
     * @param queue the evidence that requests queue at each of them, by their times or their checks
     * @param busy true if the checks of all of them time out
     * @param time how long a request takes there now; 0 if that is not known
     * @param unloaded how long one takes without a queue
     * @param rate the whole pool's responses a second
     * @param served those of them that are no failures
     */
    record Load(Optional<String> queue, boolean busy, double time, double unloaded, double rate, double served) {}

    /**
     * Returns why the local servers share their clients; empty if they do not.
     *
     * @param noRoom true if the others have turned out to have no room
     */
    Optional<String> next(Load load, LocalQueueingEvidence evidence, boolean noRoom, double elapsed) {
        sinceChange += elapsed;
        queuedFor = load.queue().isPresent() ? queuedFor + Math.min(elapsed, LASTING / 2) : 0;
        boolean watched = evidence.status() != LocalQueueingEvidence.Status.UNWATCHED;
        if (shares.isEmpty()) {
            reason(load, evidence).filter(_ -> !noRoom).ifPresent(why -> begin(load, why));
            return shares;
        }
        if (watched) {
            // A copy that was busy from its first client on has never shown its time without a queue. The others show
            // it now.
            workers = Math.clamp(fullRate * load.unloaded(), 1, workers);
        }
        double open = load.rate() * load.time();
        boolean fits = watched ? open <= MARGIN * workers || load.rate() <= PAST_THE_PEAK * fullRate : open <= workers;
        easedFor = fits ? easedFor + elapsed : 0;
        boolean eased = fits && (!watched || easedFor >= LASTING_EASE);
        double due = load.rate() <= IDLE * fullRate ? wait - FIRST_WAIT : wait;
        if (noRoom || (queuedFor == 0 && sinceChange >= (eased ? due : MAX_WAIT))) {
            retry = noRoom ? Math.clamp(2 * retry, FIRST_RETRY, MAX_WAIT) : 0;
            inVain = noRoom;
            change(Optional.empty());
        }
        return shares;
    }

    private Optional<String> reason(Load load, LocalQueueingEvidence evidence) {
        if (sinceChange < retry) {
            return Optional.empty();
        }
        Optional<String> lasting = load.queue().filter(_ -> queuedFor >= LASTING);
        return switch (evidence.status()) {
            case PROVEN -> Optional.of(evidence.evidence());
            case UNWATCHED -> lasting;
            case DOUBTED -> lasting.filter(_ -> load.busy());
            case NO_ROOM -> Optional.empty();
        };
    }

    private void begin(Load load, String why) {
        wait = sinceChange < 3 * FIRST_WAIT && !inVain ? Math.min(2 * wait, MAX_WAIT) : FIRST_WAIT;
        retry = sinceChange < retry + MAX_WAIT ? retry : 0;
        fullRate = load.served();
        workers = Math.max(1, fullRate * Math.min(load.unloaded(), load.time()));
        easedFor = 0;
        change(Optional.of(why));
    }

    private void change(Optional<String> next) {
        shares = next;
        sinceChange = 0;
    }
}
