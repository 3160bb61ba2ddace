package org.bolabaden.outrider.features.dns.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.bolabaden.outrider.core.config.settings.DnsSettings.AddressSource;
import org.bolabaden.outrider.core.config.settings.DnsSettings.RecordType;
import org.bolabaden.outrider.core.config.settings.DnsSettings.Withdrawal;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.dns.records.DnsStatus;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.http.PlainHttpServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class DnsRecordsStageTest {
    private static final String NAME = "www.example.org";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Vertx vertx = Vertx.vertx();
    private final List<Event> events = new CopyOnWriteArrayList<>();
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final AtomicReference<Map<NodeName, Instant>> deaths = new AtomicReference<>(Map.of());
    private final List<PlainHttpServer> echoes = new ArrayList<>();
    private CloudflareStandIn api;
    private DnsRecordsStage records;

    @BeforeEach
    void start() throws Exception {
        api = new CloudflareStandIn();
        records = recordsOf(() -> DnsRecordsStage.Membership.MEMBER, _ -> Optional.of(Map.of()));
    }

    private DnsRecordsStage recordsOf(
            Supplier<DnsRecordsStage.Membership> belonging, MissingCertificateCheck unserved) {
        return new DnsRecordsStage(
                new DnsRecordsStage.NodeInputs("node1", () -> false, deaths::get, () -> 1),
                new DnsRecordsStage.HealthInputs(belonging, unserved, Optional::empty),
                vertx,
                Map.of("CF_API_TOKEN", CloudflareStandIn.TOKEN),
                events::add,
                Clock.systemUTC(),
                meters);
    }

    @AfterEach
    void stop() {
        records.close();
        api.close();
        echoes.forEach(echo -> echo.close());
        vertx.close();
    }

    private DnsSettings settings(AddressSource address, Withdrawal withdrawal) {
        return settings(address, withdrawal, false);
    }

    private DnsSettings settings(AddressSource address, Withdrawal withdrawal, boolean adopt) {
        return new DnsSettings(
                new DnsSettings.Cloudflare(
                        URI.create(api.url()), Optional.of("example.org"), Optional.empty(), Path.of("no-secrets.env")),
                List.of(NAME),
                Set.of(RecordType.A),
                Duration.ofMinutes(1),
                false,
                address,
                adopt,
                Duration.ofMillis(300),
                withdrawal);
    }

    private static AddressSource written() {
        return new AddressSource.Static(List.of(InetAddress.ofLiteral("203.0.113.1")));
    }

    private void awaitRecords(String... expected) {
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(api.of(NAME)).containsExactlyInAnyOrder(expected));
    }

    private void awaitEvent(String name) {
        await().atMost(TIMEOUT)
                .until(() -> events.stream().anyMatch(event -> event.name().equals(name)));
    }

    @Test
    void aNodeWithoutAUsableCertificateStaysOutUntilItHasOne() {
        AtomicReference<Optional<Map<String, String>>> unserved = new AtomicReference<>(Optional.empty());
        AtomicInteger asked = new AtomicInteger();
        records = recordsOf(() -> DnsRecordsStage.Membership.MEMBER, names -> {
            asked.incrementAndGet();
            return unserved.get();
        });
        api.put(NAME, "A", "203.0.113.2", "outrider node=node2");
        records.follow(Optional.of(settings(written(), Withdrawal.DEFAULT)));

        await().atMost(TIMEOUT).until(() -> asked.get() > 5);
        unserved.set(Optional.of(Map.of(NAME, "it has expired")));
        await().atMost(TIMEOUT)
                .until(() -> records.status().flatMap(DnsStatus::lastRead).isPresent());
        assertThat(api.changes()).isEmpty();

        unserved.set(Optional.of(Map.of()));
        awaitRecords("203.0.113.1 outrider node=node1", "203.0.113.2 outrider node=node2");
    }

    @Test
    void aRemovedNodePublishesNoRecordAndWithdrawsTheOneThatItHas() {
        AtomicReference<DnsRecordsStage.Membership> belonging =
                new AtomicReference<>(DnsRecordsStage.Membership.UNKNOWN);
        AtomicInteger asked = new AtomicInteger();
        records = recordsOf(
                () -> {
                    asked.incrementAndGet();
                    return belonging.get();
                },
                _ -> Optional.of(Map.of()));
        api.put(NAME, "A", "203.0.113.2", "outrider node=node2");
        records.follow(Optional.of(settings(written(), Withdrawal.DEFAULT)));

        await().atMost(TIMEOUT).until(() -> asked.get() > 5);
        belonging.set(DnsRecordsStage.Membership.REMOVED);
        await().atMost(TIMEOUT)
                .until(() -> records.status().flatMap(DnsStatus::lastRead).isPresent());
        assertThat(api.changes()).isEmpty();

        belonging.set(DnsRecordsStage.Membership.MEMBER);
        awaitRecords("203.0.113.1 outrider node=node1", "203.0.113.2 outrider node=node2");
        belonging.set(DnsRecordsStage.Membership.REMOVED);
        awaitRecords("203.0.113.2 outrider node=node2");
    }

    private URI echo(AtomicReference<String> response) throws Exception {
        PlainHttpServer echo = new PlainHttpServer(exchange -> {
            byte[] body = response.get().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        echoes.add(echo);
        return URI.create("http://127.0.0.1:" + echo.port() + "/");
    }

    @Test
    void aDeadPeersRecordGoesAfterItsTimeAndNobodyElses() {
        api.put(NAME, "A", "203.0.113.2", "outrider node=node2");
        api.put(NAME, "A", "203.0.113.3", "outrider node=node3");
        api.put(NAME, "A", "203.0.113.4", "");
        deaths.set(Map.of(
                new NodeName("node2"), Instant.now().minus(Duration.ofMinutes(11)),
                new NodeName("node3"), Instant.now().minus(Duration.ofMinutes(9))));

        records.follow(Optional.of(
                settings(written(), new Withdrawal(true, Optional.empty(), Optional.of(Duration.ofMinutes(10))))));

        awaitRecords("203.0.113.1 outrider node=node1 preserve", "203.0.113.3 outrider node=node3", "203.0.113.4");
        awaitEvent("dns_peer_withdrawn");
    }

    @Test
    void unlessAskedForADeadPeersRecordStays() {
        api.put(NAME, "A", "203.0.113.2", "outrider node=node2");
        deaths.set(Map.of(new NodeName("node2"), Instant.EPOCH));

        records.follow(Optional.of(settings(written(), Withdrawal.DEFAULT)));

        awaitRecords("203.0.113.1 outrider node=node1", "203.0.113.2 outrider node=node2");
        await().during(Duration.ofSeconds(1)).until(() -> api.of(NAME).size() == 2);
    }

    @Test
    void whileEchoServicesDoNotAgreeNothingChangesAndItIsTold() throws Exception {
        AtomicReference<String> one = new AtomicReference<>("203.0.113.1\n");
        AtomicReference<String> two = new AtomicReference<>("203.0.113.66");
        AtomicReference<String> three = new AtomicReference<>("<html>busy</html>");
        api.put(NAME, "A", "203.0.113.9", "outrider node=node1");
        AddressSource source = new AddressSource.Echo(List.of(echo(one), echo(two), echo(three)), 2);

        records.follow(Optional.of(settings(source, Withdrawal.DEFAULT)));

        awaitEvent("dns_address_unknown");
        assertThat(api.of(NAME)).containsExactly("203.0.113.9 outrider node=node1");
        assertThat(records.status().map(DnsStatus::word)).contains("degraded");
        assertThat(meters.get("outrider.dns.out.of.step").gauge().value()).isEqualTo(1);
        three.set("203.0.113.1");
        awaitRecords("203.0.113.1 outrider node=node1");
        await().atMost(TIMEOUT)
                .until(() -> records.status().map(DnsStatus::isRight).orElse(false));
        assertThat(meters.get("outrider.dns.out.of.step").gauge().value()).isZero();
        two.set("203.0.113.77");
        three.set("203.0.113.77");
        awaitRecords("203.0.113.77 outrider node=node1");
    }

    @Test
    void anAddressThatTheInternetDoesNotRouteIsNotPublished() throws Exception {
        AddressSource loopback = new AddressSource.OfInterface("lo", false);
        records.follow(Optional.of(settings(loopback, Withdrawal.DEFAULT)));
        awaitEvent("dns_address_unknown");
        assertThat(api.of(NAME)).isEmpty();

        records.follow(Optional.of(settings(new AddressSource.OfInterface("lo", true), Withdrawal.DEFAULT)));
        awaitRecords("127.0.0.1 outrider node=node1");
        AtomicReference<String> inside = new AtomicReference<>("10.1.2.3");
        records.follow(Optional.of(settings(new AddressSource.Echo(List.of(echo(inside)), 1), Withdrawal.DEFAULT)));
        await().atMost(TIMEOUT)
                .until(() -> events.stream()
                        .anyMatch(event -> event.reason().orElse("").contains("10.1.2.3 is not a public address")));
        assertThat(api.of(NAME)).containsExactly("127.0.0.1 outrider node=node1");
    }

    @Test
    void withoutSettingsNothingIsAskedAndNoSeriesIsShown() {
        records.follow(Optional.of(settings(written(), Withdrawal.DEFAULT)));
        awaitRecords("203.0.113.1 outrider node=node1");
        records.follow(Optional.empty());
        int asked = api.calls().size();

        await().during(Duration.ofSeconds(1))
                .atMost(TIMEOUT)
                .until(() -> api.calls().size() - asked <= 1);
        assertThat(records.status()).isEmpty();
        assertThat(meters.find("outrider.dns.updates").meters()).isEmpty();
        assertThat(meters.find("outrider.dns.out.of.step").meters()).isEmpty();
        assertThat(api.of(NAME)).containsExactly("203.0.113.1 outrider node=node1");
    }

    @Test
    void serverErrorsAreOutlastedAndToldOnce() {
        api.failing(3);
        records.follow(Optional.of(settings(written(), Withdrawal.DEFAULT)));

        awaitRecords("203.0.113.1 outrider node=node1");
        awaitEvent("dns_recovered");
        assertThat(events.stream().filter(event -> event.name().equals("dns_failed")))
                .hasSize(1);
        assertThat(meters.get("outrider.dns.updates")
                        .tag("result", "failure")
                        .counter()
                        .count())
                .isEqualTo(3);
    }

    private void awaitComplaint(String words) {
        await().atMost(TIMEOUT)
                .until(() -> records.status()
                        .flatMap(DnsStatus::faultText)
                        .orElse("")
                        .contains(words));
    }

    @Test
    void anAliasAtTheNameIsToldAsThatAndNothingIsTriedUntilItIsGone() {
        String alias = api.put(NAME, "CNAME", "t1.tunnel.example", "");
        records.follow(Optional.of(settings(written(), Withdrawal.DEFAULT)));

        awaitComplaint("CNAME");
        assertThat(api.changes()).isEmpty();

        api.remove(alias);
        awaitRecords("203.0.113.1 outrider node=node1");
    }

    @Test
    void oneOfAHundredNodesLeavesTheOthersTheirShareOfRequests() {
        IntStream.rangeClosed(2, 100)
                .forEach(node -> api.put(NAME, "A", "203.0.113." + node, "outrider node=node" + node));
        records.follow(Optional.of(settings(written(), Withdrawal.DEFAULT)));
        await().atMost(TIMEOUT).until(() -> records.status().orElseThrow().isRight());
        int asked = api.calls().size();

        await().during(Duration.ofSeconds(3)).until(() -> api.calls().size() == asked);
    }

    @Test
    void anAdoptedRecordKeepsItsProxyAndItsComment() {
        api.proxy(api.put(NAME, "A", "203.0.113.1", "behind the firewall"), true);

        records.follow(Optional.of(settings(written(), Withdrawal.DEFAULT, true)));

        awaitRecords("203.0.113.1 outrider node=node1 preserve behind the firewall");
        await().atMost(TIMEOUT).until(() -> records.status().orElseThrow().isRight());
        assertThat(api.records()).allMatch(record -> record.path("proxied").asBoolean());
        assertThat(api.changes()).hasSize(1);
    }

    @Test
    void aNameThatLeadsOutOfTheFleetIsLeftAloneAndNamed() {
        api.put(NAME, "AAAA", "2001:db8::80", "");

        records.follow(Optional.of(settings(written(), Withdrawal.DEFAULT, true)));

        awaitComplaint("www.example.org A: the name resolves to 2001:db8:0:0:0:0:0:80");
        awaitEvent("dns_refused");
        assertThat(api.changes()).isEmpty();
    }
}
