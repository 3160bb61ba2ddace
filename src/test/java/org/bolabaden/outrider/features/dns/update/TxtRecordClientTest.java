package org.bolabaden.outrider.features.dns.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

@Tag("slow")
class TxtRecordClientTest {
    private static final TxtRecordClient.Text OURS = new TxtRecordClient.Text("_acme-challenge.example.org", "ours");
    private static final TxtRecordClient.Text THEIRS =
            new TxtRecordClient.Text("_acme-challenge.example.org", "theirs");

    @TempDir
    Path directory;

    private static TxtRecordClient zoneAt(NamedServer server) {
        return new Rfc2136TxtRecords(new DnsSettings.Rfc2136(
                new Endpoint("127.0.0.1", server.port()), "example.org", Optional.of(server.key())));
    }

    @ParameterizedTest
    @EnumSource(NamedServer.Program.class)
    void aNameServerKeepsTheOtherValuesOfANameAndTheNamesOfItsWildcards(NamedServer.Program program) throws Exception {
        try (NamedServer server = new NamedServer(directory, program, FreePorts.next())) {
            TxtRecordClient zone = zoneAt(server);
            zone.add(THEIRS);
            zone.add(OURS);
            zone.remove(OURS);
            zone.remove(OURS);

            assertThat(server.texts(OURS.name())).containsExactly("theirs");
            assertThat(zone.nameServers(OURS.name())).containsExactly("127.0.0.1");
            assertThatThrownBy(() -> zone.add(new TxtRecordClient.Text("alias.example.org", "ours")))
                    .hasMessageContaining("is a CNAME");
            theNamesOfAWildcardKeepTheirAddress(server, zone);
            aDelegatedNameIsForeign(server, zone);
        }
    }

    /** The zone has {@code *.spf}. Two nodes order at once, one for a name below the other's. */
    private static void theNamesOfAWildcardKeepTheirAddress(NamedServer server, TxtRecordClient zone) throws Exception {
        TxtRecordClient.Text upper = new TxtRecordClient.Text("_acme-challenge.shop.spf.example.org", "upper");
        TxtRecordClient.Text lower = new TxtRecordClient.Text("_acme-challenge.api.shop.spf.example.org", "lower");
        List<Step> steps = List.of(
                () -> zone.add(upper), () -> zone.add(lower), () -> zone.remove(upper), () -> zone.remove(lower));
        for (Step step : steps) {
            step.take();
            for (String name : List.of("shop", "www.shop", "api.shop", "v1.api.shop")) {
                assertThat(server.addresses(name + ".spf.example.org"))
                        .as(name)
                        .containsExactly(InetAddress.ofLiteral("203.0.113.99"));
            }
            assertThat(server.texts(lower.name()).contains("lower"))
                    .isEqualTo(List.of(1, 2).contains(steps.indexOf(step)));
        }
        assertThat(new NameServerClient(new Endpoint("127.0.0.1", server.port()))
                        .query("shop.spf.example.org", Type.A, Optional.empty())
                        .getSection(Section.ANSWER))
                .as("no alias is left")
                .extracting(Record::getType)
                .containsExactly(Type.A);
    }

    private interface Step {
        void take() throws Exception;
    }

    private static void aDelegatedNameIsForeign(NamedServer server, TxtRecordClient zone) throws IOException {
        server.add("lab.example.org NS ns.example.net.");
        assertThatThrownBy(() -> zone.zoneOf("_acme-challenge.nas.lab.example.org"))
                .hasMessage("lab.example.org is delegated to other name servers");
    }

    @Test
    void aRecordGoesIntoTheZoneThatHasItsName() throws Exception {
        try (NamedServer server = new NamedServer(directory)) {
            TxtRecordClient zone = zoneAt(server);
            for (String name : List.of("_acme-challenge.wiki.team.example.org", "_acme-challenge.second.test")) {
                zone.add(new TxtRecordClient.Text(name, "ours"));
                assertThat(server.texts(name)).containsExactly("ours");
            }
            assertThatThrownBy(() -> zone.zoneOf("_acme-challenge.example.net"))
                    .hasMessageContaining("has no zone for");
        }
    }

