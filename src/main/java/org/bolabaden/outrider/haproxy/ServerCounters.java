package org.bolabaden.outrider.haproxy;

import java.util.HashMap;
import java.util.Map;

/**
 * The counters of one server that tell how traffic fares there, as its worker has counted them since it started.
 *
 * @param sessions open now
 * @param sessionsTotal since the start
 * @param bytesIn received from clients for it
 * @param bytesOut received from it for clients
 * @param connectErrors connection attempts that failed, those that were repeated included
 * @param responseErrors responses that broke off or did not come within HAProxy's own timeout
 */
record ServerCounters(
        long sessions, long sessionsTotal, long bytesIn, long bytesOut, long connectErrors, long responseErrors) {
    /** Servers (4) of all proxies. */
    static final String QUESTION = "show stat -1 4 -1";

    /** Reads the answer to {@link #QUESTION}, by {@code backend/server}. */
    static Map<String, ServerCounters> parse(String answer) throws UnreadableReplyException {
        TableRow row = TableRow.before(
                answer, ',', "pxname", "svname", "scur", "stot", "bin", "bout", "econ", "eresp", "wretr");
        Map<String, ServerCounters> counters = new HashMap<>();
        while (row.next()) {
            if (row.has("wretr")) {
                counters.put(
                        row.text("pxname") + "/" + row.text("svname"),
                        new ServerCounters(
                                row.number("scur"),
                                row.number("stot"),
                                row.number("bin"),
                                row.number("bout"),
                                row.number("econ") + row.number("wretr"),
                                row.number("eresp")));
            }
        }
        return counters;
    }
}
