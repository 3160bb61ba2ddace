package org.bolabaden.outrider.apply.dns.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.DnsSettings;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ZoneTextsTest {
    private static final ZoneTexts.Text OURS = new ZoneTexts.Text("_acme-challenge.example.org", "ours");
    private static final ZoneTexts.Text THEIRS = new ZoneTexts.Text("_acme-challenge.example.org", "theirs");

    @TempDir
    Path directory;

    private static ZoneTexts zoneAt(NamedServer server) {
        return new Rfc2136Texts(new DnsSettings.Rfc2136(
                new Endpoint("127.0.0.1", server.port()), "example.org", Optional.of(server.key())));
    }

    @ParameterizedTest
    @EnumSource(NamedServer.Program.class)
    void aNameServerKeepsTheOtherValuesOfAName(NamedServer.Program program) throws Exception {
        try (NamedServer server = new NamedServer(directory, program, FreePorts.next())) {
            ZoneTexts zone = zoneAt(server);
            zone.add(THEIRS);
            zone.add(OURS);
            zone.remove(OURS);
            zone.remove(OURS);

            assertThat(server.texts(OURS.name())).containsExactly("theirs");
            assertThat(zone.nameServers(OURS.name())).containsExactly("127.0.0.1");
            assertThatThrownBy(() -> zone.add(new ZoneTexts.Text("alias.example.org", "ours")))
                    .hasMessageContaining("is a CNAME");
        }
    }

    @Test
    void aPublicServerThatLagsBehindIsWaitedForAndThenNamed() throws Exception {
        try (NamedServer primary = new NamedServer(directory.resolve("primary"));
                NamedServer lagging = new NamedServer(directory.resolve("lagging"))) {
            TextPropagation propagation =
                    new TextPropagation(lagging.port(), Duration.ofMillis(500), Duration.ofMinutes(10));
            zoneAt(primary).add(OURS);
            assertThatThrownBy(() -> propagation.await(zoneAt(primary), List.of(OURS)))
                    .hasMessageContaining("the name server 127.0.0.1 does not have _acme-challenge.example.org");

            zoneAt(lagging).add(OURS);
            propagation.await(zoneAt(primary), List.of(OURS));
        }
    }

    @Test
    void cloudflareKeepsTheOtherValuesOfAName() throws Exception {
        Vertx vertx = Vertx.vertx();
        try (CloudflareStandIn cloudflare = new CloudflareStandIn()) {
            ZoneTexts zone = new CloudflareTexts(new CloudflareZone(
                    new DnsSettings.Cloudflare(
                            URI.create(cloudflare.url()),
                            Optional.empty(),
                            Optional.empty(),
                            directory.resolve("secrets.env")),
                    Map.of("CF_API_TOKEN", CloudflareStandIn.TOKEN),
                    PublicRecords.caller(vertx),
                    new RequestBudget(100, Duration.ofSeconds(1))));
            zone.add(THEIRS);
            zone.add(OURS);
            zone.add(OURS);
            assertThat(cloudflare.records()).hasSize(2);

            zone.remove(OURS);

            assertThat(cloudflare.records())
                    .extracting(record -> record.path("content").asText())
                    .containsExactly("\"theirs\"");
        } finally {
            vertx.close();
        }
    }
}
