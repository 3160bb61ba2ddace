package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.core.health.probe.TestingBind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The kinds of check that {@link ChecksIT} lacks, by {@code outrider probe}. The engine's tests have their outcomes. */
class CheckKindsIT {
    @TempDir
    Path directory;

    private String outcome(int port, String check) throws IOException {
        new Sidecar(directory)
                .watcher("node: n1")
                .services("tcp: {app: {port: 1, check: {timeout: 10s, %s}, backends: ['127.0.0.1:%d']}}"
                        .formatted(check, port));
        JsonNode result = new ObjectMapper()
                .readTree(Artefact.runIn(directory, "probe", "app", "--json").out())
                .get(0);
        return result.path("passed").asBoolean()
                ? "passed"
                : result.path("reason").asText();
    }

    @Test
    void aCommandIsToldWhomToCheck() throws IOException {
        assertThat(outcome(5, "type: exec, command: [sh, -c, 'test $OUTRIDER_BACKEND_ADDRESS = 127.0.0.1 && exit 3']"))
                .isEqualTo("exec:exit 3");
    }

    @Test
    void aGrpcServerIsAskedForItsHealth() throws IOException {
        Server grpc = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .addService(new HealthStatusManager().getHealthService())
                .build()
                .start();
        try {
            assertThat(outcome(grpc.getPort(), "type: grpc")).isEqualTo("passed");
            assertThat(outcome(grpc.getPort(), "type: grpc, grpc_service: other"))
                    .isEqualTo("grpc:unknown_service");
        } finally {
            grpc.shutdownNow();
        }
    }

    @Test
    void oneOfSeveralChecksMayPassInHttp2() throws IOException {
        String checks = ": [{type: http, http_version: '2', path: /_healthz}, {type: http}]";
        try (Nginx nginx = new Nginx("web", directory).http2().start()) {
            assertThat(outcome(nginx.port(), "any" + checks)).isEqualTo("passed");
            assertThat(outcome(nginx.port(), "all" + checks)).isEqualTo("protocol");
        }
    }

    @Test
    void aNameServerIsAskedForARecord() throws Exception {
        try (TestingBind bind = new TestingBind(directory)) {
            String check = "type: dns, query: site.example.org, answer: %s, transport: %s";
            for (String transport : List.of("udp", "tcp")) {
                assertThat(outcome(bind.port(), check.formatted("192.0.2.11", transport)))
                        .isEqualTo("passed");
                assertThat(outcome(bind.port(), check.formatted("192.0.2.12", transport)))
                        .isEqualTo("dns_answer:mismatch");
            }
        }
    }
}
