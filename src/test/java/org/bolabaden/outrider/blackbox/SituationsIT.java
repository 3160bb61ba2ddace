package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.bolabaden.outrider.support.process.RunningServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The summary at the top of the status page and of the terminal, in the situations that make an operator look. */
@Tag("long")
class SituationsIT {
    private static final List<String> SITES = List.of("www", "shop", "blog", "wiki", "git", "mail", "cloud", "photos");

    private static Chromium chromium;

    @TempDir
    Path directory;

    private final List<AutoCloseable> running = new ArrayList<>();
    private final List<Nginx> hosts = new ArrayList<>();
    private final List<Sidecar> nodes = new ArrayList<>();

    @BeforeAll
    static void aBrowser() {
        assumeTrue(Chromium.installed(), "no Chromium on this machine: install chromium-headless-shell");
        chromium = new Chromium();
    }

    @AfterAll
    static void closeTheBrowser() {
        if (chromium != null) {
            chromium.close();
        }
    }

    @AfterEach
    void stopAll() throws Exception {
        chromium.clear();
        for (AutoCloseable one : running.reversed()) {
            one.close();
        }
    }

    private <T extends AutoCloseable> T kept(T started) {
        running.add(started);
        return started;
    }

    /** So many hosts with a web server; the first two have an Outrider, which is not started yet. */
    private void hosts(int count) throws IOException {
        for (int number = 1; number <= count; number++) {
            hosts.add(kept(
                    new Nginx("node" + number, directory, "127.0.0." + (10 + number), Sidecar.freePort()).start()));
        }
        for (String name : List.of("node1", "node2")) {
            nodes.add(kept(new Sidecar(Files.createDirectory(directory.resolve(name)))));
        }
    }

    private String site(String name, int... on) {
        return "  %s.example.org: {backends: [%s]}%n"
                .formatted(
                        name,
                        IntStream.of(on)
                                .mapToObj(number -> "{host: node%d.example.org, port: %d}"
                                        .formatted(number, hosts.get(number - 1).port()))
                                .collect(Collectors.joining(", ")));
    }

    private String registry(String sites) {
        return "version: 1\nnodes:\n"
                + IntStream.rangeClosed(1, hosts.size())
                        .mapToObj(number ->
                                "  node%d.example.org: {address: 127.0.0.%d}%n".formatted(number, 10 + number))
                        .collect(Collectors.joining())
                + (sites.isEmpty() ? "" : "http:\n" + sites);
    }

    private PageReader start(String sites, String moreOfTheFirst) {
        for (int i : List.of(1, 0)) {
            nodes.get(i)
                    .services(registry(sites))
                    .watcher("""
                    node: node%d.example.org
                    peers: {interval: 500ms, list: [{node: node%d.example.org, url: "http://127.0.0.1:%d"}]}
                    """.formatted(i + 1, 2 - i, nodes.get(1 - i).port()) + (i == 0 ? moreOfTheFirst : ""))
                    .launch();
        }
        nodes.forEach(Sidecar::awaitAnswer);
        return PageReader.at(chromium, nodes.getFirst().port(), "");
    }

    private Artefact.Ended outrider(String... words) {
        return Artefact.runIn(nodes.getFirst().directory(), words);
    }

    private JsonNode api(String path) {
        return nodes.getFirst().get("/api/v1/" + path).json();
    }

    private void secondNodeDies() {
        nodes.get(1).kill();
        hosts.get(1).kill();
    }

    private HaproxyProcess haproxy() {
        return kept(HaproxyProcess.of(HaproxyVersion.V2_6)
                .httpFrontend("edge", "www.example.org")
                .backend(
                        "www.example.org",
                        "mode http",
                        "server one " + hosts.get(0).endpoint(),
                        "server two " + hosts.get(1).endpoint())
                .start());
    }

    @Test
    void aSiteGoesDownAndARestartInTheMiddleForgetsNothing() throws IOException {
        hosts(3);
        PageReader reader = start(site("www", 1, 2) + site("shop", 3), "")
                .findsOnTop("unknown", "All checks pass; 2 sites are not verified");
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> api("uptime").at("/services/shop.example.org").has("day"));

        hosts.get(2).kill();

