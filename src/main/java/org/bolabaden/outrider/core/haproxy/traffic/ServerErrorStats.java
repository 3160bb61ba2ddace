package org.bolabaden.outrider.core.haproxy.traffic;

import org.bolabaden.outrider.core.haproxy.socket.ResponseTableCursor;

/**
 * What HAProxy itself has found wrong with a server, in either mode.
 *
 * @param down whether HAProxy has taken it out
 * @param failed responses of 5xx, and connections or responses that failed for good
 * @param repeated retries at this server
 * @param redispatched retries at another server
 */
public record ServerErrorStats(boolean down, long failed, long repeated, long redispatched) {
    static final ServerErrorStats NONE = new ServerErrorStats(false, 0, 0, 0);

    static ServerErrorStats of(ResponseTableCursor row) {
        ServerErrorStats read = new ServerErrorStats(
                row.text("status").startsWith("DOWN"),
                row.number("hrsp_5xx") + row.number("eresp") + row.number("econ"),
                row.number("wretr"),
                row.number("wredis"));
        // Most servers share one object.
        return read.equals(NONE) ? NONE : read;
    }
}
