package org.bolabaden.outrider.core.health.probe.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.checks.EscapedBytes;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A full accept queue stands for a distant server: Linux drops the first SYN, and the connection takes a second. */
@Tag("slow")
class RoundTripTest {
    @Test
    void theTimeoutOfACheckThatOutriderChoseGrowsWithTheRoundTrip() throws Exception {
        InetAddress here = InetAddress.getLoopbackAddress();
        try (EngineFixture fixture = EngineFixture.start();
                ServerSocket server = new ServerSocket(0, 1, here);
                Socket _ = new Socket(here, server.getLocalPort());
                Socket _ = new Socket(here, server.getLocalPort())) {
            HealthCheckDefinition.Schedule schedule =
                    new HealthCheckDefinition.Schedule(Duration.ofSeconds(2), Duration.ofMillis(1_800));
            Backend distant = Backends.at(server.getLocalPort())
                    .build()
                    .with(new HealthCheckDefinition.Tcp(
                            new HealthCheckDefinition.Common(schedule.withMaxWait(Duration.ZERO)),
                            EscapedBytes.parse("ping"),
                            Optional.empty(),
                            Optional.empty()));

            CompletableFuture<ProbeResult> result =
                    fixture.engine.probeOnce(distant).toCompletableFuture();
            Thread.sleep(300);
            server.accept().close();
            server.accept().close();
            server.setSoTimeout(10_000);
            try (Socket check = server.accept()) {
                Thread.sleep(1_000);
                check.getOutputStream().write('!');

                assertThat(result.join().failure()).isEmpty();
            }
        }
    }
}
