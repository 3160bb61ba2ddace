package org.bolabaden.outrider.support.internals;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.SSLOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.concurrent.CountDownLatch;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.support.tls.PemFiles;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class PreTlsConnectionCountingServerTest {
    private final Vertx vertx = Vertx.vertx();
    private final CountDownLatch loaded = new CountDownLatch(1);

    /** A certificate that is loaded only when the test says so. */
    private final class SlowCertificate extends PemKeyCertOptions {
        @Override
        public KeyManagerFactory getKeyManagerFactory(Vertx loader) throws Exception {
            loaded.await();
            return super.getKeyManagerFactory(loader);
        }

        @Override
        public PemKeyCertOptions copy() {
            return this;
        }
    }

    @AfterEach
    void stop() {
        loaded.countDown();
        await(vertx.close());
    }

    @Test
    void theOldCertificateIsShownUntilTheNewOneIsLoaded(@TempDir Path directory) throws Exception {
        Pki pki = new Pki(directory);
        HttpServerOptions options =
                new HttpServerOptions().setSsl(true).setKeyCertOptions(with(new PemKeyCertOptions(), pki.issue("old")));
        HttpServer server = await(new PreTlsConnectionCountingServer(vertx, options, _ -> true)
                .requestHandler(request -> request.response().end())
                .listen(0, "127.0.0.1"));

        Future<Boolean> renewal = server.updateSSLOptions(
                new SSLOptions().setKeyCertOptions(with(new SlowCertificate(), pki.issue("new"))), true);

        assertThat(shownBy(server, pki)).isEqualTo("CN=old");
        loaded.countDown();
        await(renewal);
        assertThat(shownBy(server, pki)).isEqualTo("CN=new");
    }

    private static PemKeyCertOptions with(PemKeyCertOptions options, Pki.Issued issued) {
        return options.setCertPath(issued.certificate().toString())
                .setKeyPath(issued.key().toString());
    }

    private static String shownBy(HttpServer server, Pki pki) throws GeneralSecurityException, IOException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, PemFiles.cas(pki.ca()), null);
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", server.actualPort())) {
            socket.startHandshake();
            return socket.getSession().getPeerPrincipal().getName();
        }
    }

    private static <T> T await(Future<T> future) {
        return future.toCompletionStage().toCompletableFuture().join();
    }
}
