package org.bolabaden.outrider.features.outputs.render;

import java.time.Duration;

/**
 * Decides when the files are rendered next. A change of the registry or the settings is rendered at once. So is a
 * change of a primary, because a proxy that starts from the file must not offer an earlier one. Verdicts are collected,
 * so that a mass failure is one rewrite and a flapping backend cannot make the proxies reread a file all the time.
 * Without any change everything is still compared regularly, since other programs may change the files. Pure.
 *
 * @param lastRun when the files were last rendered
 * @param configuredAt when the oldest unrendered change of the registry, the settings or a primary came; 0 if there is
 *     none
 * @param verdictAt when the oldest unrendered change of a verdict came; 0 if there is none
 * @param undecided true if a backend waits for its first check, so that files rendered now would take it for dead
 * @param first true if nothing was rendered since the start, so that the files still hold the last known state
 * @param awaitsNodes true if the routes of some other node are not known yet, so that files rendered now would lack
 *     them
 * @param services how many services the plan has
 */
public record RenderSchedule(
        long lastRun,
        long configuredAt,
        long verdictAt,
        boolean undecided,
        boolean first,
        boolean awaitsNodes,
        int services) {
    /** The time value that means that no change is waiting. */
    public static final long NEVER = 0;

    /**
     * How long a rendering waits for first checks. A first check takes some milliseconds, and at most its timeout when
     * the backend hangs.
     */
    static final Duration FOR_FIRST_CHECKS = Duration.ofMillis(300);

    /**
     * What each service adds to that wait. Among thousands, a verdict takes longer to reach a plan, and a file that
     * missed it would be rendered and checked a second time.
     */
    private static final Duration FOR_EACH_SERVICE = Duration.ofNanos(200_000);

    /**
     * How long the first rendering waits for first checks, which take a whole interval for many backends. Until then
     * the files keep all backends that served.
     */
    static final Duration FOR_FIRST_CHECKS_AT_START = Duration.ofSeconds(30);

    /** How long the first rendering waits for the routes of the other nodes, which may be starting too. */
    static final Duration FOR_NODES_AT_START = Duration.ofSeconds(10);

    static final Duration COLLECTING = Duration.ofMillis(100);
    /**
     * The minimum time between two rewrites for verdicts. Traefik forgets the results of its own checks whenever its
     * file changes.
     */
    static final Duration BETWEEN_REWRITES = Duration.ofSeconds(2);

    static final Duration COMPARE_INTERVAL = Duration.ofSeconds(10);

    /** Creates a schedule that waits for no other node. */
    public RenderSchedule(long lastRun, long configuredAt, long verdictAt, boolean undecided, boolean first) {
        this(lastRun, configuredAt, verdictAt, undecided, first, false, 0);
    }

    /** Returns a copy that makes a rendering due, as if the settings had changed at {@code now}. */
    RenderSchedule at(long now) {
        return new RenderSchedule(lastRun, now, verdictAt, undecided, first, awaitsNodes, services);
    }

    /**
     * Returns the schedule after new inputs were submitted.
     *
     * @param configured true if the registry, the settings or a primary have changed
     * @param awaits whether a backend waits for its first check
     */
    public RenderSchedule submitted(boolean configured, boolean awaits, long now) {
        return new RenderSchedule(
                lastRun,
                configured && configuredAt == NEVER ? now : configuredAt,
                verdictAt == NEVER ? now : verdictAt,
                awaits,
                first,
                awaitsNodes,
                services);
    }

    /** Returns the schedule with a note of whether the routes of some other node are still unknown. */
    RenderSchedule awaiting(boolean nodes) {
        return new RenderSchedule(lastRun, configuredAt, verdictAt, undecided, first, nodes, services);
    }

    /** Returns the schedule for a plan of so many services. */
    RenderSchedule among(int count) {
        return new RenderSchedule(lastRun, configuredAt, verdictAt, undecided, first, awaitsNodes, count);
    }

    /** Returns a copy whose next rendering waits for no first check, unless it is the first since the start. */
    RenderSchedule urgent(long now) {
        return at(now - forFirstChecks());
    }

    private long forFirstChecks() {
        return FOR_FIRST_CHECKS.toNanos() + services * FOR_EACH_SERVICE.toNanos();
    }

    /** Returns a copy that records a rendering begun at {@code now}, with no changes left waiting. */
    public RenderSchedule ran(long now) {
        return new RenderSchedule(now, NEVER, NEVER, undecided, false, awaitsNodes, services);
    }

    /** Returns when the next rendering is due, in nanoseconds on the clock of the other methods' arguments. */
    public long due() {
        if (first && undecided) {
            return lastRun + FOR_FIRST_CHECKS_AT_START.toNanos();
        }
        if (first && awaitsNodes) {
            return lastRun + FOR_NODES_AT_START.toNanos();
        }
        long due = lastRun + COMPARE_INTERVAL.toNanos();
        if (configuredAt != NEVER) {
            due = Math.min(due, undecided ? configuredAt + forFirstChecks() : configuredAt);
        }
        if (verdictAt != NEVER) {
            due = Math.min(due, Math.max(verdictAt + COLLECTING.toNanos(), lastRun + BETWEEN_REWRITES.toNanos()));
        }
        return due;
    }
}
