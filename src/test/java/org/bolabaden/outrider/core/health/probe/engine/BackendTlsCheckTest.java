package org.bolabaden.outrider.core.health.probe.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.TestingCertificates;
import org.bolabaden.outrider.core.health.probe.TestingHttpServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks verify by the service's own {@code tls: {ca, server_name}}. */
@Tag("slow")
class BackendTlsCheckTest {
    private static TestingCertificates certificates;

    @AutoClose
    private static EngineFixture engine;

    private Path cas;

    /** As on a machine whose authorities signed none of the test's certificates. */
    @BeforeAll
    static void startTrustingTheSystem() throws Exception {
        certificates = new TestingCertificates();
        engine = EngineFixture.trusting(SSLContext.getDefault());
    }

    @BeforeEach
    void theAuthorityIsInAFile(@TempDir Path own) throws Exception {
        cas = Files.writeString(own.resolve("ca.pem"), certificates.pem("ca"));
    }

    private static Backends https(TestingHttpServer server) {
        return Backends.at(server.port()).timeout(Duration.ofSeconds(20)).url("https://localhost:" + server.port());
    }

    @Test
    void theServicesAuthoritiesCountInsteadOfTheSystems() throws Exception {
        try (TestingHttpServer server = certificates.showing("good")) {
            assertThat(engine.outcome(https(server))).isEqualTo("tls:untrusted");
            assertThat(engine.outcome(https(server).authorities(cas))).isEqualTo("passed");
        }
    }

    @Test
    void noOthersAreTrustedBesides() throws Exception {
        // The engine's own trust would accept the certificate.
        try (EngineFixture trusting = EngineFixture.trusting(certificates.trust());
                TestingHttpServer server = certificates.showing("good")) {
            Files.writeString(cas, certificates.pem("stranger"));
            assertThat(trusting.outcome(https(server))).isEqualTo("passed");
            assertThat(trusting.outcome(https(server).authorities(cas))).isEqualTo("tls:untrusted");
        }
    }

    @Test
    void aFileMayHoldSeveral() throws Exception {
        Files.writeString(cas, certificates.pem("stranger", "ca"));
        try (TestingHttpServer one = certificates.showing("good");
                TestingHttpServer other = certificates.showing("stranger")) {
            assertThat(engine.outcome(https(one).authorities(cas))).isEqualTo("passed");
            assertThat(engine.outcome(https(other).authorities(cas))).isEqualTo("passed");
        }
    }

    @Test
    void theServerNameIsAskedForAndVerifiedWhateverTheCheckSays() throws Exception {
        CompletableFuture<String> asked = new CompletableFuture<>();
        try (TestingHttpServer server = TestingHttpServer.overTls(certificates.server("elsewhere"), connection -> {
            ExtendedSSLSession session = (ExtendedSSLSession) ((SSLSocket) connection).getSession();
            asked.complete(session.getRequestedServerNames().toString());
            TestingHttpServer.status(200, "").answer(connection);
        })) {
            Backends named = https(server)
                    .authorities(cas)
                    .serverName("elsewhere.example")
                    .hostHeader("app.example");

            assertThat(engine.outcome(named)).isEqualTo("passed");
            assertThat(asked.get(1, TimeUnit.SECONDS)).contains("elsewhere.example");
            assertThat(server.requests().getFirst()).contains("Host: app.example\r\n");
            assertThat(engine.outcome(https(server).authorities(cas))).isEqualTo("tls:name_mismatch");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "no certificate", "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"})
    void aFileWithoutACertificateFailsTheCheck(String content) throws Exception {
        Files.writeString(cas, content);
        try (EngineFixture trusting = EngineFixture.trusting(certificates.trust());
                TestingHttpServer server = certificates.showing("good")) {
            assertThat(trusting.outcome(https(server).authorities(cas))).isEqualTo("tls:ca_unreadable");
            assertThat(server.requests()).isEmpty();
        }
    }

    @Test
    void aMissingFileOrADirectoryFailsTheCheck() throws Exception {
        try (EngineFixture trusting = EngineFixture.trusting(certificates.trust());
                TestingHttpServer server = certificates.showing("good")) {
            assertThat(trusting.outcome(https(server).authorities(cas.resolveSibling("none.pem"))))
                    .isEqualTo("tls:ca_unreadable");
            assertThat(trusting.outcome(https(server).authorities(cas.getParent())))
                    .isEqualTo("tls:ca_unreadable");
        }
    }

    @Test
    void aChangedFileCountsAtTheNextCheck() throws Exception {
        try (TestingHttpServer server = certificates.showing("good")) {
            Files.writeString(cas, certificates.pem("stranger"));
            assertThat(engine.outcome(https(server).authorities(cas))).isEqualTo("tls:untrusted");

            Files.writeString(cas, certificates.pem("ca"));
            assertThat(engine.outcome(https(server).authorities(cas))).isEqualTo("passed");

            Files.delete(cas);
            assertThat(engine.outcome(https(server).authorities(cas))).isEqualTo("tls:ca_unreadable");
        }
    }

    @Test
    void otherAuthoritiesMakeItAnotherCheck() throws Exception {
        try (EngineFixture scheduled = EngineFixture.trusting(SSLContext.getDefault());
                TestingHttpServer server = certificates.showing("good")) {
            Backends often = https(server).every(Duration.ofMillis(100));
            Backend before = often.build();
            scheduled.replace(before);
            await().until(() -> !scheduled.results.of(before).isEmpty());
            assertThat(scheduled.results.of(before)).noneMatch(ProbeResult::passed);

            Backend after = often.authorities(cas).build();
            scheduled.replace(after);

            await().until(() ->
                    List.copyOf(scheduled.results.of(after)).getLast().failure().equals(Optional.empty()));
        }
    }
}
