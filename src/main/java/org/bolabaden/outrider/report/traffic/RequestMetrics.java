package org.bolabaden.outrider.report.traffic;

import java.util.List;
import org.bolabaden.outrider.support.observe.MetricsWriter;
import org.bolabaden.outrider.support.observe.RequestCounts;

/**
 * Exports the totals of each service to Prometheus: {@code outrider_service_requests_total},
 * {@code outrider_service_errors_total{kind}}, the summary {@code outrider_service_response_seconds} and
 * {@code outrider_service_failed_checks_total}. A service whose requests no proxy reports has only the last one.
 */
public final class RequestMetrics {
    private RequestMetrics() {}

    /** Writes the series of these services. */
    public static void write(MetricsWriter out, List<ServiceTrafficTotals> services) {
        List<ServiceTrafficTotals> counted =
                services.stream().filter(ServiceTrafficTotals::isCounted).toList();
        out.counter(
                "outrider_service_requests_total",
                "Client requests to the service, or sessions if it is not HTTP. Each is counted on only one node.");
        counted.forEach(one -> sample(out, "", one).is(one.counts().requests()));
        out.counter("outrider_service_errors_total", "Errors of the service's requests, by kind.");
        counted.forEach(one -> errors(out, one));
        out.family(
                "outrider_service_response_seconds",
                MetricsWriter.MetricType.SUMMARY,
                "Response time of the service's requests.");
        counted.stream().filter(ServiceTrafficTotals::isHttp).forEach(one -> {
            sample(out, "_sum", one).is(one.counts().seconds());
            sample(out, "_count", one).is(one.counts().timed());
        });
        out.counter(
                "outrider_service_failed_checks_total", "This node's checks of the service's backends that failed.");
        services.forEach(one -> sample(out, "", one).is(one.failedChecks()));
    }

    private static void errors(MetricsWriter out, ServiceTrafficTotals one) {
        if (one.isHttp()) {
            sample(out, "", one).label("kind", "http_5xx").is(one.counts().responses5xx());
        }
        if (one.haproxy().isPresent()) {
            RequestCounts.Faults faults = one.counts().haproxy();
            sample(out, "", one).label("kind", "connect").is(faults.connect());
            sample(out, "", one).label("kind", "response").is(faults.response());
            sample(out, "", one).label("kind", "retry").is(faults.retries());
            sample(out, "", one).label("kind", "redispatch").is(faults.redispatches());
        }
    }

    private static MetricsWriter sample(MetricsWriter out, String ending, ServiceTrafficTotals one) {
        return (ending.isEmpty() ? out.sample() : out.sample(ending))
                .label("service", one.service().value());
    }
}
