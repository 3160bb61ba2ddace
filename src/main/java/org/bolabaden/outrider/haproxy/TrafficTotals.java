package org.bolabaden.outrider.haproxy;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.observe.Traffic;

/**
 * What HAProxy counts of the traffic, in one row of its statistics or in several together. Pure.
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
record TrafficTotals(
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
        long responseMillis) {

    /** All rows together; empty: there is none. */
    static Optional<TrafficTotals> sum(List<ProxyStats> rows) {
        return rows.stream().map(ProxyStats::traffic).reduce(TrafficTotals::plus);
    }

    static TrafficTotals of(TableRow row) {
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
                row.number("rtime"));
    }

    /** Over HTTP a connection that fails is answered with 503, and counted there. */
    Traffic traffic() {
        return new Traffic(requests, http ? responses5xx : connectErrors + responseErrors, sessions);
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
                busier.responseMillis);
    }
}
