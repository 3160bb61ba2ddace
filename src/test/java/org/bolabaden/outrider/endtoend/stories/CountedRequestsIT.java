package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Container;
import org.bolabaden.outrider.endtoend.rig.EmptyQueries;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.FleetPrometheus;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.Installer;
import org.bolabaden.outrider.endtoend.rig.KnownLoad;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** What a real Prometheus, the API and the page say of two installed nodes under a known load. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class CountedRequestsIT {
    // Labels on one node, copies, labels with a written check, labels that answer 500, outrider.http, and a written
    // site.
    private static final List<String> SITES = List.of("wiki", "shop", "docs", "faulty", "pad", "blog");
    private static final List<String> LOADED =
            List.of(host("wiki"), host("shop"), host("docs"), host("faulty"), host("pad"), host("blog"), "stream");
    private static final Duration SLOW = Duration.ofMillis(50);
    private static final Duration RATE_INTERVAL = Duration.ofSeconds(20);
    private static final Pattern METRIC = Pattern.compile("[a-z_:]*outrider_[a-z0-9_:]+");

    @TempDir
    static Path directory;

    private static Fleet fleet;
    private static FleetNode owner;
    private static FleetNode other;
    private static FleetPrometheus prometheus;
    private static KnownLoad load;
    private static Map<String, String> panels;
    private static Instant end;

    @BeforeAll
    static void start() throws IOException {
        panels = FleetPrometheus.dashboards();
        fleet = new Fleet(directory, 2).install(new Installer().with("--profiles=edge redis"));
        owner = fleet.node(1);
        other = fleet.node(2);
        runApplications();
        fleet.start();
        // Outrider counts from its first reading of Traefik's counters.
        eventually(() -> assertThat(counted("outrider_traefik_up")).isEqualTo(2));
        prometheus = new FleetPrometheus(fleet);
        for (String site : List.of("news", "wiki", "shop", "docs", "pad", "blog")) {
            fleet.nodes().forEach(node -> fleet.client(Source.STRANGER).awaitStatus(200, node, Sites.url(site)));
        }
        Reports.awaitHop(other, owner, "proxy");
        Reports.awaitClientsAddress(fleet, other, Sites.url("docs"));
        eventually(() -> assertThat(prometheus.ask("up == 1", Instant.now())).hasSize(2));
        load = new KnownLoad(fleet);
        SITES.forEach(site -> load.add(host(site), Source.STRANGER, ClientRequest.of(Sites.url(site) + "page")));
        load.add("stream", Source.LAN, ClientRequest.of("http://stream:7000/").with("Connection", "close"));
    }

    private static void runApplications() {
        owner.serve(9401, (_, _) -> {
            LockSupport.parkNanos(SLOW.toNanos());
            return HttpMessage.answer(200, Map.of(), "slow");
        });
        owner.serve(
                9402, (request, _) -> HttpMessage.answer(request.path().equals("/") ? 200 : 500, Map.of(), "faulty"));
        other.serveContainers(9403);
        owner.docker().runSite("wiki", "traefik.http.services.wiki.loadbalancer.server.port=9401");
        owner.docker().runSite("faulty", "traefik.http.services.faulty.loadbalancer.server.port=9402");
        List.of("news", "docs").forEach(owner.docker()::runSite);
        fleet.nodes().forEach(node -> node.docker().runSite("shop", "outrider.copies=pool"));
        other.docker().run(Container.inHostNetwork("pad", Map.of("outrider.http", host("pad") + ":9403")));
        // Nothing listens at 9404, so that checks fail.
        addToRegistry("""
            http:
              docs.example.org: {check: {path: /healthz}}
              blog.example.org: {backends: ["%1$s:9403", "%1$s:9404"]}
            tcp:
              stream: {port: 7000, backends: ["%1$s:9403"]}
            """.formatted(other.name()));
    }

    private static void addToRegistry(String yaml) {
        fleet.nodes().forEach(node -> node.installed().registry().add(yaml));
    }

    private static String host(String site) {
        return site + ".example.org";
    }

    @AfterAll
    static void stop() {
        if (load != null) {
            load.close();
        }
        if (fleet != null) {
            fleet.close();
        }
    }

    /** The sum of one series over both nodes. */
    private static long counted(String series) {
        return fleet.nodes().stream()
                .flatMap(node -> node.outrider().get("/metrics").body().lines())
                .filter(line -> line.startsWith(series + " "))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(series.length())))
                .sum();
    }

    private static long requests(String site) {
        return counted("outrider_service_requests_total{service=\"" + host(site) + "\"}");
    }

    private static long lastMinute(String site) {
        return fleet.nodes().stream()
                .mapToLong(node -> node.outrider()
                        .json("/api/v1/services/" + host(site))
                        .at("/traffic/requests")
                        .asLong())
                .sum();
    }

    private static void request(FleetNode node, String site, int times, int status) {
        for (int i = 0; i < times; i++) {
            assertThat(fleet.client(Source.STRANGER).ask(node, Sites.url(site)).status())
                    .isEqualTo(status);
        }
    }

    @Test
    @Order(1)
    void theOwnersClientsAndThoseOfTheProxyHopCountOnceInTheMetricsAndTheApi() {
        fleet.nodes().forEach(node -> request(node, "news", 30, 200));

        // The start has asked each node once more. A check from before the first reading may be taken for such a
        // request.
        eventually(() -> assertThat(requests("news")).isBetween(60L, 64L));
        eventually(() -> assertThat(lastMinute("news")).isBetween(60L, 64L));
    }

    @Test
    @Order(2)
    void ratesAreRightWithinFivePercentAcrossAReloadOfHaproxy() throws IOException {
        String reloads = "outrider_haproxy_reloads_total{result=\"success\",}";
        long before = counted(reloads);
        // Only Prometheus scrapes within the window. A scrape right after another gets the same, older counts.
        end = Instant.now().plus(RATE_INTERVAL).plusSeconds(2);
        List<Long> workers = haproxyWorkers();
        // The window begins with a scrape before the reload.
        eventually(() -> assertThat(prometheus.scrapes(RATE_INTERVAL, end)).hasSize(2));
        addToRegistry("tcp: {later: {port: 7001, backends: ['%s:9403']}}".formatted(other.name()));
        eventually(() -> assertThat(haproxyWorkers())
                .zipSatisfy(workers, (now, old) -> assertThat(now).isPositive().isNotEqualTo(old)));
        // The window ends after a scrape that has seen the reload.
        Instant afterReload = Instant.now().plusSeconds(5);
        end = end.isAfter(afterReload) ? end : afterReload;
        eventually(() -> assertThat(Instant.now()).isAfter(end.plusSeconds(1)));
        assertThat(counted(reloads)).isGreaterThanOrEqualTo(before + 2);
        List<List<Instant>> scrapes = prometheus.scrapes(RATE_INTERVAL, end);
        String recorded = FleetPrometheus.rules("record").get("job_service:outrider_service_requests:rate5m");

        SoftAssertions rates = new SoftAssertions();
        for (String query : List.of(
                panels.get("fleet: Requests"),
                panels.get("service: Requests by node"),
                recorded.replace("[5m]", "[20s]"))) {
            Map<String, Double> shown = prometheus.byService(query, end);
            LOADED.forEach(service -> rates.assertThat(shown.get(service))
                    .as(service + " by " + query)
                    .isCloseTo(sent(service, scrapes), withinPercentage(5)));
        }
        String errors = panels.get("fleet: Errors");
        // A HAProxy that waits for a processor can miss its 500 ms for a connection. It then tries again, and no
        // client fails.
        rates.assertThat(prometheus.ask(errors, end))
                .map(series -> series.at("/metric/service").asText() + " "
                        + series.at("/metric/kind").asText())
                .filteredOn(error -> !error.matches("stream (retry|redispatch)"))
                .containsExactly(host("faulty") + " http_5xx");
        rates.assertThat(prometheus.byService(errors, end).get(host("faulty")))
                .isCloseTo(sent(host("faulty"), scrapes), withinPercentage(5));
        rates.assertAll();
    }

    private static List<Long> haproxyWorkers() {
        return fleet.nodes().stream()
                .map(node -> node.outrider()
                        .json("/api/v1/status")
                        .at("/haproxy/pid")
                        .asLong())
                .toList();
    }

    /** The clients' own rate between the first and the last scrape, since a busy machine does not keep their pace. */
    private static double sent(String service, List<List<Instant>> scrapes) {
        return scrapes.stream()
                .mapToDouble(times -> load.perSecond(service, times.getFirst(), times.getLast()))
                .average()
                .orElseThrow();
    }

    @Test
    @Order(3)
    void latenciesFailedChecksAndTheServingNodesAreShown() throws IOException {
        assertThat(prometheus.byService(panels.get("fleet: Response time"), end).get(host("wiki")))
                .isBetween(
                        SLOW.toMillis() / 1e3 * 0.95, load.meanSeconds(host("wiki"), end.minus(RATE_INTERVAL)) * 1.05);
        assertThat(prometheus.byService(panels.get("fleet: Failed checks by service"), end))
                .containsKey(host("blog"));
        assertThat(prometheus.ask(panels.get("fleet: Who serves what"), end))
                .map(series -> series.at("/metric/instance").asText() + " "
                        + series.at("/metric/service").asText() + " "
                        + series.at("/metric/node").asText())
                .contains(
                        "birch wiki.example.org alder",
                        "alder shop.example.org alder",
                        "birch shop.example.org birch",
                        "alder pad.example.org birch",
                        "alder blog.example.org birch");
    }

    @Test
    @Order(4)
    void noQueryOfADashboardAndNoMetricOfAnAlertIsEmptyWithoutAReason() throws IOException {
        Map<String, String> queries = new HashMap<>(panels);
        for (String alert : FleetPrometheus.rules("alert").values()) {
            // An alert has no result while all is well, so the metrics that it reads are asked too.
            prometheus.ask(alert, end);
            METRIC.matcher(alert).results().map(MatchResult::group).forEach(metric -> queries.put(metric, metric));
        }
        FleetPrometheus.rules("record").keySet().forEach(metric -> queries.put(metric, metric));
        Set<String> empty = new TreeSet<>();
        for (Map.Entry<String, String> query : queries.entrySet()) {
            if (prometheus.ask(query.getValue(), end).isEmpty()) {
                empty.add(query.getKey());
            }
        }

        assertThat(queries.keySet())
                .containsAll(EmptyQueries.PANELS.keySet())
                .containsAll(EmptyQueries.METRICS.keySet());
        assertThat(empty)
                .filteredOn(name -> !EmptyQueries.PANELS.containsKey(name) && !EmptyQueries.METRICS.containsKey(name))
                .isEmpty();
    }

    @Test
    @Order(5)
    void theCountGoesOnOverTheHopByHeadersARestartOfTraefikAndItsDeath() {
        load.close();
        long before = requests("news");
        other.outrider().withoutHaproxy().restart();
        other.haproxy().kill();
        Reports.awaitHop(other, owner, "headers");
        fleet.client(Source.STRANGER).awaitStatus(200, other, Sites.url("news"));
        request(other, "news", 29, 200);
        eventually(() -> assertThat(requests("news") - before).isBetween(30L, 32L));
        // Two nodes have checked this site every two seconds all the time. The start's clients count too.
        assertThat(requests("docs") - load.total(host("docs"))).isBetween(0L, 12L);

        // The front page of a site that fails its clients is asked for by every node, which is a check too.
        eventually(() ->
                assertThat(requests("faulty") - load.total(host("faulty"))).isBetween(0L, 4L));

        String errors = "outrider_service_errors_total{service=\"news.example.org\",kind=\"http_5xx\"}";
        long served = requests("news");
        owner.traefik().kill();
        eventually(() -> assertThat(other.outrider()
                        .json("/api/v1/services/" + host("news"))
                        .path("healthy")
                        .asInt(-1))
                .isZero());
        for (int i = 0; i < 10; i++) {
            assertThat(fleet.client(Source.STRANGER)
                            .ask(other, Sites.url("news"))
                            .status())
                    .isBetween(502, 504);
        }
        eventually(() -> assertThat(counted(errors)).isEqualTo(10));

        owner.traefik().start();
        fleet.client(Source.STRANGER).awaitStatus(200, owner, Sites.url("news"));
        request(owner, "news", 39, 200);
        eventually(() -> assertThat(requests("news") - served).isBetween(48L, 54L));
    }
}
