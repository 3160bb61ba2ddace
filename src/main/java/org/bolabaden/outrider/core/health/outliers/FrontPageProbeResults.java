package org.bolabaden.outrider.core.health.outliers;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.checks.HttpStatusRanges;
import org.bolabaden.outrider.core.config.checks.HttpVersion;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.routes.HopHeaders;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;

/**
 * How the backends of one service answered Outrider's own requests for the front page. No client has a say in these
 * requests.
 *
 * @param probedAt when the requests were sent
 * @param failing how each backend failed that failed every request
 * @param prompt the backends that answered every request without an error, and well within the timeout
 */
record FrontPageProbeResults(Instant probedAt, Map<BackendId, String> failing, Set<BackendId> prompt) {
    static final FrontPageProbeResults NOT_PROBED = new FrontPageProbeResults(Instant.MIN, Map.of(), Set.of());

    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final String LATE = " gets no complete response in " + TIMEOUT.toSeconds() + " s";
    // A copy counts as better only if it answers this fast, so that a page that is slow everywhere ejects no backend.
    private static final long PROMPT_NANOS = TIMEOUT.dividedBy(2).toNanos();
    // How often Outrider requests the front page from each copy to compare them. A page that fails at random everywhere
    // seldom fails three times at one copy and never at another.
    static final int REQUESTS_EACH = 3;

    /**
     * Returns how Outrider's requests for the front page failed at this backend. It is empty unless all of them failed
     * while one of the copies served that page promptly.
     */
    Optional<String> against(BackendId backend, Set<BackendId> copies) {
        return Collections.disjoint(prompt, copies) ? Optional.empty() : Optional.ofNullable(failing.get(backend));
    }

    /** Returns true if the backend gave no whole response, rather than an error. */
    boolean isLate(BackendId backend) {
        return failing.getOrDefault(backend, "").endsWith(LATE);
    }

    /** Returns false for a single backend, and for a route that must get no request. */
    static boolean canCompare(HealthyUndrainedBackends healthy) {
        return healthy.up().size() > 1
                && (healthy.service().route().isEmpty()
                        || healthy.up().stream()
                                .noneMatch(backend -> backend.check() instanceof HealthCheckDefinition.Tls
                                        || backend.check() instanceof HealthCheckDefinition.Tcp));
    }

    /** Requests the front page from all copies at once. */
    static CompletableFuture<FrontPageProbeResults> probe(
            HealthyUndrainedBackends healthy, OutlierDetectionStage.Prober prober, Instant now) {
        Map<BackendId, List<CompletableFuture<ProbeResult>>> probes = new HashMap<>();
        for (Backend backend : healthy.up()) {
            probes.put(
                    backend.id(),
                    IntStream.range(0, REQUESTS_EACH)
                            .mapToObj(
                                    number -> probeOnce(healthy.service(), backend, "page-" + number, TIMEOUT, prober))
                            .toList());
        }
        return CompletableFuture.allOf(
                        probes.values().stream().flatMap(List::stream).toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> judged(probes, path(healthy.service()), now))
                .exceptionally(_ -> new FrontPageProbeResults(now, Map.of(), Set.of()));
    }

    private static FrontPageProbeResults judged(
            Map<BackendId, List<CompletableFuture<ProbeResult>>> probes, String path, Instant at) {
        Map<BackendId, String> failing = new HashMap<>();
        Set<BackendId> prompt = new HashSet<>();
        probes.forEach((backend, futures) -> {
            List<ProbeResult> results =
                    futures.stream().map(CompletableFuture::join).toList();
            if (results.stream().allMatch(FrontPageProbeResults::isFailure)) {
                int status = results.getFirst().status();
                failing.put(backend, "GET " + path + (status >= 500 ? " answers " + status : LATE));
            } else if (results.stream()
                    .allMatch(result -> result.passed() && result.timings().total() < PROMPT_NANOS)) {
                prompt.add(backend);
            }
        });
        return new FrontPageProbeResults(at, failing, prompt);
    }

    /**
     * Returns true for a 5xx, a timeout or a reset. Other failures, such as a refusal or a bad certificate, are left to
     * the backend's own check.
     */
    private static boolean isFailure(ProbeResult result) {
        return result.status() >= 500
                || result.failure()
                        .map(FailureReason::kind)
                        .filter(kind -> kind.equals(FailureReason.Kind.RESPONSE_TIMEOUT)
                                || kind.equals(FailureReason.Kind.RESET))
                        .isPresent();
    }

    /**
     * Requests the front page from one backend.
     *
     * @param name unique among the backend's running requests, since the probe engine runs only one check for each
     *     backend id
     */
    static CompletableFuture<ProbeResult> probeOnce(
            Service service, Backend backend, String name, Duration timeout, OutlierDetectionStage.Prober prober) {
        ServiceName unscheduled = new ServiceName(
                "front-" + name + "-" + Integer.toHexString(service.name().hashCode()));
        return prober.probe(backend, backend.of(unscheduled, request(service, backend, timeout)))
                .toCompletableFuture();
    }

    private static HealthCheckDefinition request(Service service, Backend backend, Duration timeout) {
        List<HostPattern> hosts = backend.url().isEmpty() ? service.hosts() : List.of();
        Optional<String> host = service.route()
                .map(DiscoveredRoute::askedName)
                .or(() -> backend.followed().isPresent()
                        ? checkedHost(backend)
                        : backend.protocol().host())
                .or(() -> hosts.stream()
                        .map(pattern -> HostPattern.sample(pattern.text()))
                        .findFirst());
        return new HealthCheckDefinition.Http(
                new HealthCheckDefinition.Common(new HealthCheckDefinition.Schedule(timeout, timeout)),
                new HealthCheckDefinition.Http.Request(
                        "GET",
                        path(service),
                        host,
                        service.route()
                                .map(route -> HopHeaders.ofLastHop(
                                        route.askedName(),
                                        route.routers().getFirst().requirements(),
                                        route.secret()))
                                .orElse(Map.of())),
                HealthCheckDefinition.Http.Expectation.of(HttpStatusRanges.ANY_RESPONSE, Optional.empty()),
                Optional.empty(),
                HttpVersion.HTTP_1_1);
    }

    /**
     * A followed backend has no site's name, unless its health check sends one. Without it, the request names the
     * server's address.
     */
    private static Optional<String> checkedHost(Backend backend) {
        return backend.check() instanceof HealthCheckDefinition.Http http
                ? http.request().host()
                : Optional.empty();
    }

    private static String path(Service service) {
        return service.route()
                .map(DiscoveredRoute::path)
                .or(() -> service.site().changes().stripPath()
                        ? Optional.empty()
                        : service.site().reach().paths().stream().findFirst())
                .filter(path -> path.matches("/[!-~]*"))
                .orElse("/");
    }
}
