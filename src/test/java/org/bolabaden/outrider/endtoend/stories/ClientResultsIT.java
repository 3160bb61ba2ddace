package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.Crowd;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.MoodyApplication;
import org.bolabaden.outrider.endtoend.rig.MoodyApplication.Mood;
import org.bolabaden.outrider.endtoend.rig.NodeHaproxy;
import org.bolabaden.outrider.endtoend.rig.NodeTraefik;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Backends whose health path passes while clients' requests fail. alder is an edge with Traefik's counters alone, and
 * cedar one with HAProxy's alone. All sites fail at once, each in its own way, so that the tests wait together.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class ClientResultsIT {
    private static final int HAPROXY_PORT = 8081;
    private static final Map<Case, MoodyApplication> SICK = new HashMap<>();
    private static final Map<Case, Crowd> CROWDS = new HashMap<>();

    @TempDir
    static Path directory;

    private static Fleet fleet;

    /**
     * A site: whether services.yaml has it, the node that clients ask, the nodes that run it, and what the first of
     * these does.
     */
    enum Case {
        HAPROXY_FAILS(true, 3, Mood.FAILS, 1, 2),
        HAPROXY_HANGS_IN_PART(true, 3, Mood.HANGS_BEHIND_THE_FRONT_PAGE, 1, 2),
        HAPROXY_LOCAL_HANGS(true, 3, Mood.HANGS, 3, 2),
        TRAEFIK_FAILS(true, 1, Mood.FAILS, 2, 3),
        TRAEFIK_HANGS_IN_PART(true, 1, Mood.HANGS_BEHIND_THE_FRONT_PAGE, 2, 3),
        PROXY_HOP_FAILS_IN_PART(false, 3, Mood.FAILS_BEHIND_THE_FRONT_PAGE, 2, 1),
        HEADER_HOP_FAILS_IN_PART(false, 1, Mood.FAILS_BEHIND_THE_FRONT_PAGE, 2, 3),
        OWN_CONTAINER_FAILS(false, 1, Mood.FAILS, 1, 2),
        ALONE(true, 3, Mood.FAILS, 2),
        PROVOKED_IN_A_POOL(true, 3, Mood.WELL, 1, 2),
        PROVOKED_AT_A_LOCAL(true, 3, Mood.WELL, 3, 2);

        private final boolean written;
        private final int edge;
        private final Mood mood;
        private final List<Integer> nodes;

        Case(boolean written, int edge, Mood mood, Integer... nodes) {
            this.written = written;
            this.edge = edge;
            this.mood = mood;
            this.nodes = List.of(nodes);
        }

        String site() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        String host() {
            return site() + ".example.org";
        }

        int port() {
            return 9400 + ordinal();
        }

        FleetNode edge() {
            return fleet.node(edge);
        }

        FleetNode sick() {
            return fleet.node(nodes.getFirst());
        }

        String url(String path) {
            return "http://" + host() + (written && edge == 3 ? ":" + HAPROXY_PORT : "") + path;
        }
    }

    @BeforeAll
    static void start() throws IOException {
        fleet = new Fleet(directory, 3);
        setUpEdges(fleet.node(1), fleet.node(3));
        Stream.of(Case.values()).forEach(ClientResultsIT::run);
        fleet.services(Stream.of(Case.values())
                .filter(site -> site.written)
                .map(ClientResultsIT::written)
                .collect(Collectors.joining("\n", "http:\n", "")));
        fleet.start();
        Reports.awaitHop(fleet.node(3), fleet.node(2), "proxy");
        for (Case site : Case.values()) {
            eventually(() -> assertThat(site.edge()
                            .outrider()
                            .json("/api/v1/services/" + site.host())
                            .findValuesAsText("status"))
                    .filteredOn("up"::equals)
                    .hasSize(site.nodes.size()));
            fleet.client(Source.STRANGER).awaitStatus(200, site.edge(), site.url("/"));
        }
        for (Case site : Case.values()) {
            SICK.get(site).becomes(site.mood);
            String second = site.url(site.mood == Mood.WELL ? "/boom" : "/cart");
            CROWDS.put(site, new Crowd(fleet, site.edge(), Duration.ofMillis(100), site.url("/cart"), second));
        }
    }

    private static void setUpEdges(FleetNode alder, FleetNode cedar) {
        for (FleetNode node : fleet.nodes()) {
            // On a busy machine a check must not take a backend out before its clients' results do.
            node.outrider().set("health_checks", "{timeout: 5s, flap: off}");
            node.traefik()
                    .entryPoints(
                            "web: {address: ':80', " + NodeTraefik.TRUSTS_PROXY + "}",
                            "websecure: {address: ':443', " + NodeTraefik.TRUSTS_PROXY + "}",
                            "traefik: {address: '127.0.0.1:8080'}")
                    .settings("api: {insecure: true}\nmetrics: {prometheus: {}}");
        }
        alder.outrider().set("traefik", "{metrics: 'http://127.0.0.1:8080/metrics'}");
        NodeHaproxy haproxy = cedar.haproxy();
        cedar.outrider()
                .withHaproxy()
                .set(
                        "haproxy",
                        "{socket: %s, master_socket: %s, http_bind: ':%d'}"
                                .formatted(haproxy.socket(), haproxy.masterSocket(), HAPROXY_PORT))
                .set(
                        "templates",
                        ("[{input: 'builtin:traefik-http', output: %s}, {input: 'builtin:haproxy-tcp', output: %s},"
                                        + " {input: 'builtin:haproxy-http', output: %s}]")
                                .formatted(
                                        cedar.outrider().rendered(),
                                        haproxy.rendered(),
                                        haproxy.rendered().resolveSibling("web.cfg")));
    }

    private static void run(Case site) {
        for (int number : site.nodes) {
            FleetNode node = fleet.node(number);
            MoodyApplication application = new MoodyApplication(node.name());
            SICK.putIfAbsent(site, application);
            node.serve(site.port(), application);
            if (!site.written) {
                Sites.publish(node, site.site(), "entryPoints: [web]", Sites.serviceAt(site.port()));
            }
        }
    }

    private static String written(Case site) {
        return "  %s: {check: {path: /healthz}, backends: %s}"
                .formatted(
                        site.host(),
                        site.nodes.stream()
                                .map(number -> "'" + fleet.node(number).name() + ":" + site.port() + "'")
                                .toList());
    }

    @AfterAll
    static void stop() {
        CROWDS.values().forEach(Crowd::close);
        SICK.values().forEach(application -> application.becomes(Mood.WELL));
        if (fleet != null) {
            fleet.close();
        }
    }

    private static List<String> events(Case site, String event) {
        return site.edge()
                .outrider()
                .log()
                .lines()
                .filter(line -> line.contains('"' + event + '"') && line.contains('"' + site.host() + '"'))
                .toList();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = ".*_(FAILS|HANGS).*")
    @Order(1)
    void aCopyThatFailsClientsIsEjectedAndTheOtherServesThem(Case site) {
        eventually(() -> assertThat(events(site, "backend_ejected")).isNotEmpty());

        eventually(() -> assertThat(CROWDS.get(site).latest(20))
                .extracting(response -> response.status() + " " + response.body())
                .containsOnly("200 " + fleet.node(site.nodes.getLast()).name()));
        assertThat(events(site, "backend_ejected"))
                .allMatch(line -> line.contains(
                        site.written ? site.sick().name() : site.sick().privateAddress()));
    }

    @Test
    @Order(2)
    void aSiteWithoutACopyStaysInServiceAndStatusSaysThatItIsFailing() {
        String status = Reports.awaitOutput(
                Case.ALONE.edge(), "status", Case.ALONE.host() + " fails through the proxy", "is answered with 500");

        assertThat(status).doesNotContain("All is well");
        assertThat(CROWDS.get(Case.ALONE).latest(5))
                .allMatch(response -> response.body().equals("birch"));
        assertThat(events(Case.ALONE, "site_failing")).isNotEmpty();
        assertThat(Case.ALONE.edge().outrider().get("/metrics").body())
                .containsPattern("outrider_service_failing\\{service=\"alone.example.org\",?} 1")
                .containsPattern("outrider_backend_ejected\\{.*haproxy-fails.example.org.*} 1");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "PROVOKED.*")
    @Order(3)
    void aPageThatFailsEverywhereEjectsNoBackend(Case site) {
        eventually(() -> assertThat(events(site, "site_failing")).isNotEmpty());

        assertThat(events(site, "backend_ejected")).isEmpty();
        eventually(() -> assertThat(CROWDS.get(site).latest(20))
                .filteredOn(response -> response.body().equals(site.sick().name()))
                .hasSizeGreaterThanOrEqualTo(8));
    }

    @Test
    @Order(4)
    void backendsThatRecoverGetTheirClientsBack() {
        List<Case> sites = List.of(Case.HAPROXY_FAILS, Case.TRAEFIK_FAILS, Case.OWN_CONTAINER_FAILS, Case.ALONE);

        sites.forEach(site -> SICK.get(site).becomes(Mood.WELL));

        for (Case site : sites) {
            eventually(() -> assertThat(CROWDS.get(site).latest(10))
                    .allMatch(response -> response.status() == 200)
                    .anyMatch(response -> response.body().equals(site.sick().name())));
            eventually(() -> assertThat(events(site, site == Case.ALONE ? "site_recovered" : "backend_readmitted"))
                    .isNotEmpty());
        }
    }
}
