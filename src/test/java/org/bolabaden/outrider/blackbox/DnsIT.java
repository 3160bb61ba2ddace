package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.features.dns.update.CloudflareStandIn;
import org.bolabaden.outrider.features.dns.update.NamedServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Nodes that keep their own records in a zone that they share. */
@Execution(ExecutionMode.CONCURRENT)
class DnsIT {
    private static final String NAME = "www.example.org";

    @TempDir
    Path directory;

    private CloudflareStandIn api;
    private final List<Sidecar> sidecars = new ArrayList<>();

    @BeforeEach
    void start() throws Exception {
        api = new CloudflareStandIn();
    }

    @AfterEach
    void stop() {
        sidecars.forEach(Sidecar::close);
        api.close();
    }

    private Sidecar node(int number, String more) throws Exception {
        String dns = """
                node: node%1$d
                dns:
                  provider: cloudflare
                  api_url: %2$s
                  names: ["*.example.org", %3$s]
                  address: 203.0.113.%1$d
                  interval: 1s
                """.formatted(number, api.url(), NAME) + more;
        Sidecar sidecar = new Sidecar(Files.createDirectories(directory.resolve("node" + number)))
                .services("version: 1\nhttp: {site.example.org: {backends: [{host: node" + number + ", port: 9}]}}\n")
                .watcher(dns)
                .write(
                        "secrets.env",
                        "CF_API_TOKEN=" + CloudflareStandIn.TOKEN + "\nCF_ZONE_ID=" + CloudflareStandIn.ZONE + "\n");
        sidecars.add(sidecar);
        return sidecar;
    }

    private static String own(int number) {
        return "203.0.113." + number + " outrider node=node" + number;
    }

    private void awaitRecords(String... records) {
        await().atMost(Sidecar.TIMEOUT)
                .untilAsserted(() -> assertThat(api.of(NAME)).containsExactlyInAnyOrder(records));
    }

    private static void awaitState(Sidecar sidecar, String state) {
        await().atMost(Sidecar.TIMEOUT)
                .untilAsserted(
                        () -> assertThat(sidecar.get("/api/v1/dns").json().path("records"))
                                .filteredOn(set -> set.path("type").asText().equals("A"))
                                .extracting(set -> set.path("state").asText())
                                .containsOnly(state));
    }

    private void drain(int number, String command) {
        Artefact.Ended ended = Artefact.runIn(directory.resolve("node" + number), command, "node" + number);
        assertThat(ended.exit()).as(ended.out() + ended.err()).isZero();
    }

    @Test
    void twoNodesAtTheSameInstantHaveARecordEachAndTouchNoOther() throws Exception {
        String byHand = api.put(NAME, "A", "198.51.100.1", "by hand");
        api.put(NAME, "A", "203.0.113.3", "outrider node=node3");
        api.put(NAME, "TXT", "hello", "");
        Sidecar one = node(1, "");
        Sidecar two = node(2, "");
        one.launch();
        two.launch();
        one.awaitAnswer();
        two.awaitAnswer();

        awaitRecords("198.51.100.1 by hand", "hello", own(1) + " preserve", own(2) + " preserve", own(3));
        awaitState(one, "published");
        assertThat(api.of("*.example.org")).containsExactlyInAnyOrder(own(1), own(2));
        assertThat(api.changes()).noneMatch(call -> call.contains(byHand)).hasSize(4);
        assertThat(one.get("/api/v1/status").json().path("dns").path("status").asText())
                .isEqualTo("ok");
        assertThat(one.get("/metrics", "text/plain").body())
                .containsPattern("outrider_dns_updates_total\\{[^}]*result=\"success\"[^}]*} [1-9]")
                .containsPattern("outrider_dns_out_of_step(\\{\\})? 0");
        assertThat(Artefact.runIn(one.directory(), "dns", "plan").exit()).isZero();
    }

