package org.bolabaden.outrider.features.fleet.traefik;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.PrometheusTextParser.Sample;
import org.bolabaden.outrider.support.observe.ResponseCounts;
import org.bolabaden.outrider.support.observe.ResponseTimes;

/**
 * Traefik's request counters, by service. Pure.
 *
 * @param services those of the file provider, by their names in the registry; some may be the operator's own
 * @param responses those of the services of all providers, by their full names in Traefik
 */
record TraefikServiceCounters(Map<String, OfService> services, Map<String, ResponseCounts> responses) {
    private static final String CLIENT_LEFT = "499";
    private static final String REQUESTS = "traefik_service_requests_total";
    private static final String SECONDS = "traefik_service_request_duration_seconds_sum";
    private static final String RESPONSES = "traefik_service_request_duration_seconds_count";
    private static final Set<String> METRICS = Set.of(REQUESTS, SECONDS, RESPONSES);

    /** The metrics that this class and {@link TraefikRequestCounts} use. They stay the same while no client comes. */
    static final Set<String> RELEVANT = Stream.concat(METRICS.stream(), TraefikRequestCounts.METRICS.stream())
            .collect(Collectors.toUnmodifiableSet());

    // Outputs reach Traefik through its file provider.
    private static final String PROVIDER = "@file";

    TraefikServiceCounters {
        services = Map.copyOf(services);
        responses = Map.copyOf(responses);
    }

    /**
     * Traefik's counters of one service.
     *
     * @param requests by class of the response's code, {@code 1xx} to {@code 5xx}
     * @param seconds the total time of all responses
     * @param responses the number of responses
     */
    record OfService(Map<String, Double> requests, double seconds, double responses) {
        static final OfService NONE = new OfService(Map.of(), 0, 0);

        OfService with(Sample sample) {
            return switch (sample.name()) {
                case REQUESTS ->
                    codeClass(sample.label("code"))
                            .map(code -> counted(code, sample.value()))
                            .orElse(this);
                case SECONDS -> new OfService(requests, seconds + sample.value(), responses);
                default -> new OfService(requests, seconds, responses + sample.value());
            };
        }

        private OfService counted(String code, double count) {
            Map<String, Double> more = new TreeMap<>(requests);
            more.merge(code, count, Double::sum);
            return new OfService(more, seconds, responses);
        }
    }

    /** Reads the samples of one page. */
    static TraefikServiceCounters read(List<Sample> page) {
        Map<String, OfService> counted = new HashMap<>();
        Map<String, ResponseCounts> responses = new HashMap<>();
        page.stream().filter(sample -> METRICS.contains(sample.name())).forEach(sample -> {
            service(sample.label("service"))
                    .ifPresent(name -> counted.put(
                            name, counted.getOrDefault(name, OfService.NONE).with(sample)));
            if (sample.name().equals(REQUESTS)) {
                responses.merge(sample.label("service"), responses(sample), ResponseCounts::plus);
            } else if (sample.label("protocol").equals("http")) {
                responses.merge(sample.label("service"), ResponseCounts.NONE.with(times(sample)), ResponseCounts::plus);
            }
        });
        return new TraefikServiceCounters(counted, responses);
    }

    /**
     * Traefik gives WebSockets, streams of events and gRPC other protocols than {@code http}, so their lengths are not
     * among these.
     */
    private static ResponseTimes times(Sample durations) {
        long count = (long) durations.value();
        return durations.name().equals(SECONDS)
                ? new ResponseTimes(0, 0, Double.isFinite(durations.value()) ? durations.value() : 0, 0)
                : new ResponseTimes(count, isRejection(durations.label("code")) ? count : 0, 0, 0);
    }

    private static boolean isRejection(String code) {
        return code.startsWith("4") && !code.equals(CLIENT_LEFT);
    }

    /** Traefik counts a request when it ends, with the code 499 if the client has left, and with 0 after an upgrade. */
    private static ResponseCounts responses(Sample requests) {
        String code = requests.label("code");
        long count = (long) requests.value();
        if (code.equals(CLIENT_LEFT)) {
            return new ResponseCounts(0, 0, count, 0);
        }
        return code.startsWith("5") ? new ResponseCounts(0, count, 0, 0) : new ResponseCounts(count, 0, 0, 0);
    }

    /**
     * Returns the registry's name of a Traefik service. {@code builtin:traefik-http} names a service's pools by its
     * name, a colon and a suffix.
     */
    private static Optional<String> service(String label) {
        if (!label.endsWith(PROVIDER)) {
            return Optional.empty();
        }
        String own = label.substring(0, label.length() - PROVIDER.length());
        int colon = own.indexOf(':');
        return Optional.of(colon < 0 ? own : own.substring(0, colon));
    }

    private static Optional<String> codeClass(String code) {
        return code.length() == 3 && code.charAt(0) >= '1' && code.charAt(0) <= '5'
                ? Optional.of(code.charAt(0) + "xx")
                : Optional.empty();
    }
}
