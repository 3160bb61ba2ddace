package org.bolabaden.outrider.render;

import java.time.Duration;

/**
 * When files are rendered next. A change of the registry or the settings is rendered at once, and so is one of a primary: a
 * proxy that starts from the file must not offer an earlier one. Verdicts are collected, so that a mass failure is one
 * rewrite and a flapping backend cannot make the proxies reread a file all the time; and without any change everything is
 * compared again, since files change behind our back. Pure.
 *
 * @param lastRun when files were rendered last
 * @param configuredAt when the oldest change of registry, settings or a primary that is not rendered yet came; 0: none
 * @param verdictAt when the oldest change of a verdict that is not rendered yet came; 0: none
 * @param undecided whether a backend waits for its first check: files rendered now would take it for dead
 * @param first whether nothing was rendered since the start, so that what the files have is the last truth
 * @param awaitsNodes whether nobody knows yet what some other node serves: files rendered now would take it from visitors
 */
public record RenderSchedule(
        long lastRun, long configuredAt, long verdictAt, boolean undecided, boolean first, boolean awaitsNodes) {
    /** No such time. */
    public static final long NEVER = 0;

    /** A first check takes some milliseconds, and at most its timeout when the backend hangs. */
    static final Duration FOR_FIRST_CHECKS = Duration.ofMillis(300);

    /** The first checks of many backends take a whole interval. Until they are through, the files keep all who served. */
    static final Duration FOR_FIRST_CHECKS_AT_START = Duration.ofSeconds(30);

    /** They may be starting too. */
    static final Duration FOR_NODES_AT_START = Duration.ofSeconds(10);

    static final Duration COLLECTING = Duration.ofMillis(100);
    /** Traefik forgets what its own checks found whenever its file changes (FIELD-NOTES §4). */
    static final Duration BETWEEN_REWRITES = Duration.ofSeconds(2);

    static final Duration COMPARING = Duration.ofSeconds(10);

    /** One that waits for no other node. */
    public RenderSchedule(long lastRun, long configuredAt, long verdictAt, boolean undecided, boolean first) {
        this(lastRun, configuredAt, verdictAt, undecided, first, false);
    }

    /** The same, to be rendered as soon as after a change of the settings at that time. */
    RenderSchedule at(long now) {
        return new RenderSchedule(lastRun, now, verdictAt, undecided, first, awaitsNodes);
    }

    /**
     * The same when something else is wanted.
     *
     * @param configured whether the registry, the settings or a primary are others than before
     * @param awaits whether a backend waits for its first check
     */
    public RenderSchedule wanted(boolean configured, boolean awaits, long now) {
        return new RenderSchedule(
                lastRun,
                configured && configuredAt == NEVER ? now : configuredAt,
                verdictAt == NEVER ? now : verdictAt,
                awaits,
                first,
                awaitsNodes);
    }

    /** The same when it is known, or not, what the other nodes serve. */
    RenderSchedule awaiting(boolean nodes) {
        return new RenderSchedule(lastRun, configuredAt, verdictAt, undecided, first, nodes);
    }

    /** The same when a round begins. */
    public RenderSchedule ran(long now) {
        return new RenderSchedule(now, NEVER, NEVER, undecided, false, awaitsNodes);
    }

    /** When it is due, in the nanoseconds of the arguments. */
    public long due() {
        if (first && undecided) {
            return lastRun + FOR_FIRST_CHECKS_AT_START.toNanos();
        }
        if (first && awaitsNodes) {
            return lastRun + FOR_NODES_AT_START.toNanos();
        }
        long due = lastRun + COMPARING.toNanos();
        if (configuredAt != NEVER) {
            due = Math.min(due, undecided ? configuredAt + FOR_FIRST_CHECKS.toNanos() : configuredAt);
        }
        if (verdictAt != NEVER) {
            due = Math.min(due, Math.max(verdictAt + COLLECTING.toNanos(), lastRun + BETWEEN_REWRITES.toNanos()));
        }
        return due;
    }
}
