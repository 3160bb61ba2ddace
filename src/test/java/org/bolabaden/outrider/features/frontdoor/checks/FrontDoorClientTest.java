package org.bolabaden.outrider.features.frontdoor.checks;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class FrontDoorClientTest {
    // A TLS record with the alert handshake_failure, as from a Traefik that takes only post-quantum key exchanges.
    private static final byte[] NO_COMMON_GROUP = {21, 3, 3, 0, 2, 2, 40};

    private static FrontDoorResult.Kind kindOf(boolean tls, byte[] answer) throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Endpoint address = new Endpoint("127.0.0.1", listener.getLocalPort());
            CompletableFuture<FrontDoorResult> result = CompletableFuture.supplyAsync(
                    () -> FrontDoorClient.send(FrontDoorProbe.request(address, tls, "shop.example.org", "/")),
                    Thread::startVirtualThread);
            try (Socket client = listener.accept()) {
                client.getOutputStream().write(answer);
                return result.join().kind();
            }
        }
    }

    private static byte[] withPolicy(int bytes) {
        return ("HTTP/1.1 204 No Content\r\nContent-Security-Policy: " + "a".repeat(bytes) + "\r\n\r\n")
                .getBytes(US_ASCII);
    }

    @Test
    void aHeaderThatTheHopTakesIsRead() throws IOException {
        assertThat(kindOf(false, withPolicy(60_000))).isEqualTo(FrontDoorResult.Kind.ANSWERED);
    }

    @Test
    void aLongerHeaderAndAKeyExchangeThatJavaLacksAreUnreadable() throws IOException {
        assertThat(kindOf(false, withPolicy(70_000))).isEqualTo(FrontDoorResult.Kind.UNREADABLE);
        assertThat(kindOf(true, NO_COMMON_GROUP)).isEqualTo(FrontDoorResult.Kind.UNREADABLE);
    }
}
