package org.bolabaden.outrider.blackbox;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.health.probe.TestingHttpServer;

/**
 * The followed HAProxy of {@link FollowedRecorder} and {@link ReleasedFollowedIT}. It is 2.6, which undoes nothing when
 * Outrider is killed.
 */
final class RecordedPool implements AutoCloseable {
    static final TestingHttpServer.Script HEALTHY = TestingHttpServer.raw("HTTP/1.0 200 OK\r\n\r\nok");

    final int port = Sidecar.freePort();
    final List<TestingHttpServer> servers = IntStream.rangeClosed(1, 5)
            .mapToObj(number -> TestingHttpServer.on("127.0.0." + number, port, HEALTHY))
            .toList();
    final HaproxyProcess haproxy = HaproxyProcess.of(HaproxyVersion.V2_6)
            .httpFrontend("in", "web")
            .backend(
                    "web",
                    "mode http",
                    "balance roundrobin",
                    "option httpchk GET /health",
                    "server large 127.0.0.1:" + port + " check weight 2",
                    "server small 127.0.0.2:" + port + " check",
                    "server slow 127.0.0.3:" + port + " check",
                    "server failing 127.0.0.4:" + port + " check",
                    "server unchecked 127.0.0.5:" + port)
            .start();
    final Path state;
    final Sidecar sidecar;

    RecordedPool(Path directory) {
        state = directory.resolve("state");
        sidecar = new Sidecar(directory.resolve("config"));
        sidecar.environment("OUTRIDER_API_LISTEN", "127.0.0.1:" + sidecar.port())
                .environment("OUTRIDER_STATE_DIR", state.toString());
    }

    void follow() {
        sidecar.start("--haproxy", haproxy.socket());
    }

    List<ServerState> inHaproxy() {
        return haproxy.read().byBackend().get("web");
    }

    @Override
    public void close() {
        try (haproxy;
                sidecar) {
            servers.forEach(TestingHttpServer::close);
        }
    }
}
