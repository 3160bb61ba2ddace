package org.bolabaden.outrider.core.health.probe.engine;

import java.util.concurrent.TimeUnit;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;

/**
 * Reports when checks hit a resource limit of this process, and when that has been over for a while. Such a check is
 * made later, and counts against no backend. Confined to the loop's thread, except for the {@linkplain #shortage
 * shortage}.
 */
final class ResourceLimitReporter {
    /** The event is created in advance, reason included, because on a JVM loading a class takes a descriptor too. */
    private static final Event LIMITED = Event.warn("probe_limited").reason("health checks hit an OS resource limit");

    private static final Event UNLIMITED = Event.info("probe_unlimited");

    /** A limit counts as over after this quiet time, so that a limit which is hit now and then is reported once. */
    private static final long QUIET = TimeUnit.SECONDS.toNanos(10);

    private final EventSink events;
    private final ProbeCounters counters;
    private final FileDescriptorShortage shortage;
    private boolean limited;
    private long lastMet;
    private long postponed;

    ResourceLimitReporter(EventSink events, ProbeCounters counters, FileDescriptorShortage shortage) {
        this.events = events;
        this.counters = counters;
        this.shortage = shortage;
    }

    /** Records that no descriptor was left for a check. */
    void outOfDescriptors(String what, long now) {
        shortage.seen(now);
        met(what, now);
    }

    /** Records that a check had to be put off because of a limit. */
    void met(String what, long now) {
        counters.postponed();
        postponed++;
        lastMet = now;
        if (!limited) {
            limited = true;
            events.emit(LIMITED.reason(what));
        }
    }

    /** Returns true if the check failed on an unreadable file, and a lack of descriptors may be the cause. */
    boolean mayHaveCaused(CheckConnection connection, FailureReason failure) {
        return failure.isOfOwnFile() && shortage.mayHaveCaused(connection.openedNanos);
    }

    /** Reports the end of the limit once no check has hit it for a while. */
    void checkRecovery(long now) {
        if (limited && now - lastMet > QUIET) {
            limited = false;
            events.emit(UNLIMITED.reason("no resource limit was hit for " + TimeUnit.NANOSECONDS.toSeconds(QUIET)
                    + " s; " + postponed + " health checks had been postponed, and none counted as a failure"));
            postponed = 0;
        }
    }
}
