package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.support.observe.Traffic;

/**
 * Tells from the counters of this node's proxies whether clients have failed during a redeployment.
 *
 * @param before the totals at its beginning; empty if no proxy counts the services' requests
 */
record RedeployFailedRequestsCheck(SidecarClient sidecar, RedeployAffectedBackends target, Optional<Traffic> before) {
    private static final String REQUESTS = "outrider_service_requests_total{";
    private static final String ERRORS = "outrider_service_errors_total{";
    // An application that had errors before may have this many more than twice its usual share, by chance.
    private static final int BY_CHANCE = 3;

    static RedeployFailedRequestsCheck fromNow(SidecarClient sidecar, RedeployAffectedBackends target) {
        return new RedeployFailedRequestsCheck(sidecar, target, totals(sidecar, target));
    }

    /** Returns the requests since the beginning, if more of them have failed than usual. */
    Optional<Traffic> failed() {
        Traffic usual = target.services().stream()
                .flatMap(service -> service.traffic().stream())
                .reduce(Traffic.NONE, Traffic::plus);
        return before.flatMap(first -> totals(sidecar, target)
                        .map(last ->
                                new Traffic(last.requests() - first.requests(), last.errors() - first.errors(), 0)))
                .filter(during -> isWorse(during, usual));
    }

    static boolean isWorse(Traffic during, Traffic usual) {
        return usual.errors() == 0
                ? during.errors() > 0
                : during.errors()
                        > BY_CHANCE + 2.0 * during.requests() * usual.errors() / Math.max(1, usual.requests());
    }

    private static Optional<Traffic> totals(SidecarClient sidecar, RedeployAffectedBackends target) {
        try {
            List<String> series =
                    sidecar.lines("/metrics", line -> line.startsWith(REQUESTS) || line.startsWith(ERRORS));
            return target.services().stream()
                    .map(service -> series.stream()
                            .filter(line -> line.contains("service=\"" + service.name() + "\""))
                            .toList())
                    .filter(own -> !own.isEmpty())
                    // HAProxy answers a request for which it gets no connection with 503, so that counts once.
                    .map(own -> new Traffic(
                            sum(own, REQUESTS),
                            Math.max(sum(own, "kind=\"http_5xx\""), sum(own, "kind=\"connect\"")),
                            0))
                    .reduce(Traffic::plus);
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    private static long sum(List<String> series, String part) {
        return series.stream()
                .filter(line -> line.contains(part))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }
}
