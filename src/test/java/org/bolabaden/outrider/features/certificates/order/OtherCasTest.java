package org.bolabaden.outrider.features.certificates.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.acceptance.PebbleCa;
import org.bolabaden.outrider.features.certificates.order.acme.CaFront;
import org.bolabaden.outrider.features.certificates.order.acme.PebbleServer;
import org.bolabaden.outrider.features.dns.update.NamedServer;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Orders from a Pebble that is as slow as ZeroSSL, or as strict about account binding as Google. */
@Tag("slow")
class OtherCasTest {
    private static final String SITE = "ns.example.org";

    private final Vertx vertx = Vertx.vertx();
    private final int httpPort = FreePorts.next();
    private Path directory;
    private NamedServer named;
    private PebbleServer pebble;
    private CaFront front;
    private OrderingNode node;

    @BeforeEach
    void servers(@TempDir Path temporary) throws Exception {
        directory = temporary;
        named = new NamedServer(directory);
        pebble = new PebbleServer(directory, named.port(), httpPort).start();
        front = pebble.behindAFront();
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : new AutoCloseable[] {node, pebble, named, vertx::close}) {
            if (one != null) {
                one.close();
            }
        }
    }

    private void start(String... hosts) throws Exception {
        startWithTheChallengeAt(httpPort, hosts);
    }

    private void startWithTheChallengeAt(int port, String... hosts) throws Exception {
        String api = "api: {listen: '127.0.0.1:%d'}".formatted(port - 11);
        node = new OrderingNode("alder", directory, vertx, named.port(), SITE, pebble.settings(), api);
        node.httpPort = port;
        node.serve(List.of(hosts));
        node.start();
    }

    private String awaitEvent(String name) {
        await().atMost(Duration.ofMinutes(7))
                .untilAsserted(() ->
                        assertThat(node.told(name)).as(node.events::toString).isNotEmpty());
        return node.told(name).getFirst();
    }

    private void awaitCertificateOfTheFirstOrder() {
        awaitEvent("certificate_ordered");
        assertThat(node.held()).hasSize(1);
        assertThat(front.count(CaFront.NEW_ORDER)).isOne();
        assertThat(directory.resolve("alder/state/certificates/orders/unfinished.json"))
                .doesNotExist();
    }

    private void restartWhileTheCaIsProcessing() throws Exception {
        front.completedAs = Optional.of("processing");
        start(SITE);
        await().until(() -> front.count(CaFront.FINALIZE) == 1);
        node.close();
        long polls = front.count(CaFront.ORDER);
        node.start();
        await().until(() -> front.count(CaFront.ORDER) > polls);
    }

    @Test
    void anOrderThatOutlastsARestartIsCollectedAndNotPlacedAgain() throws Exception {
        restartWhileTheCaIsProcessing();
        long polls = front.count(CaFront.ORDER);
        node.orders().renew(Optional.empty());
        await().until(() -> front.count(CaFront.ORDER) > polls + 2);

        front.completedAs = Optional.empty();

        awaitCertificateOfTheFirstOrder();
        assertThat(front.count(CaFront.FINALIZE)).isOne();
    }

    @Test
    void aSlowOrderIsCollectedWhileTheFleetBacksOff() throws Exception {
        restartWhileTheCaIsProcessing();
        Instant retry = node.orders().orders().getFirst().due().orElseThrow();

        front.completedAs = Optional.empty();

        awaitCertificateOfTheFirstOrder();
        assertThat(Instant.now()).isBefore(retry);
    }

    @Test
    @Tag("long")
    void aSlowOrderThatFailsInTheEndMakesRoomForANewOne() throws Exception {
        restartWhileTheCaIsProcessing();
        front.completedAs = Optional.of("invalid");
        await().until(() ->
                node.told("certificate_order_failed").stream().anyMatch(why -> why.contains("the CA refused")));

        front.completedAs = Optional.empty();
        node.orders().renew(Optional.empty());

        awaitEvent("certificate_ordered");
        assertThat(front.count(CaFront.NEW_ORDER)).isEqualTo(2);
    }

    @Test
    @Tag("long")
    @Timeout(600)
    void aCaThatRespondsAfterHalfAMinuteAndIssuesAfterMinutesGetsOneOrder() throws Exception {
        front.delay = Duration.ofSeconds(31);
        front.completedAs = Optional.of("processing");
        start(SITE);
        assertThat(awaitEvent("certificate_order_failed")).contains("still processing", "keeps asking");

        front.completedAs = Optional.empty();

        awaitCertificateOfTheFirstOrder();
        awaitEvent("certificate_order_recovered");
    }

    @Test
    @Tag("long")
    @Timeout(600)
    void aValidationThatOutlastsItsAttemptStillEndsInACertificate() throws Exception {
        front.validating = true;
        start(SITE);
        assertThat(awaitEvent("certificate_order_failed")).contains("still processing");

        front.validating = false;

        awaitCertificateOfTheFirstOrder();
    }

    @ParameterizedTest
    @ValueSource(strings = {"pending", "processing"})
    void theReasonOfACaThatKeepsTryingIsShown(String status) throws Exception {
        front.failedAs = Optional.of(status);
        startWithTheChallengeAt(FreePorts.next(), SITE);

        assertThat(awaitEvent("certificate_order_failed"))
                .contains("the CA refused (connection)", "connection refused");
    }

    @Test
    void aBoundAccountIsRegisteredBeforeAnyOrderAndNeverLookedUpAgain() throws Exception {
        Path key = Files.writeString(directory.resolve("eab.key"), PebbleCa.EXTERNAL_KEY);
        pebble.bindBy(key);
        start();
        await().until(() -> Files.exists(directory.resolve("alder/state/certificates/orders/account.json")));
        node.close();
        Files.delete(key);
        front.accountPolicy = _ -> Optional.of("unauthorized");

        start(SITE);

        awaitCertificateOfTheFirstOrder();
    }

    @Test
    void aRefusedBindingIsReportedBeforeAnyOrderAndEndsWithTheRightKey() throws Exception {
        Path key = Files.writeString(directory.resolve("eab.key"), "x9".repeat(32));
        pebble.bindBy(key);
        start();
        assertThat(awaitEvent("certificate_account_failed"))
                .contains("the CA refused", "certificates.external_account");

        Files.writeString(key, PebbleCa.EXTERNAL_KEY);
        node.serve(List.of(SITE));

        awaitCertificateOfTheFirstOrder();
        awaitEvent("certificate_account_recovered");
    }
}
