package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.endtoend.rig.CertificateFleet.SHOP;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.endtoend.rig.CertificateFleet;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.KeptLoad;
import org.bolabaden.outrider.endtoend.rig.KeySearch;
import org.bolabaden.outrider.endtoend.rig.NodeOutrider;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.features.certificates.store.TestAuthority;
import org.bolabaden.outrider.features.fleet.peers.auth.EncryptedKeyExchange;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The life of one fleet whose certificate comes from a directory. Each test goes on where the one before ended. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class SharedCertificatesIT {
    private static final ClientRequest REQUEST = ClientRequest.of("https://" + SHOP + "/");
    /** On a quiet machine, the rate and the time to the first handshake are asserted as well. */
    private static final boolean TIMED = Boolean.getBoolean("outrider.certificates.timed");

    @TempDir
    static Path directory;

    @AutoClose
    private static CertificateFleet all;

    private static FleetNode alder;
    private static FleetNode birch;
    private static FleetNode cedar;

    @BeforeAll
    static void start() throws IOException {
        all = new CertificateFleet(directory);
        alder = all.alder;
        birch = all.birch;
        cedar = all.cedar;
        alder.traefik().start();
        alder.outrider().start();
        birch.outrider().start();
        birch.haproxy().start();
    }

    @Test
    @Order(1)
    void aCertificateInOneNodesDirectoryIsServedByTraefikAndHaproxy() throws IOException {
        all.awaitShown(all.renewAt(alder), alder, birch);

        all.fleet.client(Source.STRANGER).awaitStatus(200, alder, REQUEST);
        all.fleet.client(Source.STRANGER).awaitStatus(200, birch, REQUEST);
    }

    @Test
    @Order(2)
    void tenRenewalsUnderLoadFailNoRequestAndReloadNothing() throws IOException {
        String worker = haproxyWorker();
        KeptLoad load = new KeptLoad(all.fleet, REQUEST, alder, birch);
        try (load) {
            for (int renewal = 0; renewal < 10; renewal++) {
                all.awaitShown(all.renewAt(renewal % 2 == 0 ? birch : alder), alder, birch);
            }
        }

        System.out.printf(
                "ten renewals: %d requests, %d a second at each proxy, %d failed%n",
                load.answered(), load.perSecond() / 2, load.failures().size());
        assertThat(load.failures()).isEmpty();
        assertThat(load.answered()).isPositive();
        assertThat(haproxyWorker()).isEqualTo(worker);
        if (TIMED) {
            assertThat(load.perSecond() / 2).isGreaterThan(480);
        }
    }

    private static String haproxyWorker() throws IOException {
        return new RuntimeSocket(birch.haproxy().socket().toString(), Daemon.TIMEOUT)
                .request("show info")
                .lines()
                .filter(line -> line.startsWith("Pid:"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    @Order(3)
    void theProxiesServeOnAndRestartWithoutOutrider() {
        alder.outrider().stop();
        birch.outrider().stop();
        alder.traefik().kill();
        birch.haproxy().kill();
        alder.traefik().start();
        birch.haproxy().start();

        all.awaitShown(all.issued.getLast(), alder, birch);
    }

    @Test
    @Order(4)
    void aNewNodeFetchesFromAPeersDiskWhileTheNodeThatImportedIsAway() {
        birch.outrider().start();
        cedar.traefik().start();
        await().atMost(Daemon.TIMEOUT)
                .until(() -> birch.outrider().get("/health/started").status() == 200);
        long began = System.nanoTime();
        cedar.outrider().start();

        all.awaitShown(all.issued.getLast(), cedar);

        Duration took = Duration.ofNanos(System.nanoTime() - began);
        System.out.printf("a new node served TLS after %d ms%n", took.toMillis());
        if (TIMED) {
            assertThat(took).isLessThan(Duration.ofSeconds(5));
        }
    }

    @Test
    @Order(5)
    void aNodeThatWasAwayCatchesUp() throws IOException {
        TestAuthority.Issued missed = all.renewAt(cedar);
        all.awaitShown(missed, birch, cedar);

        alder.outrider().start();

        all.awaitShown(missed, alder);
    }

    @Test
    @Order(6)
    void theTokenAsABearerTokenOpensNoKey() throws IOException {
        String token = Files.readString(all.fleet.peersToken());
        String api = "http://%s:%d/api/v1/local".formatted(alder.privateAddress(), NodeOutrider.API_PORT);
        String sealed = api + "/certificates/" + all.issued.getLast().fingerprint();

        String report = asBearer(token, api).body();

        assertThat(report).contains(all.issued.getLast().fingerprint());
        assertThat(new KeySearch(all.issued).in(Map.of("what peers and stores get", report)))
                .isEmpty();
        assertThat(asBearer(token, sealed).status()).isEqualTo(401);
    }

    private static ClientResponse asBearer(String token, String url) {
        try (FleetClient peer = birch.client(birch.privateAddress())) {
            return peer.ask(
                    alder,
                    ClientRequest.of(url)
                            .with("Authorization", "Bearer " + token)
                            .with(EncryptedKeyExchange.HEADER, new EncryptedKeyExchange().publicKey()));
        }
    }

    @Test
    @Order(7)
    void theListNamesOriginAndHoldersAndNoOutputHoldsAKey() throws IOException {
        await().atMost(Daemon.TIMEOUT)
                .untilAsserted(() -> assertThat(
                                alder.outrider().json("/api/v1/certificates").at("/certificates/0/held_by"))
                        .hasSize(3));
        // An error about a key is the likeliest place for a leak.
        String cut = all.issued.getLast().key();
        // Outrider repeats the file's name. A decoy key in that name shows that the search finds a key in real outputs.
        TestAuthority.Issued decoy = all.ca.issue("decoy.example.org");
        String name = HexFormat.of().formatHex(KeySearch.secret(decoy), 0, 20) + "-cut.key";
        alder.write("import/" + name, cut.substring(0, cut.length() - 20));
        await().atMost(Daemon.TIMEOUT).until(() -> alder.outrider().log().contains("cut.key"));
        Map<String, String> outputs = outputs();
        KeySearch search = new KeySearch(all.issued);

        assertThat(outputs.get("alder certificates"))
                .contains("imported by cedar", "stored on alder, birch, cedar", "cut.key is not imported");
        assertThat(outputs.get("alder certificates --renew " + SHOP)).contains("renew it on that node");
        assertThat(outputs.get("birch render --dry-run --diff")).doesNotContain("cannot");
        assertThat(new KeySearch(List.of(decoy)).in(outputs))
                .contains("alder log", "alder certificates", "alder /api/v1/certificates");
        assertThat(search.in(outputs)).isEmpty();
        for (FleetNode node : all.fleet.nodes()) {
            assertThat(search.in(KeySearch.files(node.directory())))
                    .anyMatch(file -> file.contains("outrider-certificates"))
                    .allMatch(
                            file -> file.matches(
                                    "(import|state/certificates/held|haproxy/outrider-certificates)/[^/]*|dynamic/outrider-certificates.yaml"));
        }
    }

    /** The log and every route of each node, and the commands that show files or certificates. */
    private static Map<String, String> outputs() {
        Map<String, String> outputs = new TreeMap<>();
        for (FleetNode node : all.fleet.nodes()) {
            List<String> routes = new ArrayList<>(List.of("/", "/metrics"));
            node.outrider().json("/openapi.json").path("paths").fieldNames().forEachRemaining(routes::add);
            assertThat(routes).contains("/api/v1/certificates");
            outputs.put(node + " log", node.outrider().log());
            for (String route : routes) {
                String path = route.replace(
                                "{fingerprint}", all.issued.getLast().fingerprint())
                        .replaceAll("\\{[^}]*}", SHOP);
                outputs.put(node + " " + route, node.outrider().get(path).body());
            }
        }
        for (String command : List.of("certificates", "certificates --renew " + SHOP, "render --dry-run --diff")) {
            outputs.put(
                    "alder " + command, alder.outrider().run(command.split(" ")).text());
        }
        outputs.put(
                "birch render --dry-run --diff",
                birch.outrider().run("render", "--dry-run", "--diff").text());
        return outputs;
    }

    @Test
    @Order(8)
    void aNodeThatWasTakenOverGetsNoKeyOnceTheOthersHaveANewToken() throws IOException {
        TestAuthority.Issued leaked = all.issued.getLast();
        Path old = Files.copy(all.fleet.peersToken(), cedar.directory().resolve("old_token"));
        cedar.outrider().set("peers", "{token_file: %s, interval: 500ms}".formatted(old));
        cedar.outrider().restart();
        Files.writeString(all.fleet.peersToken(), UUID.randomUUID().toString());

        all.awaitShown(all.renewAt(alder), alder, birch);

        await().atMost(Daemon.TIMEOUT)
                .untilAsserted(() -> assertThat(cedar.outrider().json("/api/v1/peers"))
                        .hasSize(2)
                        .allSatisfy(
                                peer -> assertThat(peer.path("reason").asText()).contains("401")));
        assertThat(all.shownBy(cedar)).isEqualTo(leaked.fingerprint());
    }
}