    @Test
    void aDrainWithdrawsAnUndrainRestoresAndTheLastStays() throws Exception {
        Sidecar one = node(1, "").start();
        Sidecar two = node(2, "").start();
        awaitRecords(own(1), own(2));

        drain(1, "drain");
        awaitRecords(own(2));
        one.awaitEvent("dns_withdrawn", _ -> true);
        await().atMost(Sidecar.TIMEOUT).until(() -> Files.exists(one.directory().resolve("state/drained")));
        assertThat(two.directory().resolve("state/drained")).doesNotExist();
        drain(2, "drain");
        two.awaitEvent("dns_refused", _ -> true);
        awaitState(two, "last");
        assertThat(api.of(NAME)).containsExactly(own(2));
        drain(1, "undrain");
        awaitRecords(own(1));
        one.awaitEvent("dns_restored", event -> true);
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> Files.notExists(one.directory().resolve("state/drained")));
        drain(2, "undrain");
        awaitRecords(own(1), own(2));
        one.stop();
        assertThat(api.of(NAME)).as("after a stop").contains(own(1));
        assertThat(api.everEmpty()).isEmpty();
    }

    @Test
    void aWrongTokenIsToldDisturbsNothingAndIsReplacedWithoutARestart() throws Exception {
        Sidecar one = node(1, "");
        one.write("secrets.env", "CF_API_TOKEN=tok-wrong-0123456789\nCF_ZONE_ID=" + CloudflareStandIn.ZONE + "\n");
        one.start();

        one.awaitEvent("dns_failed", event -> event.path("reason").asText().contains("9109"));
        JsonNode status = one.get("/api/v1/dns").json();
        assertThat(status.path("status").asText()).isEqualTo("failing");

        assertThat(one.get("/health/live").status()).isEqualTo(200);
        assertThat(api.changes()).isEmpty();
        one.awaitCause("dns");
        Artefact.Ended plan = Artefact.runIn(one.directory(), "dns", "plan");
        assertThat(plan.exit()).isEqualTo(2);
        assertThat(plan.err()).contains("9109");
        one.write(
                "secrets.env",
                "CF_API_TOKEN=" + CloudflareStandIn.TOKEN + "\nCF_ZONE_ID=" + CloudflareStandIn.ZONE + "\n");
        awaitRecords(own(1));
        one.awaitEvent("dns_recovered", event -> true);
        assertThat(one.events().toString()
                        + one.errors()
                        + status
                        + plan
                        + one.get("/metrics", "text/plain").body())
                .doesNotContain("tok-wrong", CloudflareStandIn.TOKEN);
    }

    @Test
    void aDeadEdgeWithdrawsAndComesBackWhenItAnswers() throws Exception {
        Nginx edge = new Nginx("edge", directory).start();
        try {
            Sidecar one = node(
                            1,
                            "  withdraw_on: {unhealthy_edge: {check: \"http://%s/\", host: %s, after: 2s}}\n"
                                    .formatted(edge.endpoint(), NAME))
                    .start();
            node(2, "").start();
            awaitRecords(own(1), own(2));

            edge.kill();
            awaitRecords(own(2));
            one.awaitEvent("edge_unhealthy", event -> true);
            edge.start();
            awaitRecords(own(1), own(2));
            one.awaitEvent("edge_healthy", event -> true);
        } finally {
            edge.close();
        }
    }

    @Test
    void aNameServerThatTakesUpdatesIsKeptTheSame() throws Exception {
        try (NamedServer named = new NamedServer(directory)) {
            String dns = """
                    node: node%1$d
                    dns: {provider: rfc2136, server: "127.0.0.1:%2$d", zone: example.org, key_file: %3$s, names: [%4$s, example.org, "*.example.org"], address: {static: [203.0.113.%1$d, "2001:db8::%1$d"]}, interval: 1s}
                    """;
            Sidecar one = node(1, "")
                    .watcher(dns.formatted(1, named.port(), named.key(), NAME))
                    .start();
            Sidecar two = node(2, "")
                    .watcher(dns.formatted(2, named.port(), named.key(), NAME))
                    .start();
            awaitState(one, "published");
            awaitState(two, "published");

            drain(1, "drain");
            awaitState(one, "withdrawn");
            drain(2, "drain");
            awaitState(two, "last");
            drain(1, "undrain");
            awaitState(one, "published");
            awaitState(two, "withdrawn");
            await().atMost(Sidecar.TIMEOUT)
                    .untilAsserted(() -> assertThat(one.get("/api/v1/dns")
                                    .json()
                                    .path("records")
                                    .get(0)
                                    .path("observed"))
                            .extracting(record -> record.path("node").asText())
                            .containsExactly("node1"));
            assertThat(one.events())
                    .noneMatch(event -> event.path("event").asText().equals("dns_failed"));
        }
    }
}
