package org.bolabaden.outrider.core.health.weights;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.bolabaden.outrider.support.time.Backoff;

/** What the {@link RefusalGuard} remembers of one server. All times are seconds on the guard's clock. */
final class ServerRefusalHistory {
    private static final Backoff WAITS = new Backoff(Duration.ofMinutes(1), Duration.ofMinutes(16));
    // If no shift was undone for so long after a wait, the next wait is the shortest again.
    private static final double FORGIVEN_AFTER = 600;
    private static final double RECENT_REQUESTS = 20;
    private static final double CONTROL_REQUESTS = 100;
    // No other server can do much worse than one that fails this share of its requests, or so many in a row.
    private static final double BROKEN_SHARE = 0.9;
    private static final double BROKEN_STREAK = 5;

    private RefusalCounts window = RefusalCounts.NONE;
    private double unanswered;
    private RefusalCounts baseline = RefusalCounts.NONE;
    private RefusalCounts recent = RefusalCounts.NONE;
    private RefusalCounts control = RefusalCounts.NONE;
    private double streak;
    private double atFullLoad;
    private boolean relieved;
    private int undone;
    private double keptUntil;
    private Optional<String> kept = Optional.empty();

    static RefusalCounts sum(
            Collection<ServerRefusalHistory> some, Function<ServerRefusalHistory, RefusalCounts> counts) {
        return some.stream().map(counts).reduce(RefusalCounts.NONE, RefusalCounts::plus);
    }

    /** Returns which part of both groups' requests the first group has; 0 without requests. */
    static double part(
            List<ServerRefusalHistory> some,
            List<ServerRefusalHistory> others,
            Function<ServerRefusalHistory, RefusalCounts> counts) {
        double requests = sum(some, counts).requests();
        return requests > 0 ? requests / (requests + sum(others, counts).requests()) : 0;
    }

    void add(RefusalCounts counts, long newlyUnanswered) {
        window = window.plus(counts);
        unanswered += (double) newlyUnanswered;
    }

    /** Judges the server by the open window, in which it had less than its share of the load or not. */
    void update(boolean nowRelieved, double now) {
        double hung = Math.max(0, unanswered);
        RefusalCounts lost = window.plus(new RefusalCounts(hung, hung));
        recent = recent.followedBy(lost, RECENT_REQUESTS);
        streak = lost.refused() < lost.requests() ? 0 : streak + lost.requests();
        if (relieved && nowRelieved) {
            control = control.followedBy(lost, CONTROL_REQUESTS);
        } else {
            control = RefusalCounts.NONE;
            atFullLoad = recent.atLeast(1);
        }
        relieved = nowRelieved;
        kept = kept.filter(_ -> now < keptUntil);
    }

    /** Adds the open window to the baseline, of which that part is kept. */
    void learn(double part) {
        baseline = new RefusalCounts(part * baseline.refused(), part * baseline.requests()).plus(window);
    }

    void closeWindow() {
        window = RefusalCounts.NONE;
        unanswered = 0;
    }

    /** Forgets the latest requests of a server that goes out. Its baseline and its wait still hold when it returns. */
    void leave() {
        closeWindow();
        recent = RefusalCounts.NONE;
        streak = 0;
        relieved = false;
    }

    /** Takes the latest requests for the baseline. */
    void restartBaseline() {
        baseline = recent;
    }

    /** Has the server keep its load, for twice as long as the last time. */
    void keep(double refusedShare, double now) {
        undone = now > keptUntil + FORGIVEN_AFTER ? 1 : undone + 1;
        long wait = WAITS.after(undone).toSeconds();
        keptUntil = now + (double) wait;
        kept = Optional.of("it keeps its load for up to " + wait + " s, because the other servers answered "
                + Math.max(1, Math.round(100 * refusedShare)) + "% of their requests with 4xx or 5xx when they got it");
    }

    /** Ends the wait, and does not hold it against the next shift. */
    void release() {
        undone = 0;
        kept = Optional.empty();
    }

    Optional<String> kept() {
        return kept;
    }

    boolean isKeptAt(double now) {
        return kept.isPresent() && now < keptUntil;
    }

    boolean isRelieved() {
        return relieved;
    }

    boolean failsNearlyAll() {
        return recent.share() >= BROKEN_SHARE;
    }

    /** Returns true if the server has lost its load, and no client would gain by going back to it. */
    boolean isWrittenOff() {
        return relieved && isBroken();
    }

    boolean isBroken() {
        return failsNearlyAll() || streak >= BROKEN_STREAK;
    }

    RefusalCounts window() {
        return window;
    }

    /** Returns the responses of the time before the shift. */
    RefusalCounts baseline() {
        return baseline;
    }

    /** Returns the latest requests. Those without a response count as refused. */
    RefusalCounts recent() {
        return recent;
    }

    /** Returns the requests that the server has had since it was relieved. */
    RefusalCounts control() {
        return control;
    }

    /** Returns the share of requests that were certainly lost here just before the server was relieved. */
    double atFullLoad() {
        return atFullLoad;
    }
}
