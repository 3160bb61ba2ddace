package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.acceptance.PebbleCa;
import org.bolabaden.outrider.acceptance.PublicDns;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Commands;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.Installer;
import org.bolabaden.outrider.endtoend.rig.OverviewLog;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.SteadyClients;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Alder runs applications for all names below a domain, in a fleet that orders its certificates by DNS-01.
 * {@code -Doutrider.wildcard.names=10000} asks for more names.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@GuardsOrWrites
@Tag("long")
class WildcardHostsIT {
    private static final String INTERNET = "internet";
    private static final String FIRST = "ROUTER.priority=1000";
    private static final String LOGIN = "traefik.http.middlewares.login.basicauth.users=" + AuthServer.BASIC_USER;
    private static final String PREVIEW = url("pr-7");
    private static final List<String> KNOWN =
            List.of(PREVIEW, "https://ann.of404.example.org/", "https://ann.of502.example.org/");

    /** How often an application has refused a name, by the status that it answers for unknown ones. */
    private static final Map<Integer, AtomicInteger> REFUSALS =
            Map.of(404, new AtomicInteger(), 502, new AtomicInteger());

    @TempDir
    static Path directory;

    private static Fleet fleet;
    private static PebbleCa ca;
    private static FleetNode alder;
    private static FleetNode birch;

    @BeforeAll
    static void start() throws IOException {
        fleet = new Fleet(directory, 2);
        alder = fleet.node(1);
        birch = fleet.node(2);
        installWithDns();
        runApps(alder);
        REFUSALS.keySet().forEach(WildcardHostsIT::runWithOneTenant);
        run(alder, "shop", FIRST);
        fleet.start();
    }

    @AfterAll
    static void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    private static void installWithDns() throws IOException {
        fleet.network().host(INTERNET, 53);
        String records = Stream.of("*", "*.apps", "*.of404", "*.of502")
                .flatMap(name -> fleet.nodes().stream().map(node -> name + " IN A " + node.publicAddress()))
                .collect(Collectors.joining("\n"));
        PublicDns dns = new PublicDns(fleet.network(), INTERNET, directory, Map.of("example.org", records));
        ca = new PebbleCa(fleet.network(), INTERNET, directory, Duration.ofDays(90));
        fleet.nodes().forEach(node -> node.write("etc/resolv.conf", "nameserver " + PublicDns.ADDRESS + "\n"));
        fleet.install(new Installer().ordering(ca.roots()));
        for (FleetNode node : fleet.nodes()) {
            Path key = node.write("etc/bolabaden/secrets/dns_key", Files.readString(dns.key()));
            Files.setAttribute(key, "unix:gid", 65_532);
            Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r-----"));
            node.installed().watcher().add("""
                    dns: {provider: rfc2136, server: '%s:53', zone: example.org, key_file: /etc/bolabaden/secrets/dns_key,
                      names: [edge.example.org], address: %s}
                    """.formatted(PublicDns.ADDRESS, node.publicAddress()));
        }
    }

    private static void runApps(FleetNode node) {
        node.docker()
                .run(
                        "apps",
                        "outrider.copies=pool",
                        "traefik.http.routers.apps.rule=HostRegexp(`^[a-z0-9-]+\\.apps\\.example\\.org$`)");
    }

    /** Starts an application that knows only the name ann, behind Traefik's own wildcard. */
    private static void runWithOneTenant(int status) {
        String name = "of" + status;
        alder.serve(9000 + status, (request, _) -> {
            if (request.header("Host").startsWith("ann.")) {
                return HttpMessage.answer(200, Map.of(), "Ann's page");
            }
            REFUSALS.get(status).incrementAndGet();
            return HttpMessage.answer(status, Map.of(), "no such tenant");
        });
        alder.docker()
                .run(
                        name,
                        "traefik.http.routers.%1$s.rule=Host(`*.%1$s.example.org`)".formatted(name),
                        "traefik.http.services.%s.loadbalancer.server.port=%d".formatted(name, 9000 + status));
    }

    /** Starts a site below the pattern, with those further labels. The pattern's rule is the longer one. */
    private static void run(FleetNode node, String site, String... labels) {
        node.docker()
                .run(
                        site,
                        Stream.concat(Stream.of("ROUTER.rule=Host(`" + site + ".apps.example.org`)"), Stream.of(labels))
                                .map(label -> label.replace("ROUTER", "traefik.http.routers." + site))
                                .toArray(String[]::new));
    }

