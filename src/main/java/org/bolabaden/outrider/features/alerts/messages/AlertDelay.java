package org.bolabaden.outrider.features.alerts.messages;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The times that follow from a receiver's {@code alert_after}. The delay takes no account of why a site is away, so an
 * update, a backup and a reboot are all alike. Pure.
 */
record AlertDelay(Duration length) {
    /** Docker restarts a container within this time, if it does at all. */
    static final Duration AFTER_CRASH = Duration.ofSeconds(15);

    // Noticing a fault and agreeing on the sender take about this long, which is a part of the delay.
    private static final Duration OVERHEAD = Duration.ofSeconds(10);
    private static final Duration MAX_RECOVERY = Duration.ofMinutes(2);

    boolean isSet() {
        return length.isPositive();
    }

    /** Returns how long this node must have known of a fault. */
    Duration untilAlert() {
        return Collections.max(List.of(length.minus(OVERHEAD), Duration.ZERO));
    }

    /** Returns how long a reported fault must stay away before its end is reported. */
    Duration untilRecovery() {
        return Collections.min(List.of(length, MAX_RECOVERY));
    }

    /** Returns how long a fault must stay away for its delay to start again. */
    Duration untilReset() {
        return untilRecovery().dividedBy(2);
    }
}
