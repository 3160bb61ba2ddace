package org.bolabaden.outrider.features.dns.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.bolabaden.outrider.core.config.checks.HttpStatusRanges;
import org.bolabaden.outrider.core.config.settings.DnsSettings.EdgeCheck;
import org.bolabaden.outrider.core.health.probe.Keytool;
import org.bolabaden.outrider.support.http.VertxHttpClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls to a provider over TLS, where the server's certificate is not trusted. */
@Tag("slow")
class ProviderCallsTest {
    private static final char[] PASSWORD = "changeit".toCharArray();

    @TempDir
    Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final VertxHttpClient http = DnsRecordsStage.httpClient(vertx);
    private final List<String> hosts = new CopyOnWriteArrayList<>();
    private HttpsServer server;
    private URI url;

    @BeforeEach
    void start() throws Exception {
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
        server.setHttpsConfigurator(new HttpsConfigurator(context()));
        server.createContext("/", exchange -> {
            hosts.add(exchange.getRequestHeaders().getFirst("Host"));
            exchange.sendResponseHeaders(503, -1);
            exchange.close();
        });
        server.start();
        url = URI.create("https://127.0.0.1:" + server.getAddress().getPort() + "/healthz");
    }

    @AfterEach
    void stop() {
        server.stop(0);
        vertx.close();
    }

    private SSLContext context() throws Exception {
        Path store = directory.resolve("store.p12");
        Keytool.makeKeys(store, new String(PASSWORD), "edge", "-dname", "CN=www.example.org");
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(store)) {
            keys.load(in, PASSWORD);
        }
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(keys, PASSWORD);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(factory.getKeyManagers(), null, null);
        return context;
    }

    private Optional<String> fault(Optional<HttpStatusRanges> status) {
        EdgeCheck check =
                new EdgeCheck(Optional.of(url), Optional.of("www.example.org"), status, Duration.ofSeconds(30));
        try (LocalProxyProbe proxies = new LocalProxyProbe(check, Optional::empty, _ -> {})) {
            return proxies.fault();
        }
    }

    @Test
    void ourOwnProxiesAreAskedByTheNameAndWhateverTheirCertificate() throws Exception {
        assertThat(fault(Optional.empty())).isEmpty();
        assertThat(hosts).singleElement().asString().startsWith("www.example.org");
        assertThat(fault(Optional.of(HttpStatusRanges.DEFAULT))).contains("status:503");
        server.stop(0);
        assertThat(fault(Optional.empty()).orElse("")).contains("refused");
    }

    @Test
    void aProviderIsNotSpokenToWhoseCertificateNobodyTrusts() {
        assertThat(catchThrowableOfType(
                        IOException.class, () -> http.call(VertxHttpClient.request(HttpMethod.GET, url), "")))
                .isNotNull();
        assertThat(hosts).isEmpty();
    }
}
