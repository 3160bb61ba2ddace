package org.bolabaden.outrider.core.haproxy.sync;

import org.bolabaden.outrider.core.haproxy.socket.Ticker;

/**
 * Says when HAProxy is next asked for its worker, and when it is read in full. Confined to the reconcile loop's thread.
 */
final class HaproxyPollSchedule {
    private static final long MILLI = 1_000_000;
    private static final long PID_CHECK = 250 * MILLI;
    static final long FULL_PASS = 2_000 * MILLI;
    // Reading this many servers takes HAProxy some 50 ms in which it answers no client, so more are read less often.
    private static final int SERVERS_PER_PAUSE = 5_000;
    // The pause between readings is bounded, because the metrics drop statistics that are ten seconds old.
    private static final int MAX_PAUSES = 4;
    static final long RETRY = 100 * MILLI;
    // New plans go before a full reading, which takes milliseconds, but may delay it by at most this long.
    private static final long MAX_DEFERRAL = 250 * MILLI;
    // The plan is applied again after this time: commands that the old worker accepts within some 10 ms of the reload
    // signal are lost.
    private static final long REPLAY = 50 * MILLI;
    private static final int REPLAYS = 2;

    private final Ticker ticker;
    private int replaysLeft;
    private long pause = FULL_PASS;
    private long pidCheckAt;
    private long fullPassAt;

    HaproxyPollSchedule(Ticker ticker) {
        this.ticker = ticker;
    }

    long nanosToNext() {
        long from = ticker.nanos();
        return Math.min(pidCheckAt - from, fullPassAt - from);
    }

    long nanosToFullPass() {
        return fullPassAt - ticker.nanos();
    }

    boolean isFullPassDue(long now) {
        return now - fullPassAt >= 0;
    }

    boolean isPidCheckDue(long now) {
        return now - pidCheckAt >= 0;
    }

    /** Returns true if a full pass that is due may be put off until a new plan has been applied. */
    boolean mayDefer(long now) {
        return !isReplaying() && now - fullPassAt < MAX_DEFERRAL;
    }

    /** Returns true if the worker is so new that the plan has to be applied again. */
    boolean isReplaying() {
        return replaysLeft > 0;
    }

    void pidChecked() {
        pidCheckAt = ticker.inStep(PID_CHECK) + ticker.nanos();
    }

    void readInFull(int servers) {
        pause = Math.clamp(servers / SERVERS_PER_PAUSE, 1, MAX_PAUSES) * FULL_PASS;
        fullPassAt = (isReplaying() ? REPLAY : ticker.inStep(pause)) + ticker.nanos();
        replaysLeft = Math.max(0, replaysLeft - 1);
        pidChecked();
    }

    /** Ends the replays if a pass over many servers has outlasted them, and has sent no command that could be lost. */
    void replayedWithoutCommands(long began) {
        if (ticker.nanos() - began > REPLAYS * REPLAY) {
            replaysLeft = 0;
            fullPassAt = ticker.inStep(pause) + ticker.nanos();
        }
    }

    void workerChanged() {
        replaysLeft = REPLAYS;
        fullPassAt = ticker.nanos() + REPLAY;
    }
}
