package org.bolabaden.outrider.core.health.probe.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.TestingCertificates;
import org.bolabaden.outrider.core.health.probe.TestingHttpServer;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that are a TLS handshake, and checks whose TLS is not the traffic's. */
@Tag("slow")
class TlsKindTest {
    private static final Duration LONG = Duration.ofSeconds(20);

    @TempDir
    static Path directory;

    private static TestingCertificates certificates;

    @AutoClose
    private static EngineFixture engine;

    private static Path cas;

    @BeforeAll
    static void start() throws Exception {
        certificates = new TestingCertificates();
        cas = Files.writeString(directory.resolve("ca.pem"), certificates.pem("ca"));
        engine = EngineFixture.trusting(SSLContext.getDefault());
    }

    private static HealthCheckTlsSettings trusting(Path file) {
        return new HealthCheckTlsSettings(true, Optional.of(file), Optional.empty(), Optional.empty());
    }

    private static Backends handshake(TestingHttpServer server, Duration minValidity) {
        return Backends.at(server.port())
                .timeout(LONG)
                .check(common -> new HealthCheckDefinition.Tls(common, minValidity, Optional.of(trusting(cas))));
    }

    @Test
    void aValidCertificatePassesAndItsExpiryIsKnown() throws Exception {
        try (TestingHttpServer server = certificates.showing("good")) {
            ProbeResult result = engine.check(handshake(server, Duration.ZERO));
            assertThat(result.failure()).isEmpty();
            assertThat(result.details().certificateExpiry().orElseThrow())
                    .isBetween(
                            Instant.now().plus(Duration.ofDays(3)),
                            Instant.now().plus(Duration.ofDays(5)));
            assertThat(server.requests()).isEmpty();
        }
    }

    @Test
    void aCertificateThatEndsTooSoonFails() throws Exception {
        try (TestingHttpServer server = certificates.showing("good")) {
            assertThat(engine.outcome(handshake(server, Duration.ofDays(3)))).isEqualTo("passed");
            assertThat(engine.outcome(handshake(server, Duration.ofDays(14)))).isEqualTo("tls:expires_soon");
        }
    }

    @Test
    void aBadCertificateFailsAsItDoesOverHttp() throws Exception {
        try (TestingHttpServer server = certificates.showing("expired")) {
            assertThat(engine.outcome(handshake(server, Duration.ZERO))).isEqualTo("tls:expired");
        }
    }

    @Test
    void aPlainBackendIsCheckedOverTlsIfTheCheckSaysSo() throws Exception {
        try (TestingHttpServer server = certificates.showing("good")) {
            Backends plain = Backends.at(server.port()).timeout(LONG).checkTls(trusting(cas));
            assertThat(engine.outcome(plain)).isEqualTo("passed");
            assertThat(engine.outcome(plain.checkTls(HealthCheckTlsSettings.ON)))
                    .isEqualTo("tls:untrusted");
            assertThat(engine.outcome(plain.checkTls(trusting(cas)).body("nothing of that kind")))
                    .isEqualTo("body_mismatch");
        }
    }

    @Test
    void aBackendOfHttpsIsCheckedInTheClearIfTheCheckSaysSo() throws Exception {
        try (TestingHttpServer server = TestingHttpServer.healthy()) {
            Backends secure = Backends.at(server.port()).timeout(LONG).url("https://localhost:" + server.port());
            assertThat(engine.outcome(secure.checkTls(HealthCheckTlsSettings.OFF)))
                    .isEqualTo("passed");
        }
    }

    @Test
    void aConnectionOverTlsIsOnlyThereAfterTheHandshake() throws Exception {
        try (TestingHttpServer server = certificates.showing("stranger")) {
            Backends tcp = Backends.at(server.port()).timeout(LONG).tcp();
            assertThat(engine.outcome(tcp)).isEqualTo("passed");
            assertThat(engine.outcome(tcp.checkTls(trusting(cas)))).isEqualTo("tls:untrusted");
        }
    }

    @Test
    void theClientCertificateIsShown(@TempDir Path own) throws Exception {
        Path both = Files.writeString(
                own.resolve("client.pem"), certificates.key("elsewhere") + certificates.pem("elsewhere"));
        Path key = Files.writeString(own.resolve("key.pem"), certificates.key("elsewhere"));
        Path certificate = Files.writeString(own.resolve("cert.pem"), certificates.pem("elsewhere"));
        Path strange = Files.writeString(
                own.resolve("strange.pem"), certificates.key("stranger") + certificates.pem("stranger"));
        try (TestingHttpServer server = TestingHttpServer.overTlsWithClients(
                certificates.serverForSignedClients("good"), TestingHttpServer.status(200, "ok"))) {
            Backends plain = Backends.at(server.port()).timeout(LONG).url("https://localhost:" + server.port());
            assertThat(engine.outcome(plain.checkTls(showing(both, both)))).isEqualTo("passed");
            assertThat(engine.outcome(plain.checkTls(showing(certificate, key))))
                    .isEqualTo("passed");
            assertThat(engine.outcome(plain.checkTls(showing(strange, strange))))
                    .isNotEqualTo("passed");
            assertThat(engine.outcome(plain.checkTls(trusting(cas)))).isNotEqualTo("passed");
        }
    }

    @Test
    void aClientCertificateThatCannotBeReadFailsTheCheck(@TempDir Path own) throws Exception {
        Path certificate = Files.writeString(own.resolve("cert.pem"), certificates.pem("elsewhere"));
        try (TestingHttpServer server = certificates.showing("good")) {
            Backends plain = Backends.at(server.port()).timeout(LONG).url("https://localhost:" + server.port());
            assertThat(engine.outcome(plain.checkTls(showing(certificate, certificate))))
                    .isEqualTo("tls:certificate_unreadable");
            assertThat(engine.outcome(plain.checkTls(showing(certificate, own.resolve("none.pem")))))
                    .isEqualTo("tls:certificate_unreadable");
            assertThat(server.requests()).isEmpty();
        }
    }

    private static HealthCheckTlsSettings showing(Path certificate, Path key) {
        return new HealthCheckTlsSettings(
                true,
                Optional.of(cas),
                Optional.empty(),
                Optional.of(new HealthCheckTlsSettings.Credentials(certificate, key)));
    }
}
