package org.bolabaden.outrider.report.frontdoor;

import java.util.HashMap;
import java.util.Map;
import org.bolabaden.outrider.fleet.traefik.RouterResults;
import org.bolabaden.outrider.report.verdict.Facts;
import org.bolabaden.outrider.support.observe.RequestCounts;

/**
 * How many requests of one way a proxy has served and failed since it began to count. Redirects and refusals are neither.
 *
 * @param refused the responses with 403 or 404, which only Traefik counts
 */
record VisitorCounts(long served, long failed, long refused) {

    static final VisitorCounts NONE = new VisitorCounts(0, 0);

    VisitorCounts(long served, long failed) {
        this(served, failed, 0);
    }

    /** Sums Traefik's results by the name of each router, and by the {@link #ofService} of each service. */
    static Map<String, VisitorCounts> of(RouterResults results) {
        Map<String, VisitorCounts> all = new HashMap<>();
        results.byStatus()
                .forEach((series, statuses) -> statuses.forEach((status, count) -> {
                    VisitorCounts counts = ofTraefik(status, count);
                    all.merge(series.router(), counts, VisitorCounts::plus);
                    all.merge(ofService(series.service()), counts, VisitorCounts::plus);
                }));
        return all;
    }

    private static VisitorCounts ofTraefik(int status, long count) {
        boolean failed = status == 400 || (status >= RouterResults.ABANDONED && status != VisitAnswer.NOT_IMPLEMENTED);
        return new VisitorCounts(
                status / 100 == 2 ? count : 0, failed ? count : 0, status == 403 || status == 404 ? count : 0);
    }

    /** Returns what that proxy has counted for a request of Outrider's, with its redirects. */
    static VisitorCounts ofOwn(String proxy, VisitAnswer answer) {
        if (answer.hadNoConnection() || answer.kind() == VisitAnswer.Kind.NOT_SENT) {
            return NONE;
        }
        int failed = answer.status() >= 500 ? 1 : 0;
        return proxy.equals(Facts.HAPROXY)
                ? new VisitorCounts(answer.followed().size() + 1L - failed, failed)
                : ofTraefik(answer.kind() == VisitAnswer.Kind.SILENT ? RouterResults.ABANDONED : answer.status(), 1);
    }

    /** Returns one key for a service of Traefik and for the pools that Outrider names after it. */
    static String ofService(String name) {
        return "service " + name.split("@", 2)[0].split(":", 2)[0];
    }

    static VisitorCounts of(RequestCounts haproxy) {
        long failed = Math.max(haproxy.responses5xx(), haproxy.haproxy().connect());
        return new VisitorCounts(haproxy.requests() - failed, failed);
    }

    VisitorCounts minus(VisitorCounts other) {
        return new VisitorCounts(
                Math.max(0, served - other.served),
                Math.max(0, failed - other.failed),
                Math.max(0, refused - other.refused));
    }

    VisitorCounts plus(VisitorCounts other) {
        return new VisitorCounts(served + other.served, failed + other.failed, refused + other.refused);
    }

    /** Returns the growth. Failures that have become fewer show that the proxy has begun anew. */
    VisitorCounts since(VisitorCounts earlier) {
        return failed < earlier.failed ? this : minus(earlier);
    }
}
