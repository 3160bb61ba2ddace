package org.bolabaden.outrider.features.frontdoor.checks;

import java.time.Duration;
import java.time.Instant;
import org.bolabaden.outrider.core.haproxy.HaproxyFrontends;

/**
 * What a proxy's counters show of one request path's clients, without this node's own requests. Time is an argument.
 * Not thread-safe.
 */
final class PathTrafficTracker {
    // A page that a client leaves ends many requests at once.
    private static final Duration LASTING = Duration.ofSeconds(5);
    // Failures that are further apart may be those of long polls.
    private static final Duration MAX_GAP = Duration.ofSeconds(10);
    // A request that no reading has shown by then was not counted, and must not cancel a client's.
    private static final Duration OWED = Duration.ofSeconds(15);
    // Errors that come more often are usual for the site, as those of scanners are.
    private static final Duration WITHOUT_ERRORS = Duration.ofMinutes(10);

    private ClientRequestCounts total = ClientRequestCounts.NONE;
    private ClientRequestCounts own = ClientRequestCounts.NONE;
    private Instant ownUntil = Instant.MIN;
    private Instant servedAt = Instant.MIN;
    private Instant failedAt = Instant.MIN;
    private Instant errorAt = Instant.MIN;
    // The failures since a client was last served.
    private long run;
    private Instant runBegan = Instant.MIN;
    private boolean lost;
    private HaproxyFrontends.Bytes carried = HaproxyFrontends.Bytes.NONE;
    private boolean serverSpeaks;

    /** Takes a request of Outrider's that the next readings will show. */
    void discount(ClientRequestCounts request, Instant now) {
        own = now.isBefore(ownUntil) ? own.plus(request) : request;
        ownUntil = now.plus(OWED);
    }

    /** Takes the proxy's counters, and returns the clients' part of their growth. */
    ClientRequestCounts read(ClientRequestCounts next, Instant now) {
        ClientRequestCounts all = next.since(total);
        ClientRequestCounts grown = now.isBefore(ownUntil) ? all.minus(own) : all;
        own = own.minus(all);
        total = next;
        return grown;
    }

    void count(ClientRequestCounts grown, Instant now) {

        if (grown.failed() > 0) {
            fail(grown.failed(), now);
        }
        if (grown.served() > 0) {
            serve(now);
        }
    }

    /** Takes a port's totals. A server that has never sent anything, such as one for logs, owes no response. */
    void carry(HaproxyFrontends.Bytes next, Instant now) {
        serverSpeaks |= next.toClients() > 0;
        if (next.toClients() != carried.toClients()) {
            serve(now);
        } else if (serverSpeaks && next.fromClients() > carried.fromClients() && next.sessions() > carried.sessions()) {
            fail(1, now);
        }
        // HAProxy may count a session's bytes only at its end, and so in a later reading than the session.
        if (next.fromClients() != carried.fromClients() || next.toClients() != carried.toClients()) {
            carried = next;
        }
    }

    private void serve(Instant now) {
        servedAt = now;
        run = 0;
        lost = false;
    }

    private void fail(long more, Instant now) {
        if (run == 0 || !failedWithin(MAX_GAP, now)) {
            run = 0;
            runBegan = now;
        }
        run += more;
        failedAt = now;
    }

    void forgetFailures() {
        run = 0;
        lost = false;
        failedAt = Instant.MIN;
    }

    /** Returns true if that many clients have failed one after the other, and none was served. */
    boolean keepFailing(int enough, Instant now) {
        return areUnserved(enough, now) && !failedAt.isBefore(runBegan.plus(LASTING));
    }

    /** Returns true if the latest requests, and at least that many, have all failed. */
    boolean areUnserved(int enough, Instant now) {
        return run >= enough && failedWithin(MAX_GAP, now);
    }

    /** Notes that the request path serves no client. That holds until one is served, since silence is no recovery. */
    void giveUp() {
        lost = true;
    }

    boolean areLost() {
        return lost;
    }

    boolean failedWithin(Duration time, Instant now) {
        return failedAt.isAfter(now.minus(time));
    }

    /** Notes the errors among those responses, and returns true if the site has had none for a long time. */
    boolean noteFirstError(ClientRequestCounts grown, Instant now) {
        if (grown.failed() + grown.refused() == 0) {
            return false;
        }
        boolean first = errorAt.isBefore(now.minus(WITHOUT_ERRORS));
        errorAt = now;
        return first;
    }

    Instant servedAt() {
        return servedAt;
    }

    /** Returns the proxy's counters, with Outrider's requests. */
    ClientRequestCounts total() {
        return total;
    }
}
