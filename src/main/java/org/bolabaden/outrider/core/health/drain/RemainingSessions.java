package org.bolabaden.outrider.core.health.drain;

import java.util.Optional;

/**
 * The traffic that a drain's backends still have on one node.
 *
 * @param sessions how many sessions its proxies still have open to them; empty if they do not tell
 * @param serving whether they still get new sessions, because no other backend can serve or a proxy was not told yet
 */
public record RemainingSessions(Optional<Long> sessions, boolean serving) {
    /** Returns a copy with the number of sessions rounded up to one significant digit. */
    public RemainingSessions rounded() {
        return new RemainingSessions(sessions.map(RemainingSessions::rounded), serving);
    }

    private static long rounded(long sessions) {
        long unit = 1;
        while (sessions / unit >= 10) {
            unit *= 10;
        }
        return (sessions + unit - 1) / unit * unit;
    }
}
