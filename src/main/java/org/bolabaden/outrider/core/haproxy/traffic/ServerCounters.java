package org.bolabaden.outrider.core.haproxy.traffic;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.ResponseTableCursor;
import org.bolabaden.outrider.core.haproxy.socket.UnreadableReplyException;
import org.bolabaden.outrider.support.observe.ResponseCounts;

/**
 * The counters of one server that tell how traffic fares there, as its worker has counted them since it started.
 *
 * @param sessions open now
 * @param sessionsTotal since the start
 * @param bytesIn received from clients for it
 * @param bytesOut received from it for clients
 * @param connectErrors connection attempts that failed, those that were repeated included
 * @param responseErrors responses that broke off or did not come within HAProxy's own timeout. For the PROXY hop
 *     responses of 5xx count too: the owner's Traefik answers 502 where a plain backend would refuse the connection
 * @param weight 0 also if the server is drained or in maintenance
 * @param responses what became of its HTTP requests; none in mode tcp
 * @param faults what an observing Outrider reports
 */
public record ServerCounters(
        long sessions,
        long sessionsTotal,
        long bytesIn,
        long bytesOut,
        long connectErrors,
        long responseErrors,
        long weight,
        HttpCounters responses,
        ResponseTimeMovingAverage time,
        ServerErrorStats faults) {
    static final ServerCounters NONE = new ServerCounters(
            0, 0, 0, 0, 0, 0, 0, HttpCounters.NONE, ResponseTimeMovingAverage.NONE, ServerErrorStats.NONE);

    /** The command that asks for the statistics of the servers (type 4) of all proxies. */
    static final String REQUEST = "show stat -1 4 -1";

    /** Reads the servers' rows of a table of statistics, by {@code backend/server}. */
    public static Map<String, ServerCounters> parse(List<String> response) throws UnreadableReplyException {
        ResponseTableCursor row = ResponseTableCursor.before(
                response, ',', "pxname", "svname", "scur", "stot", "bin", "bout", "econ", "eresp", "wretr");
        Map<String, ServerCounters> counters = new HashMap<>();
        while (row.next()) {
            if (row.has("wretr") && row.number("type") != ProxyStats.BACKEND_ROW) {
                counters.put(row.text("pxname") + "/" + row.text("svname"), of(row));
            }
        }
        return counters;
    }

    static ServerCounters of(ResponseTableCursor row) {

        boolean http = row.number("stot") > 0 && row.text("mode").equals("http");
        return new ServerCounters(
                row.number("scur"),
                row.number("stot"),
                row.number("bin"),
                row.number("bout"),
                row.number("econ") + row.number("wretr"),
                row.number("eresp") + (HopBackendNames.isOne(row.text("pxname")) ? row.number("hrsp_5xx") : 0),
                weight(row),
                http ? HttpCounters.of(row) : HttpCounters.NONE,
                http
                        ? new ResponseTimeMovingAverage(
                                row.number("req_tot"), row.number("hrsp_4xx"), row.number("rtime"))
                        : ResponseTimeMovingAverage.NONE,
                ServerErrorStats.of(row));
    }

    private static long weight(ResponseTableCursor row) {
        String status = row.text("status");
        return status.startsWith("DRAIN")
                        || status.startsWith("MAINT")
                        || row.text("weight").equals("0")
                ? 0
                : Math.max(1, row.number("weight"));
    }

    boolean inRotation() {
        return weight > 0;
    }

    /**
     * Returns the server's totals with what has happened since an earlier reading of the same worker.
     *
     * <p>HAProxy has no figure for the requests that wait for a response, and some requests end without a trace in the
     * server's row. So no more can wait than the server has sessions.
     *
     * @param hop true for the PROXY hop, which retries only failures: there a retried request stays unanswered
     */
    ResponseCounts addTo(ResponseCounts totals, ServerCounters earlier, boolean hop, int threadGroups) {
        HttpCounters grown = responses.since(earlier.responses);
        long interim = responses.hasInterimResponses() ? grown.informational() : 0;
        long upgraded = grown.informational() - interim;
        long unfinished = Math.max(0, totals.waiting() + grown.unfinished() - upgraded + (hop ? grown.retried() : 0));
        long waiting = hop ? unfinished : Math.min(unfinished, sessions);
        return totals.plus(new ResponseCounts(
                grown.answered() + upgraded,
                grown.failed(),
                Math.clamp(grown.aborted(), 0, unfinished - waiting),
                waiting - totals.waiting(),
                time.since(earlier.time, interim, threadGroups)));
    }
}
