package org.bolabaden.outrider.features.frontdoor.checks;

import java.util.HashMap;
import java.util.Map;
import org.bolabaden.outrider.core.report.overview.OverviewInput;
import org.bolabaden.outrider.features.fleet.traefik.RouterHttpStatusCounts;
import org.bolabaden.outrider.support.observe.RequestCounts;

/**
 * How many requests of one request path a proxy has served and failed since it began to count. Redirects and refusals
 * are neither.
 *
 * @param refused the responses with 403 or 404, which only Traefik counts
 * @param forbidden those of them with 403
 */
record ClientRequestCounts(long served, long failed, long refused, long forbidden) {

    static final ClientRequestCounts NONE = new ClientRequestCounts(0, 0);

    ClientRequestCounts(long served, long failed) {
        this(served, failed, 0, 0);
    }

    /** Sums Traefik's results by the name of each router, and by the {@link #ofService} of each service. */
    static Map<String, ClientRequestCounts> of(RouterHttpStatusCounts results) {
        Map<String, ClientRequestCounts> all = new HashMap<>();
        results.byStatus()
                .forEach((series, statuses) -> statuses.forEach((status, count) -> {
                    ClientRequestCounts counts = ofTraefik(status, count);
                    all.merge(series.router(), counts, ClientRequestCounts::plus);
                    all.merge(ofService(series.service()), counts, ClientRequestCounts::plus);
                }));
        return all;
    }

    private static ClientRequestCounts ofTraefik(int status, long count) {
        boolean failed = status == 400
                || (status >= RouterHttpStatusCounts.ABANDONED && status != FrontDoorResult.NOT_IMPLEMENTED);
        return new ClientRequestCounts(
                status / 100 == 2 ? count : 0,
                failed ? count : 0,
                status == 403 || status == 404 ? count : 0,
                status == 403 ? count : 0);
    }

    /** Returns what that proxy has counted for a request of Outrider's, with its redirects. */
    static ClientRequestCounts ofOwn(String proxy, FrontDoorResult result) {
        if (result.hadNoConnection() || result.kind() == FrontDoorResult.Kind.NOT_SENT) {
            return NONE;
        }
        int failed = result.status() >= 500 ? 1 : 0;
        return proxy.equals(OverviewInput.HAPROXY)
                ? new ClientRequestCounts(result.followed().size() + 1L - failed, failed)
                : ofTraefik(
                        result.kind() == FrontDoorResult.Kind.SILENT
                                ? RouterHttpStatusCounts.ABANDONED
                                : result.status(),
                        1);
    }

    /** Returns one key for a service of Traefik and for the pools that Outrider names after it. */
    static String ofService(String name) {
        return "service " + name.split("@", 2)[0].split(":", 2)[0];
    }

    static ClientRequestCounts of(RequestCounts haproxy) {
        long failed = Math.max(haproxy.responses5xx(), haproxy.haproxy().connect());
        return new ClientRequestCounts(haproxy.requests() - failed, failed);
    }

    ClientRequestCounts minus(ClientRequestCounts other) {
        return new ClientRequestCounts(
                Math.max(0, served - other.served),
                Math.max(0, failed - other.failed),
                Math.max(0, refused - other.refused),
                Math.max(0, forbidden - other.forbidden));
    }

    ClientRequestCounts plus(ClientRequestCounts other) {
        return new ClientRequestCounts(
                served + other.served, failed + other.failed, refused + other.refused, forbidden + other.forbidden);
    }

    /** Returns the growth. Failures that have become fewer show that the proxy has begun anew. */
    ClientRequestCounts since(ClientRequestCounts earlier) {
        return failed < earlier.failed ? this : minus(earlier);
    }
}
