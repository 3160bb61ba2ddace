package org.bolabaden.outrider.report.frontdoor;

import java.time.Duration;
import java.time.Instant;
import org.bolabaden.outrider.apply.haproxy.HaproxyFrontends;

/**
 * Tells from a proxy's counters whether one client after the other fails, and none is served. That is the only evidence of an application
 * that Outrider's own request does not reach: a login answers in its place, or the kernel takes a connection for a frozen server. Time is an
 * argument. Not thread-safe.
 */
final class FailingClients {
    private static final int ENOUGH = 3;
    // A page that a visitor leaves ends many requests at once.
    private static final Duration LASTING = Duration.ofSeconds(5);
    // Failures that are further apart may be those of long polls.
    private static final Duration LONGEST_GAP = Duration.ofSeconds(10);

    private long failures;
    private Instant first = Instant.MIN;
    private Instant last = Instant.MIN;
    private HaproxyFrontends.Bytes carried = HaproxyFrontends.Bytes.NONE;
    private boolean serverSpeaks;

    void count(VisitorCounts grown, Instant now) {
        if (grown.served() > 0) {
            forget();
        } else if (grown.failed() > 0) {
            add(grown.failed(), now);
        }
    }

    /** Takes a port's totals. A server that has never sent anything, such as one for logs, owes no answer. */
    void carry(HaproxyFrontends.Bytes total, Instant now) {
        serverSpeaks |= total.toClients() > 0;
        if (total.toClients() != carried.toClients()) {
            forget();
        } else if (serverSpeaks
                && total.fromClients() > carried.fromClients()
                && total.sessions() > carried.sessions()) {
            add(1, now);
        }
        // HAProxy may count a session's bytes only at its end, and so in a later reading than the session.
        if (total.fromClients() != carried.fromClients() || total.toClients() != carried.toClients()) {
            carried = total;
        }
    }

    private void add(long more, Instant now) {
        if (!isRecent(now)) {
            failures = 0;
            first = now;
        }
        failures += more;
        last = now;
    }

    void forget() {
        last = Instant.MIN;
    }

    boolean keepFailing(Instant now) {
        return isRecent(now) && failures >= ENOUGH && !last.isBefore(first.plus(LASTING));
    }

    private boolean isRecent(Instant now) {
        return now.isBefore(last.plus(LONGEST_GAP));
    }
}
