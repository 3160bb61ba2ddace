package org.bolabaden.outrider.core.haproxy.traffic;

import org.bolabaden.outrider.core.haproxy.socket.ResponseTableCursor;

/**
 * What one worker has counted of a server's HTTP requests. It counts a status code when the headers arrive.
 *
 * @param attempts each try of a request
 * @param retried the attempts that HAProxy has repeated, here or at another server; they have no status code
 * @param redispatched those of them that went to another server
 * @param informational responses of 1xx: 101 is a WebSocket's only response, while 100 and 103 precede another
 * @param answered responses of 2xx to 4xx
 * @param invalid responses whose status has no class
 * @param aborted requests whose client has left, before or after the response began
 */
public record HttpCounters(
        long attempts,
        long retried,
        long redispatched,
        long informational,
        long answered,
        long failed,
        long invalid,
        long aborted) {
    static final HttpCounters NONE = new HttpCounters(0, 0, 0, 0, 0, 0, 0, 0);

    static HttpCounters of(ResponseTableCursor row) {
        return new HttpCounters(
                row.number("stot"),
                row.number("wretr") + row.number("wredis"),
                row.number("wredis"),
                row.number("hrsp_1xx"),
                row.number("hrsp_2xx") + row.number("hrsp_3xx") + row.number("hrsp_4xx"),
                row.number("hrsp_5xx") + row.number("eresp") + row.number("econ"),
                row.number("hrsp_other"),
                row.number("cli_abrt"));
    }

    HttpCounters since(HttpCounters earlier) {
        return new HttpCounters(
                attempts - earlier.attempts,
                retried - earlier.retried,
                redispatched - earlier.redispatched,
                informational - earlier.informational,
                answered - earlier.answered,
                failed - earlier.failed,
                invalid - earlier.invalid,
                aborted - earlier.aborted);
    }

    /** Returns true if the counters have begun anew, after a reload or {@code clear counters all}. */
    boolean isBelow(HttpCounters earlier) {
        return attempts < earlier.attempts || answered < earlier.answered || failed < earlier.failed;
    }

    /** Returns the attempts that had neither a final status, an error nor a retry. */
    long unfinished() {
        return attempts - retried - answered - failed - invalid;
    }

    /** Returns true if most responses of 1xx were followed by another, and so were no WebSockets. */
    boolean hasInterimResponses() {
        return informational > 2 * unfinished();
    }
}