    private static String url(String name) {
        return "https://" + name + ".apps.example.org/";
    }

    private static ClientResponse ask(FleetNode node, String url) {
        return fleet.client(Source.STRANGER).ask(node, url);
    }

    /** Where the application refuses Outrider's made-up name, only its clients can verify the site. */
    private static void requestUntilAllIsWell() {
        eventually(() -> {
            fleet.nodes().forEach(node -> KNOWN.forEach(url -> ask(node, url)));
            fleet.nodes()
                    .forEach(node -> assertThat(Reports.headline(node))
                            .as(() -> node + ": " + Reports.overview(node))
                            .isEqualTo("All is well"));
        });
    }

    @Test
    @Order(1)
    void withoutAnEntryThePatternStaysLocalAndStatusPrintsTheLine() {
        Reports.awaitClientsAddress(fleet, birch, url("shop"));

        fleet.nodes().forEach(node -> Reports.awaitOutput(node, "status", "http: {\"*.apps.example.org\": {}}"));
        assertThat(ask(alder, PREVIEW).container()).isEqualTo("apps");
        assertThat(ask(birch, PREVIEW).status()).isEqualTo(418);
    }

    @Test
    @Order(2)
    void withTheEntryEveryNodeServesItWithAWildcardCertificate() {
        fleet.services("http: {'*.apps.example.org': {}, '*.of404.example.org': {}, '*.of502.example.org': {}}");

        for (FleetNode node : fleet.nodes()) {
            Reports.awaitClientsAddress(fleet, node, PREVIEW);
            for (String url : KNOWN) {
                eventually(() -> assertThat(statusForABrowser(node, url)).isEqualTo("200"));
            }
        }
        eventually(() -> assertThat(REFUSALS.values()).allMatch(ownRequests -> ownRequests.get() > 0));
        requestUntilAllIsWell();
        assertThat(ask(birch, PREVIEW).seen("host")).isEqualTo("pr-7.apps.example.org");
        assertThat(ask(birch, url("shop")).container()).isEqualTo("shop");
        assertThat(ask(birch, "https://apps.example.org/").status()).isEqualTo(418);
        assertThat(birch.outrider().run("status").text()).doesNotContain("http: {");
        assertThat(birch.outrider().run("explain", "pr-7.apps.example.org").text())
                .contains("wildcard.apps.example.org", alder.name());
        assertThat(birch.outrider().json("/api/v1/page").findValuesAsText("label"))
                .contains("*.apps.example.org");
    }

    /** Returns the status, or curl's error if the certificate is not the CA's for that name. */
    private static String statusForABrowser(FleetNode node, String url) {
        String curl = "curl -sS -m 20 --noproxy * -o /dev/null -w %%{http_code} --cacert %s --connect-to ::%s: %s"
                .formatted(ca.root(), node.publicAddress(), url);
        return Commands.on(fleet, Fleet.CLIENTS, List.of(curl.split(" ")))
                .text()
                .strip();
    }

    @Test
    @Order(3)
    void manyNamesAddNoSeriesOrderOrReloadAndRefusedOnesRaiseNoAlert() throws IOException {
        try (OverviewLog atAlder = new OverviewLog(alder);
                OverviewLog atBirch = new OverviewLog(birch)) {
            for (int status : REFUSALS.keySet()) {
                fleet.nodes()
                        .forEach(node -> assertThat(ask(node, "https://bob.of%d.example.org/".formatted(status)))
                                .returns(status, ClientResponse::status)
                                .returns("no such tenant", ClientResponse::body));
            }
            awaitCounted(request("early", 20));
            Map<String, Object> before = footprint();

            awaitCounted(request("late", Integer.getInteger("outrider.wildcard.names", 200)));

            assertThat(footprint()).containsExactlyInAnyOrderEntriesOf(before);
            assertThat(Stream.of(atAlder, atBirch)
                            .flatMap(log -> log.alerts().values().stream())
                            .distinct())
                    .isEmpty();
        }
    }

    /**
     * Asks the nodes in turn for that many names, each on a new connection. Returns what the count of requests must
     * reach.
     */
    private static double request(String prefix, int names) {
        double before = counted();
        for (int number = 0; number < names; number++) {
            try (FleetClient client = fleet.newClient(Source.STRANGER)) {
                ClientResponse response = client.ask(fleet.node(number % 2 + 1), url(prefix + "-" + number));
                assertThat(response.container()).as("%s", response).isEqualTo("apps");
            }
        }
        return before + names;
    }

