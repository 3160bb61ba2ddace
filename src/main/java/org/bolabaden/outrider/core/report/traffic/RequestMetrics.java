package org.bolabaden.outrider.core.report.traffic;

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
        counted.forEach(service -> sample(out, "", service).is(service.counts().requests()));
        out.counter("outrider_service_errors_total", "Errors of the service's requests, by kind.");
        counted.forEach(service -> errors(out, service));
        out.family(
                "outrider_service_response_seconds",
                MetricsWriter.MetricType.SUMMARY,
                "Response time of the service's requests.");
        counted.stream().filter(ServiceTrafficTotals::isHttp).forEach(service -> {
            sample(out, "_sum", service).is(service.counts().seconds());
            sample(out, "_count", service).is(service.counts().timed());
        });
        out.counter(
                "outrider_service_failed_checks_total", "This node's checks of the service's backends that failed.");
        services.forEach(service -> sample(out, "", service).is(service.failedChecks()));
    }

    private static void errors(MetricsWriter out, ServiceTrafficTotals service) {
        if (service.isHttp()) {
            sample(out, "", service)
                    .label("kind", "http_5xx")
                    .is(service.counts().responses5xx());
        }
        if (service.haproxy().isPresent()) {
            RequestCounts.Faults faults = service.counts().haproxy();
            sample(out, "", service).label("kind", "connect").is(faults.connect());
            sample(out, "", service).label("kind", "response").is(faults.response());
            sample(out, "", service).label("kind", "retry").is(faults.retries());
            sample(out, "", service).label("kind", "redispatch").is(faults.redispatches());
        }
    }

    private static MetricsWriter sample(MetricsWriter out, String ending, ServiceTrafficTotals service) {
        return (ending.isEmpty() ? out.sample() : out.sample(ending))
                .label("service", service.service().value());
    }
}
