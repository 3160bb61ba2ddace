package org.bolabaden.outrider.core.haproxy.socket;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.support.observe.RequestCounts;

/**
 * The traffic counters of one row of HAProxy's statistics, or the sum of several rows. Pure.
 *
 * @param http whether requests are counted, and the classes of responses known; else sessions stand for requests
 * @param requests since the worker started: HTTP requests, or sessions
 * @param sessions open now
 * @param queued requests that wait for a server now
 * @param connectErrors connections to servers that failed
 * @param responseErrors responses that broke off
 * @param responses5xx HTTP responses, those that HAProxy gave itself included
 * @param retries connection attempts repeated
 * @param redispatches requests moved to another server
 * @param connectMillis mean of the last 1,024, of the row that had most requests
 * @param responseMillis mean of the last 1,024, of the row that had most requests
 */
public record TrafficTotals(
        boolean http,
        long requests,
        long sessions,
        long queued,
        long connectErrors,
        long responseErrors,
        long responses5xx,
        long retries,
        long redispatches,
        long connectMillis,
        long responseMillis,
        long bytesIn,
        long bytesOut) {

    /** Sums the rows' counters; empty if there is no row. */
    public static Optional<TrafficTotals> sum(List<ProxyStats> rows) {
        return rows.stream().map(ProxyStats::traffic).reduce(TrafficTotals::plus);
    }

    static TrafficTotals of(ResponseTableCursor row) {
        boolean http = row.text("mode").equals("http");
        return new TrafficTotals(
                http,
                row.number(http ? "req_tot" : "stot"),
                row.number("scur"),
                row.number("qcur"),
                row.number("econ"),
                row.number("eresp"),
                row.number("hrsp_5xx"),
                row.number("wretr"),
                row.number("wredis"),
                row.number("ctime"),
                row.number("rtime"),
                row.number("bin"),
                row.number("bout"));
    }

    /** Returns the counters, which have no durations. */
    public RequestCounts counts() {
        return new RequestCounts(
                requests,
                0,
                0,
                responses5xx,
                new RequestCounts.Faults(connectErrors, responseErrors, retries, redispatches));
    }

    /** Gives each of these requests the mean response time, since HAProxy keeps no sum of durations. */
    public RequestCounts timed(RequestCounts grown) {
        return http && grown.requests() > 0
                ? new RequestCounts(
                        grown.requests(),
                        grown.requests(),
                        grown.requests() * responseMillis / 1e3,
                        grown.responses5xx(),
                        grown.haproxy())
                : grown;
    }

    private TrafficTotals plus(TrafficTotals other) {
        TrafficTotals busier = other.requests > requests ? other : this;
        return new TrafficTotals(
                http,
                requests + other.requests,
                sessions + other.sessions,
                queued + other.queued,
                connectErrors + other.connectErrors,
                responseErrors + other.responseErrors,
                responses5xx + other.responses5xx,
                retries + other.retries,
                redispatches + other.redispatches,
                busier.connectMillis,
                busier.responseMillis,
                bytesIn + other.bytesIn,
                bytesOut + other.bytesOut);
    }
}