    private static void awaitCounted(double requests) {
        eventually(() -> assertThat(counted()).as("the pattern's requests").isGreaterThanOrEqualTo(requests));
    }

    private static double counted() {
        return fleet.nodes().stream()
                .flatMap(WildcardHostsIT::metrics)
                .filter(line ->
                        line.matches("outrider_service_requests_total\\{.*\"wildcard\\.apps\\.example\\.org\".*"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private static Stream<String> metrics(FleetNode node) {
        return node.outrider().get("/metrics").body().lines();
    }

    /** What further names must leave as it is. */
    private static Map<String, Object> footprint() throws IOException {
        Map<String, Object> all = new TreeMap<>(Map.of("certificates", ca.issued()));
        for (FleetNode node : fleet.nodes()) {
            all.put(
                    node + "'s series",
                    metrics(node)
                            .filter(line -> line.matches(".*(apps|early|late-).*"))
                            .map(line -> line.substring(0, line.lastIndexOf(' ')))
                            .collect(Collectors.toSet()));
            all.put(
                    node + "'s orders",
                    metrics(node)
                            .filter(line -> line.startsWith("outrider_certificate_orders"))
                            .toList());
            all.put(
                    node + "'s HAProxy",
                    node.outrider().json("/api/v1/status").at("/haproxy/pid").asLong());
            try (Stream<Path> files = Files.list(node.dynamic())) {
                for (Path file : Stream.concat(files, Stream.of(node.haproxy().rendered()))
                        .toList()) {
                    all.put(file.toString(), Files.getLastModifiedTime(file));
                }
            }
        }
        return all;
    }

    @Test
    @Order(4)
    void aMaintenanceClosesThePatternAlone() {
        assertThat(birch.outrider()
                        .run("drain", "wildcard.apps.example.org", "--message", "Back at two")
                        .text())
                .contains("closed for clients");

        for (FleetNode node : fleet.nodes()) {
            eventually(() ->
                    assertThat(ask(node, PREVIEW).toString()).startsWith("503").contains("Back at two"));
            assertThat(ask(node, url("shop")).container()).isEqualTo("shop");
            assertThat(ask(node, "https://ann.of404.example.org/").status()).isEqualTo(200);
        }
        birch.outrider().run("undrain", "wildcard.apps.example.org");
        fleet.nodes().forEach(node -> fleet.client(Source.STRANGER).awaitStatus(200, node, PREVIEW));
    }

    @Test
    @Order(5)
    void protectedLocalDisabledAndStoppedNamesStayShut() {
        run(alder, "vault", FIRST, "ROUTER.middlewares=login", LOGIN);
        run(birch, "notes", "ROUTER.middlewares=login", LOGIN);
        run(alder, "printer", FIRST, "outrider.copies=this-node-only");
        run(alder, "typo", "ROUTER.middlewares=missing");
        run(birch, "slip", "ROUTER.middlewares=missing");

        Map.of("vault", 401, "notes", 401, "printer", 418, "typo", 418, "slip", 418)
                .forEach((site, status) -> fleet.client(Source.STRANGER).awaitStatus(status, birch, url(site)));
        assertThat(ask(alder, url("printer")).container()).isEqualTo("printer");
        assertThat(fleet.client(Source.STRANGER)
                        .ask(birch, ClientRequest.of(url("notes")).loggedIn())
                        .container())
                .isEqualTo("notes");

        try (SteadyClients strangers = new SteadyClients(fleet).at(birch, url("notes"))) {
            birch.docker().stop("notes");
            alder.docker().stop("shop");
            Stream.of("notes", "shop")
                    .forEach(site -> fleet.client(Source.STRANGER).awaitStatus(503, birch, url(site)));
            strangers.awaitRounds(5);
            assertThat(strangers.stop()).noneMatch(ClientResponse::reachedContainer);
        }
        assertThat(ask(birch, PREVIEW).container()).isEqualTo("apps");
    }

    @Test
    @Order(6)
    void aSecondCopyTakesOver() {
        runApps(birch);
        eventually(() -> assertThat(ask(birch, PREVIEW).seen("node")).isEqualTo(birch.name()));

        alder.docker().stop("apps");

        eventually(() -> assertThat(ask(alder, PREVIEW))
                .returns(birch.name(), response -> response.seen("node"))
                .returns(Source.STRANGER.address(), response -> response.seen("x-forwarded-for")));
        assertThat(ask(alder, url("slip")).reachedContainer()).isFalse();
    }
}
