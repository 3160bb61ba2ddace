package org.bolabaden.outrider.features.fleet.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.core.config.settings.PeerStateStoreSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.probe.TestingCertificates;
import org.bolabaden.outrider.support.process.FreePorts;
import org.bolabaden.outrider.support.secret.LoginCredentials;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against a real etcd. */
@Tag("slow")
class EtcdPeerStoreTest {
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Duration SOON = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final List<AutoCloseable> open = new ArrayList<>();
    private Process etcd;
    private URI url;

    @BeforeEach
    void start() throws IOException {
        start("http");
    }

    private void start(String scheme, String... more) throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/etcd")), "etcd is not installed");
        url = URI.create(scheme + "://127.0.0.1:" + FreePorts.next());
        String peer = "http://127.0.0.1:" + FreePorts.next();
        List<String> command = new ArrayList<>(List.of(
                "etcd",
                "--data-dir",
                directory.resolve("data").toString(),
                "--listen-client-urls",
                url.toString(),
                "--advertise-client-urls",
                url.toString(),
                "--listen-peer-urls",
                peer,
                "--initial-advertise-peer-urls",
                peer,
                "--initial-cluster",
                "default=" + peer));
        command.addAll(List.of(more));
        etcd = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable one : open.reversed()) {
            one.close();
        }
        vertx.close().toCompletionStage().toCompletableFuture().join();
        if (etcd != null) {
            etcd.destroyForcibly().waitFor(10, TimeUnit.SECONDS);
        }
    }

    private EtcdPeerStore store(
            List<URI> endpoints, Optional<LoginCredentials> login, String node, RecordingStoreListener ears) {
        return store(
                new PeerStateStoreSettings.Etcd(endpoints, login, Optional.empty(), Optional.empty(), "/outrider/"),
                node,
                ears);
    }

    private EtcdPeerStore store(PeerStateStoreSettings.Etcd settings, String node, RecordingStoreListener ears) {
        EtcdPeerStore store = new EtcdPeerStore(vertx, settings, INTERVAL, new NodeName(node), ears);
        open.add(store);
        store.follow(Set.of(new NodeName("node1"), new NodeName("node2")));
        return store;
    }

    private String call(String path, String body) {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                            HttpRequest.newBuilder(URI.create(url + path))
                                    .POST(HttpRequest.BodyPublishers.ofString(body))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        } catch (IOException notYet) {
            return "";
        } catch (InterruptedException stopped) {
            throw new AssertionError(stopped);
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void twoHearOfEachOtherAndOfWhoSaysNothingMore() {
        RecordingStoreListener first = new RecordingStoreListener();
        EtcdPeerStore one = store(List.of(url), Optional.empty(), "node1", first);
        RecordingStoreListener second = new RecordingStoreListener();
        EtcdPeerStore two = store(List.of(url), Optional.empty(), "node2", second);
        long again = vertx.setPeriodic(200, tick -> one.publish(RecordingStoreListener.view("node1", "a")));
        two.publish(RecordingStoreListener.view("node2", "b"));

        await().atMost(SOON)
                .until(() -> second.registry("node1").equals("a")
                        && first.registry("node2").equals("b"));
        two.publish(RecordingStoreListener.view("node2", "c"));
        await().atMost(SOON).until(() -> first.registry("node2").equals("c"));
        // node2 publishes nothing more, as if its checks had stalled, so its lease expires.
        await().atMost(SOON).until(() -> first.isAbsent("node2"));
        assertThat(second.isAbsent("node1")).isFalse();
        two.publish(RecordingStoreListener.view("node2", "d"));
        await().atMost(SOON)
                .until(() -> !first.isAbsent("node2") && first.registry("node2").equals("d"));
        vertx.cancelTimer(again);
    }

    @Test
    void aMemberThatIsDeadIsFollowedByTheNext() throws IOException {
        URI dead = URI.create("http://127.0.0.1:" + FreePorts.next());
        RecordingStoreListener ears = new RecordingStoreListener();
        store(List.of(dead, url), Optional.empty(), "node1", ears);

        await().atMost(SOON).until(ears::reaches);

        assertThat(ears.faults().getFirst()).startsWith("etcd at " + dead);
    }

    private void requirePassword() {
        await().atMost(SOON)
                .until(() -> call("/v3/auth/user/add", "{\"name\":\"root\",\"password\":\"s3cret\"}")
                        .contains("header"));
        call("/v3/auth/user/grant", "{\"user\":\"root\",\"role\":\"root\"}");
        assertThat(call("/v3/auth/enable", "{}")).contains("header");
    }

    @Test
    void whereEtcdAsksForAPasswordItIsGivenAndAWrongOneIsToldWithoutIt() throws IOException {
        requirePassword();
        Path right = Files.writeString(directory.resolve("right"), "s3cret\n");
        Path wrong = Files.writeString(directory.resolve("wrong"), "wr0ng\n");
        RecordingStoreListener in = new RecordingStoreListener();
        RecordingStoreListener out = new RecordingStoreListener();

        store(List.of(url), Optional.of(new LoginCredentials(Optional.of("root"), right)), "node1", in)
                .publish(RecordingStoreListener.view("node1", "a"));
        store(List.of(url), Optional.of(new LoginCredentials(Optional.of("root"), wrong)), "node2", out);

        await().atMost(SOON).until(() -> in.reaches() && !out.faults().isEmpty());
        assertThat(out.faults().getFirst()).contains("etcd at", "HTTP 4").doesNotContain("wr0ng");
    }

    @Test
    void anInvalidReportIsIgnoredAndNothingElseIsLost() {
        RecordingStoreListener ears = new RecordingStoreListener();
        store(List.of(url), Optional.empty(), "node1", ears);
        await().atMost(SOON).until(ears::reaches);
        int early = ears.faults().size();

        call("/v3/kv/put", "{\"key\":\"%s\"}".formatted(base64("/outrider/nodes/no host")));
        call(
                "/v3/kv/put",
                "{\"key\":\"%s\",\"value\":\"%s\"}".formatted(base64("/outrider/nodes/node2"), base64("[[[[")));
        call("/v3/kv/put", "{\"key\":\"%s\"}".formatted(base64("/outrider/nodes/")));
        RecordingStoreListener late = new RecordingStoreListener();
        EtcdPeerStore two = store(List.of(url), Optional.empty(), "node2", late);
        two.publish(RecordingStoreListener.view("node2", "b"));

        await().atMost(SOON).until(() -> ears.registry("node2").equals("b") && late.reaches());
        assertThat(ears.faults()).as("none but from before etcd had started").hasSize(early);
        assertThat(late.faults()).isEmpty();
    }

    @Test
    void overTlsEtcdIsShownAClientCertificateAndWithoutOneIsOutOfReach() throws Exception {
        etcd.destroyForcibly().waitFor(10, TimeUnit.SECONDS);
        TestingCertificates certificates = new TestingCertificates();
        Path authority = Files.writeString(directory.resolve("ca.pem"), certificates.pem("ca"));
        Path certificate = Files.writeString(directory.resolve("good.pem"), certificates.pem("good"));
        Path key = Files.writeString(directory.resolve("good.key"), certificates.key("good"));
        start(
                "https",
                "--client-cert-auth",
                "--trusted-ca-file",
                authority.toString(),
                "--cert-file",
                certificate.toString(),
                "--key-file",
                key.toString());
        RecordingStoreListener shown = new RecordingStoreListener();
        RecordingStoreListener bare = new RecordingStoreListener();

        store(
                        settings(authority, Optional.of(new HealthCheckTlsSettings.Credentials(certificate, key))),
                        "node1",
                        shown)
                .publish(RecordingStoreListener.view("node1", "a"));
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(shown.reaches()).as("%s", shown.faults()).isTrue());
        store(settings(authority, Optional.empty()), "node2", bare);

        await().atMost(SOON).until(() -> bare.faults().size() > 1);
        assertThat(bare.reaches()).isFalse();
    }

    @Test
    void withAuthenticationACommonNameIsToldWithARemedyThatWorks() throws Exception {
        requirePassword();
        etcd.destroyForcibly().waitFor(10, TimeUnit.SECONDS);
        Pki pki = new Pki(directory.resolve("pki"));
        Pki.Issued named = pki.issue("root");
        Pki.Issued nameless = pki.issue(Pki.NAMELESS);
        start(
                "https",
                "--client-cert-auth",
                "--trusted-ca-file=" + pki.ca(),
                "--cert-file=" + named.certificate(),
                "--key-file=" + named.key());
        RecordingStoreListener ears = new RecordingStoreListener();
        Path certificate = Files.copy(named.certificate(), directory.resolve("own.pem"));
        Path key = Files.copy(named.key(), directory.resolve("own.key"));
        store(
                new PeerStateStoreSettings.Etcd(
                        List.of(url),
                        Optional.of(new LoginCredentials(
                                Optional.of("root"), Files.writeString(directory.resolve("right"), "s3cret"))),
                        Optional.of(pki.ca()),
                        Optional.of(new HealthCheckTlsSettings.Credentials(certificate, key)),
                        "/outrider/"),
                "node1",
                ears);

        await().atMost(SOON)
                .untilAsserted(() -> assertThat(ears.faults())
                        .anyMatch(why -> why.contains("CommonName") && why.contains("without a common name")));

        Pki.exchange(nameless.certificate(), certificate);
        Pki.exchange(nameless.key(), key);
        await().atMost(SOON).until(ears::reaches);
    }

    private PeerStateStoreSettings.Etcd settings(
            Path authority, Optional<HealthCheckTlsSettings.Credentials> credentials) {
        return new PeerStateStoreSettings.Etcd(
                List.of(url), Optional.empty(), Optional.of(authority), credentials, "/outrider/");
    }
}