        reader.findsOnTop("down", "1 site is down: shop.example.org (no healthy backend)")
                .reads("#troubles", "shop.example.org is down: no healthy backend");
        assertThat(outrider("status", "--failed").out())
                .startsWith("✕ 1 site is down: shop.example.org (no healthy backend)\n")
                .contains("HEALTH", "refused", "→ Look at")
                .doesNotContain("www");
        assertThat(outrider("status", "www.example.org").exit()).isZero();
        assertThat(outrider("status", "shpo").err()).contains("did you mean 'shop.example.org'?");
        new PageReader(chromium.withoutScripts(reader.page().url()).page())
                .awaits("1 site is down: shop.example.org (no healthy backend)")
                .reads("#summary li:first-child", "shop.example.org is down");
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> !api("incidents?about=shop.example.org").isEmpty());
        JsonNode began = api("incidents").at("/0/began");
        JsonNode since = api("services/shop.example.org").at("/backends/0/since");

        nodes.getFirst().stop();
        reader.findsOnTop("unknown", "node1 does not answer").reads("#away", "if its host is down, so are they");
        nodes.getFirst().start();

        reader.findsOnTop("down", "1 site is down: shop.example.org (no healthy backend)");
        assertThat(api("overview").at("/causes/0/since")).isEqualTo(began);
        assertThat(api("services/shop.example.org").at("/backends/0/since")).isEqualTo(since);
        assertThat(api("events").findValuesAsText("event")).containsSubsequence("backend_down", "stopping", "started");
        assertThat(outrider("status", "shop.example.org").out())
                .containsPattern("uptime: [0-9]{1,2}[.][0-9]+ % in 24 hours")
                .contains("so far");

        hosts.get(2).start();

        reader.awaits("All checks pass; 2 sites are not verified")
                .reads("#incidents", "shop.example.org was down")
                .reads("#incidents", "Ended after");
        await().atMost(Sidecar.TIMEOUT)
                .untilAsserted(() -> assertThat(
                                outrider("incidents", "shop.example.org").out())
                        .containsOnlyOnce("ended: shop.example.org is down")
                        .doesNotContain("so far"));
    }

    @Test
    void ofFortyServicesOnFiveNodesADeadNodeIsOneCause() throws IOException {
        hosts(5);
        String sites = IntStream.range(0, 38)
                .mapToObj(i -> site(SITES.get(i % 8) + (i < 8 ? "" : i / 8), i < 9 ? 2 : 1, 3 + i % 3))
                .collect(Collectors.joining());
        PageReader reader = start(sites + site("forum", 2) + site("docs", 2), "")
                .findsOnTop("unknown", "All checks pass; 40 sites are not verified");
        reader.page().setViewportSize(Chromium.PHONE, 800);
        reader.page()
                .waitForCondition(
                        () -> reader.page().locator("#matrix tbody tr").first().boundingBox().height < 45);

        secondNodeDies();

        reader.reads("#troubles", "node2 does not answer: docs.example.org and forum.example.org are down")
                .findsOnTop(
                        "down",
                        "2 sites are down: docs.example.org and forum.example.org, because node2 does not answer");
        assertThat(reader.page().locator("#troubles li").count()).isOne();
        reader.reads("#incidents", "node2 does not answer");
        reader.page().getByLabel("Filter").fill("forum");
        reader.page().locator("#troubles .link").press("Enter");
        reader.reads("#details", "0 of 11 up");

        PageReader colleague = PageReader.at(
                chromium, nodes.getFirst().port(), (String) reader.page().evaluate("location.search"));
        colleague.reads("#details", "Uptime").reads("#count", "1 of 40");
        assertThat(PageReader.violations(new AxeBuilder(colleague.page()).include("#details")))
                .isEmpty();
        assertThat(colleague.page().getByLabel("Open forum.example.org").getAttribute("href"))
                .isEqualTo("http://forum.example.org/");
    }

    @Test
    void theTableShowsFailuresLatenciesRequestRatesAndWhoServes() throws IOException {
        hosts(3);
        HaproxyProcess.Builder proxy = HaproxyProcess.of(HaproxyVersion.V2_6);
        StringBuilder sites = new StringBuilder();
        int[][] places = {{1, 2, 3}, {2, 3}, {1}, {2}, {1, 3}, {3}};
        for (int i = 0; i < places.length; i++) {
            String host = SITES.get(i) + ".example.org";
            boolean local = places[i][0] == 1;
            String servers = IntStream.of(places[i])
                    .mapToObj(on -> "server node" + on + " " + hosts.get(on - 1).endpoint()
                            + (local && on > 1 ? " check backup" : " check"))
                    .collect(Collectors.joining("\n"));
            proxy.httpFrontend(SITES.get(i), host).backend(host, "mode http", servers);
            sites.append(site(SITES.get(i), places[i]));
        }
        HaproxyProcess haproxy = kept(proxy.start());
        PageReader reader = start(sites.toString(), "haproxy: {socket: %s}%n".formatted(haproxy.socket()))
                .awaits("All is well");
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> api("services/www.example.org").has("traffic"));
        for (int i = 0; i < places.length; i++) {
            new Client(haproxy.port(SITES.get(i))).ask(48 / (i + 1));
        }
        String shop = "#matrix tr:has-text('shop.example.org')";
        reader.reads(shop, "24/min");

        secondNodeDies();

        reader.reads("#incidents", "node2 does not answer")
                .reads(shop + " [aria-label*='on node2']", "refused")
                .reads(shop + " [aria-label*='on node3']", " ms · weight ");
        reader.page().locator("#nodes li[title^=node2] button").click();
        reader.reads("#details", "0 of 3 up");
    }

    @Test
    void aDeadTraefikStandsOnTopHereAndOnTheOtherNode() throws IOException {
        hosts(2);
        PageReader reader;
        try (TraefikProcess traefik = TraefikProcess.traefik().entryPoint("web").start()) {
            reader = start(
                            site("www", 1, 2),
                            "traefik: {api: \"%s\"}%ntemplates: [{input: \"builtin:traefik-http\", output: %s}]%n"
                                    .formatted(
                                            traefik.apiUrl(), traefik.provided().resolve("outrider.yaml")))
                    .awaits("All is well");
        }

        reader.awaits("Traefik on node1 is down").reads("#events", "traefik down");
        PageReader.at(chromium, nodes.get(1).port(), "").awaits("Traefik on node1 is down");
        assertThat(outrider("status", "www.example.org").exit()).isOne();
    }

    @Test
    void aThousandBackendsAreOneSentence() throws IOException {
        hosts(5);
        String sites = IntStream.range(0, 200)
                .mapToObj(i -> site("s" + i, 1, 2, 3, 4, 5))
                .collect(Collectors.joining());

        start(sites, "health_checks: {timeout: 2s}\n")
                .reads("#count", "200")
                .findsOnTop("unknown", "All checks pass; 200 sites are not verified");
    }

    @Test
    void aNodeThatIsCutOffClaimsNothingOfTheOthers() throws IOException {
        Namespaces network =
                kept(new Namespaces()).host("node1", 10).host("two", 11).host("three", 12);
        network.serve("two", 8080);
        network.serve("three", 8080);
        nodes.add(kept(new Sidecar(directory))
                .on(network, "node1")
                .watcher("node: node1\n")
                .services(
                        "version: 1\ntcp: {site: {port: 8080, backends: [\"10.99.0.11:8080\", \"10.99.0.12:8080\"]}}\n")
                .start());
        int port = Sidecar.freePort();
        kept(new RunningServer(
                directory,
                port,
                "socat",
                "TCP-LISTEN:" + port + ",bind=127.0.0.1,fork,reuseaddr",
                "UNIX-CONNECT:state/api.sock"));
        PageReader reader = PageReader.at(chromium, port, "").awaits("All checks pass; site is not verified");

        network.unplug("node1");

        reader.findsOnTop("down", "node1 is isolated").reads("#matrix tbody", "? unknown");
        assertThat(reader.page().locator("#matrix").innerText()).doesNotContain("serves");
        assertThat(outrider("status", "--all").out()).containsPattern("10.99.0.11:8080 +unknown");
    }

    @Test
    void thePublicPageShowsTheChosenServicesAndNothingElse() throws Exception {
        hosts(3);
        int port = Sidecar.freePort();
        start(
                site("www", 1, 3) + site("shop", 3) + site("intern", 3),
                "status_page: {listen: \"127.0.0.1:%d\", title: \"Müller <b>& Co\", services: [www.example.org, shop.example.org]}%n"
                        .formatted(port));

        hosts.get(2).kill();

        await().atMost(Sidecar.TIMEOUT)
                .ignoreExceptions()
                .until(() -> get(port, "/").body().contains("1 service is down"));
        PageReader.at(chromium, port, "")
                .findsOnTop("down", "1 service is down")
                .reads("h1", "Müller <b>& Co")
                .picture("page-public", ColorScheme.LIGHT, Chromium.PHONE);
        assertThat(get(port, "/badge/shop.example.org.svg").body()).contains("shop.example.org: down");
        assertThat(get(port, "/badge/www.example.org.svg").body()).contains("www.example.org: up");
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> get(port, "/uptime/www.example.org.svg").body().contains("100 %"));
        assertThat(get(port, "/").body() + get(port, "/status.json").body())
                .contains("\"state\":\"down\"")
                .doesNotContain("intern", "node", "127.", "refused", "yaml");
        for (String path : List.of("/badge/intern.example.org.svg", "/api/v1/status", "/metrics", "/page/app.js")) {
            assertThat(get(port, path).statusCode()).as(path).isEqualTo(404);
        }
    }

    private static HttpResponse<String> get(int port, String path) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }
}
