package org.bolabaden.outrider.features.frontdoor.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.bolabaden.outrider.core.health.probe.TestingCertificates;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class FrontDoorTlsTest {
    private final FrontDoorTls client = new FrontDoorTls();
    private final TestingCertificates certificates = new TestingCertificates();

    @AutoClose
    private final ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

    FrontDoorTlsTest() throws Exception {}

    @Test
    void aSessionOfTls13IsResumed() throws Exception {
        SSLContext server = certificates.server("good");

        assertThat(probe(server, "TLSv1.3")).isEqualTo(probe(server, "TLSv1.3"));
    }

    @Test
    void aSessionOfTls12IsNot() throws Exception {
        SSLContext server = certificates.server("good");

        assertThat(probe(server, "TLSv1.2")).isNotEqualTo(probe(server, "TLSv1.2"));
    }

    @Test
    void aServerThatHasForgottenTheSessionOrHasOnlyTls12NowStillAnswers() throws Exception {
        long first = probe(certificates.server("good"), "TLSv1.3");

        assertThat(probe(certificates.server("good"), "TLSv1.3")).isNotEqualTo(first);
        assertThat(probe(certificates.server("good"), "TLSv1.2")).isNotEqualTo(first);
    }

    /** Returns when the session of the connection began. */
    private long probe(SSLContext server, String protocol) throws IOException {
        CompletableFuture<Void> served =
                CompletableFuture.runAsync(() -> serve(server, protocol), Thread::startVirtualThread);
        try (Socket plain = new Socket(listener.getInetAddress(), listener.getLocalPort())) {
            SSLSocket tls = (SSLSocket) client.secure(plain, "shop.example.org");
            assertThat(tls.getInputStream().read()).isEqualTo('!');
            plain.shutdownOutput();
            served.join();
            return tls.getSession().getCreationTime();
        }
    }

    private void serve(SSLContext server, String protocol) {
        try (Socket plain = listener.accept()) {
            SSLSocket tls = (SSLSocket) server.getSocketFactory().createSocket(plain, null, true);
            tls.setEnabledProtocols(new String[] {protocol});
            tls.getOutputStream().write('!');
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
