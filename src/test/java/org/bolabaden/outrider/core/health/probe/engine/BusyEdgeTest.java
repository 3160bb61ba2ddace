package org.bolabaden.outrider.core.health.probe.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.health.probe.CheckThrottlePolicy;
import org.bolabaden.outrider.core.health.probe.ProbeListener;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.TestingCertificates;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A check through an edge whose handshake takes longer than the timeout. */
@Tag("slow")
class BusyEdgeTest {
    private static final Duration TIMEOUT = Duration.ofMillis(300);
    private static final Duration HANDSHAKE = Duration.ofSeconds(1);

    private final TestingCertificates certificates = new TestingCertificates();
    private final TraefikProbeRateLimiter rateLimiter = new TraefikProbeRateLimiter(() -> 0);

    @TempDir
    Path directory;

    @Test
    void theHandshakeWaitsForAnEdgeThatAnswersOtherConnections() throws Exception {
        rateLimiter.answered(HANDSHAKE.toNanos());

        assertThat(outcome()).isEqualTo("passed");
    }

    @Test
    void theHandshakeTimesOutAtAnEdgeThatAnswersNothing() throws Exception {
        assertThat(outcome()).isEqualTo("tls:timeout");
        assertThat(rateLimiter.spend(TraefikProbeRateLimiter.Cost.HANDSHAKE)).isPositive();
    }

    private String outcome() throws Exception {
        Path ca = Files.writeString(directory.resolve("ca.pem"), certificates.pem("ca"));
        SSLSocketFactory tls = certificates.server("good").getSocketFactory();
        HealthCheckDefinition.Common patient = new HealthCheckDefinition.Common(
                new HealthCheckDefinition.Schedule(TIMEOUT, TIMEOUT).withMaxWait(Duration.ofSeconds(15)));
        try (ServerSocket edge = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
                EngineFixture engine = EngineFixture.telling(new Charging())) {
            Thread.startVirtualThread(() -> answerLate(edge, tls));
            return engine.outcome(Backends.at(edge.getLocalPort())
                    .url("https://127.0.0.1:" + edge.getLocalPort())
                    .authorities(ca)
                    .serverName("localhost")
                    .check(_ -> new HealthCheckDefinition.Tls(patient, Duration.ZERO, Optional.empty())));
        }
    }

    private static void answerLate(ServerSocket edge, SSLSocketFactory tls) {
        try (Socket plain = edge.accept();
                SSLSocket secure = (SSLSocket) tls.createSocket(plain, null, true)) {
            LockSupport.parkNanos(HANDSHAKE.toNanos());
            secure.startHandshake();
            var _ = secure.getInputStream().read();
        } catch (IOException left) {
            // The check has ended.
        }
    }

    private final class Charging implements ProbeListener {
        @Override
        public Duration onResult(Backend backend, ProbeResult result) {
            return TIMEOUT;
        }

        @Override
        public Optional<CheckThrottlePolicy> charge(Backend backend, boolean doubted) {
            return Optional.of(new CheckThrottlePolicy(rateLimiter, CheckThrottlePolicy.Urgency.FIRST));
        }
    }
}
