package org.bolabaden.outrider.support.tls;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertx.core.net.NetClientOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class VertxPemFilesTest {
    @Test
    void aClientDoesNotReadAFileWithoutAnEnd() throws IOException {
        Path endless = Path.of("/dev/zero");
        Vertx vertx = Vertx.vertx();
        try (ServerSocket server = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
            for (NetClientOptions options : List.of(
                    new NetClientOptions().setTrustOptions(SystemTrustManager.options(Optional.of(endless))),
                    new NetClientOptions()
                            .setKeyCertOptions(VertxPemFiles.credentials(
                                    new HealthCheckTlsSettings.Credentials(endless, endless))))) {
                var connected = vertx.createNetClient(options.setSsl(true).setHostnameVerificationAlgorithm("HTTPS"))
                        .connect(server.getLocalPort(), "127.0.0.1");

                assertThatThrownBy(connected.toCompletionStage().toCompletableFuture()::join)
                        .hasMessageContaining("/dev/zero: not a PEM file");
            }
        } finally {
            vertx.close();
        }
    }
}