    @Test
    void aPublicServerThatLagsBehindIsWaitedForAndThenNamed() throws Exception {
        try (NamedServer primary = new NamedServer(directory.resolve("primary"));
                NamedServer lagging = new NamedServer(directory.resolve("lagging"))) {
            TxtPropagationWait propagation = new TxtPropagationWait(
                    lagging.port(), Duration.ofMillis(500), Duration.ofMinutes(10), List.of(Duration.ofMillis(700)));
            zoneAt(primary).add(OURS);
            assertThat(propagation.await(zoneAt(primary), List.of(OURS), false, 0))
                    .containsExactly("127.0.0.1");
            zoneAt(lagging).add(OURS);
            long began = System.nanoTime();
            assertThat(propagation.await(zoneAt(primary), List.of(OURS), true, 0))
                    .isEmpty();
            assertThat(Duration.ofNanos(System.nanoTime() - began))
                    .as("the margin for servers that this node does not reach")
                    .isGreaterThanOrEqualTo(Duration.ofMillis(700));
        }
    }

    @Test
    void cloudflareKeepsTheOtherValuesOfANameAndGetsNoRecordOfAnotherZone() throws Exception {
        Vertx vertx = Vertx.vertx();
        try (CloudflareStandIn cloudflare = new CloudflareStandIn()) {
            TxtRecordClient zone = zoneAt(cloudflare, vertx);
            zone.add(THEIRS);
            zone.add(OURS);
            zone.add(OURS);
            assertThat(cloudflare.records()).hasSize(2);

            zone.remove(OURS);

            assertThat(cloudflare.records())
                    .extracting(record -> record.path("content").asText())
                    .containsExactly("\"theirs\"");

            cloudflare.put("lab.example.org", "NS", "ns.example.net", "");
            assertThatThrownBy(() -> zone.add(new TxtRecordClient.Text("_acme-challenge.nas.lab.example.org", "ours")))
                    .hasMessage("lab.example.org is delegated to other name servers");
            assertThatThrownBy(() -> zone.add(new TxtRecordClient.Text("_acme-challenge.example.net", "ours")))
                    .hasMessageContaining("sees no zone");
            assertThat(cloudflare.records()).hasSize(2);
        } finally {
            vertx.close();
        }
    }

    @Test
    void atCloudflareARecordGoesIntoTheZoneThatPublicDnsAsksForItsName() throws Exception {
        Vertx vertx = Vertx.vertx();
        try (CloudflareStandIn cloudflare = new CloudflareStandIn()) {
            cloudflare.put("team.example.org", "NS", "ada.ns.cloudflare.com", "");
            String child = cloudflare.addZone("team.example.org");
            cloudflare.addZone("undelegated.example.org");
            Map<String, String> zones = Map.of(
                    "team.example.org",
                    child,
                    "wiki.docs.team.example.org",
                    child,
                    "myteam.example.org",
                    CloudflareStandIn.ZONE,
                    "wiki.undelegated.example.org",
                    CloudflareStandIn.ZONE,
                    "www.example.net",
                    cloudflare.addZone("example.net"));
            TxtRecordClient zone = zoneAt(cloudflare, vertx);

            for (Map.Entry<String, String> host : zones.entrySet()) {
                TxtRecordClient.Text text = new TxtRecordClient.Text("_acme-challenge." + host.getKey(), "ours");
                zone.add(text);
                assertThat(cloudflare.records())
                        .filteredOn(record -> record.path("name").asText().equals(text.name()))
                        .extracting(record -> record.path("zone_id").asText())
                        .as(host.getKey())
                        .containsExactly(host.getValue());
                zone.remove(text);
                assertThat(cloudflare.of(text.name())).isEmpty();
            }
        } finally {
            vertx.close();
        }
    }

    private TxtRecordClient zoneAt(CloudflareStandIn cloudflare, Vertx vertx) {
        return new CloudflareTxtRecords(
                new CloudflareZone(
                        new DnsSettings.Cloudflare(
                                URI.create(cloudflare.url()),
                                Optional.empty(),
                                Optional.empty(),
                                directory.resolve("secrets.env")),
                        Map.of("CF_API_TOKEN", CloudflareStandIn.TOKEN),
                        DnsRecordsStage.httpClient(vertx),
                        new CloudflareRateLimiter(100, Duration.ofSeconds(1))),
                List.of("example.org"));
    }
}
