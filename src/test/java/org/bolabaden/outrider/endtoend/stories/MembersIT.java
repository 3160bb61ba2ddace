package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Artefact;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.endtoend.rig.Container;
import org.bolabaden.outrider.endtoend.rig.EchoApplication;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.NodeOutrider;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.SteadyClients;
import org.bolabaden.outrider.support.files.DirectoryListing;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * birch loses its state directory, has its node list cut short, is removed while it is dead, boots again, and is added
 * again.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class MembersIT {
    private static final String STRANGER = Source.STRANGER.address() + "/32";
    private static final String LAN = "10.99.0.0/24";

    @TempDir
    static Path directory;

    @AutoClose
    private static Fleet fleet;

    private static FleetNode alder;
    private static FleetNode birch;
    private static Path imports;
    private static String whole;

    @BeforeAll
    static void start() throws IOException {
        fleet = Fleet.installed(directory, 2);
        alder = fleet.node(1);
        birch = fleet.node(2);
        for (FleetNode node : fleet.nodes()) {
            runSite(node, node.name() + "-office", STRANGER);
            runTcp(node, node.name() + "-ledger", STRANGER);
        }
        runSite(alder, "intranet", LAN);
        runTcp(alder, "store", LAN);
        birch.serveContainers(9403);
        birch.docker().run(Container.inHostNetwork("pad", Map.of("outrider.http", "pad.example.org:9403")));
        birch.docker().run(Container.inHostNetwork("queue", Map.of("outrider.tcp", "7000:9403")));
        imports = Files.createDirectory(alder.installed().path("/etc/bolabaden/import"));
        alder.outrider().set("certificates", "{import_dir: import}");
        birch.outrider().set("certificates", "{}");
        whole = birch.installed().registry().text();
        fleet.start();
        awaitServedByBoth();
    }

    private static void runSite(FleetNode node, String site, String allowed) {
        node.docker()
                .runSite(
                        site,
                        "traefik.http.routers.%1$s.middlewares=%1$s".formatted(site),
                        "traefik.http.middlewares.%s.ipallowlist.sourcerange=%s".formatted(site, allowed));
    }

    private static void runTcp(FleetNode node, String site, String allowed) {
        node.docker()
                .run(
                        site,
                        "traefik.tcp.routers.%1$s.rule=HostSNI(`%1$s.example.org`)".formatted(site),
                        "traefik.tcp.routers.%s.tls=true".formatted(site),
                        "traefik.tcp.routers.%1$s.middlewares=%1$s".formatted(site),
                        "traefik.tcp.middlewares.%s.ipallowlist.sourcerange=%s".formatted(site, allowed),
                        "traefik.tcp.services.%s.loadbalancer.server.port=%d".formatted(site, EchoApplication.PORT));
    }

    /** The sites of the other node, which strangers may request. */
    private static String[] foreignAt(FleetNode node) {
        return (node.equals(alder)
                        ? Stream.of("birch-office", "birch-ledger", "pad")
                        : Stream.of("alder-office", "alder-ledger", "pad"))
                .map(Sites::url)
                .toArray(String[]::new);
    }

    private static void awaitServedByBoth() {
        for (FleetNode node : fleet.nodes()) {
            Stream.of(foreignAt(node)).forEach(url -> awaitServed(Source.STRANGER, node, url));
        }
        List.of("intranet", "store").forEach(site -> awaitServed(Source.LAN, birch, Sites.url(site)));
    }

    private static SteadyClients clients() {
        return new SteadyClients(fleet).at(alder, foreignAt(alder)).at(birch, foreignAt(birch));
    }

    private static void awaitCause(FleetNode node, String... words) {
        eventually(() ->
                assertThat(Reports.overview(node).path("causes").toString()).contains(words));
    }

    /** Asks over a new connection, since Traefik chooses a TCP router only once for each. */
    private static int status(Source source, FleetNode node, String url) {
        try (FleetClient client = fleet.newClient(source)) {
            return client.ask(node, url).status();
        }
    }

    private static void awaitServed(Source source, FleetNode node, String url) {
        eventually(() ->
                assertThat(status(source, node, url)).as("%s at %s", url, node).isEqualTo(200));
    }

    private static int strangerAtBirch(String site) {
        return status(Source.STRANGER, birch, Sites.url(site));
    }

    @Test
    @Order(1)
    void aLostStateDirectoryCostsNoRequest() throws IOException {
        eventually(() -> assertThat(birch.haproxy().rendered()).content().contains(":7000"));
        try (SteadyClients clients = clients()) {
            clients.awaitRounds(2);
            birch.outrider().stop();
            for (Path entry : DirectoryListing.of(birch.installed().pathOf("outrider", "/var/lib/outrider"))) {
                DirectoryListing.delete(entry);
            }
            int logged = birch.outrider().log().length();
            birch.outrider().start();
            Sites.awaitHeard(fleet, alder, birch);
            Sites.awaitHeard(fleet, birch, alder);
            clients.awaitRounds(10);

            assertThat(clients.failures())
                    .as(birch.outrider().log().substring(logged))
                    .isEmpty();
            assertThat(birch.outrider().log().substring(logged))
                    .as("HAProxy's file, with the port 7000, stays")
                    .doesNotContainPattern("output_written.*\\.cfg");
        }
    }

    private static String cutShort() {
        return whole.substring(0, whole.indexOf("  birch:"));
    }

    @Test
    @Order(2)
    void aCorrectionTravelsAsFarAsAnErrorThatWasForcedThrough() {
        birch.installed().registry().edit(_ -> cutShort());
        birch.outrider().run("render", "--allow-shrink");
        eventually(() -> assertThat(alder.installed().registry().text()).isEqualTo(cutShort()));

        birch.installed().registry().edit(_ -> whole);

        eventually(() -> assertThat(alder.installed().registry().text()).isEqualTo(whole));
        awaitServedByBoth();
    }

    @Test
    @Order(3)
    void aRemovedNodeThatBootsAgainGetsNothingAndLetsNoStrangerIn() throws IOException {
        birch.outrider().kill();
        int logged = alder.outrider().log().length();
        assertThat(alder.outrider().run("node", "erase", "birch").exit()).isZero();
        eventually(() -> assertThat(alder.dynamic().resolve("outrider-passed.yaml"))
                .content()
                .contains("removed:store"));
        endTrustInBirch();
        Pki.Issued later = fleet.pki().issue("later", "DNS:later.example.org");
        Files.writeString(
                imports.resolve("later.pem"), Files.readString(later.certificate()) + Files.readString(later.key()));
        eventually(() ->
                assertThat(alder.outrider().get("/api/v1/certificates").body()).contains("later.example.org"));
        assertThat(strangerAtBirch("store")).isNotEqualTo(200);
        assertThat(strangerAtBirch("intranet")).isNotEqualTo(200);

        birch.outrider().start();

        eventually(() -> assertThat(Reports.headline(birch)).isEqualTo("this node was removed from the fleet"));
        awaitCause(alder, "the removed node birch still runs");
        assertThat(birch.outrider().get("/health/ready").status()).isEqualTo(503);
        eventually(() -> assertThat(birch.installed().pathOf("outrider", "/var/lib/outrider/drained"))
                .as("for keepalived")
                .content()
                .contains("1"));
        eventually(() ->
                assertThat(alder.dynamic().resolve("outrider-passed.yaml")).doesNotExist());
        assertThat(strangerAtBirch("store")).isNotEqualTo(200);
        eventually(() -> assertThat(birch.outrider().rendered()).content().doesNotContain("intranet"));
        assertThat(strangerAtBirch("birch-office")).isEqualTo(200);
        assertThat(birch.outrider().get("/api/v1/certificates").body()).doesNotContain("later.example.org");
        assertThat(birch.installed().registry().text()).isEqualTo(whole);
        assertThat(alder.outrider().log().substring(logged)).containsPattern("removed_node_calls.*birch");
    }

    /** Does on alder what {@code outrider node sync} does. */
    private static void endTrustInBirch() {
        alder.installed().traefikYml().edit(text -> text.replace(birch.privateAddress(), alder.privateAddress()));
        alder.traefik().restart();
        awaitServed(Source.LAN, alder, Sites.url("store"));
        awaitServed(Source.LAN, alder, Sites.url("intranet"));
    }

    @Test
    @Order(4)
    void aRemovedNodeThatIsAddedAgainIsBack() {
        assertThat(alder.outrider()
                        .run("node", "enter", "birch", birch.privateAddress())
                        .exit())
                .isZero();

        eventually(() ->
                assertThat(birch.outrider().get("/api/v1/certificates").body()).contains("later.example.org"));
        assertThat(birch.outrider().get("/health/ready").status()).isEqualTo(200);
        Stream.of(foreignAt(alder)).forEach(url -> awaitServed(Source.STRANGER, alder, url));
    }

    @Test
    @Order(5)
    void aCommandAsksAnotherMachineOnlyWhenItIsToldTo() throws Exception {
        String listen = birch.privateAddress() + ":" + NodeOutrider.API_PORT;
        Path copy = Files.createDirectory(directory.resolve("copy-of-birch"));
        Files.writeString(copy.resolve("watcher.yaml"), "api: {listen: '%s', socket: off}\n".formatted(listen));
        List<String> peers = Stream.concat(Artefact.command().stream(), Stream.of("peers", "--config", copy.toString()))
                .toList();

        assertThat(output(alder.process(peers)))
                .contains("this machine does not have that address", "OUTRIDER_API_LISTEN=" + listen);

        ProcessBuilder told = alder.process(peers);
        told.environment().put("OUTRIDER_API_LISTEN", listen);
        assertThat(output(told)).as("birch's response").contains("log in to read this");
    }

    private static String output(ProcessBuilder command) throws IOException {
        return new String(
                command.redirectErrorStream(true).start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
