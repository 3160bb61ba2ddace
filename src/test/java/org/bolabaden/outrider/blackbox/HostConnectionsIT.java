package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.support.names.SilentAddress;
import org.bolabaden.outrider.support.process.FreePorts;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;
import org.bolabaden.outrider.support.tls.PemFiles;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every client of the sidecar connects as curl does: with the host's roots of the moment, and by any address of a name.
 */
@Tag("long")
class HostConnectionsIT {
    private static final String NAME = "firm.example.org";

    @TempDir
    Path directory;

    private final Set<String> asked = ConcurrentHashMap.newKeySet();

    @Test
    void aPrivateCaOfTheHostCountsAndDeadAddressesArePassed() throws IOException, GeneralSecurityException {
        Fleet.requireRoot();
        Pki firm = new Pki(directory.resolve("firm"));
        Path certs = Files.createDirectories(directory.resolve("certs"));
        Path bundle = Files.copy(firm.ca(), certs.resolve("ca-certificates.crt"));
        HttpsServer server = serve(firm.issue("server", "DNS:" + NAME));
        int port = server.getAddress().getPort();
        // The resolver sorts 127.0.0.1 to the front, since it is nearest to the source address.
        Path hosts = Files.writeString(directory.resolve("hosts"), """
                127.0.0.1 localhost %1$s
                ::1 %1$s
                127.0.0.9 %1$s other.example.org
                """.formatted(NAME));
        try (var _ = new SilentAddress("127.0.0.1", port);
                Sidecar sidecar = new Sidecar(Files.createDirectory(directory.resolve("node")))) {
            configure(sidecar, port).of(withMounts(certs, hosts)).start();

            await().atMost(Sidecar.TIMEOUT)
                    .untilAsserted(() -> assertThat(asked).contains("check", "hook", "v1", "dns", "acme"));
            sidecar.awaitStatus(NAME + ":" + port, "up");
            awaitFailure(sidecar, "other.example.org:" + port, "tls:name_mismatch");
            assertThat(asked).doesNotContain("stranger");

            Files.writeString(bundle, Files.readString(new Pki(directory.resolve("another")).ca()));

            awaitFailure(sidecar, "other.example.org:" + port, "tls:untrusted");
        } finally {
            server.stop(0);
        }
    }

    private static void awaitFailure(Sidecar sidecar, String backend, String reason) {
        await().atMost(Sidecar.TIMEOUT)
                .untilAsserted(() -> assertThat(sidecar.backend(backend)
                                .at("/last_check/reason")
                                .asText())
                        .isEqualTo(reason));
    }

    private static List<String> withMounts(Path certs, Path hosts) {
        String script =
                "unset SSL_CERT_FILE SSL_CERT_DIR; mount --bind %s /etc/ssl/certs && mount --bind %s /etc/hosts && exec \"$@\"";
        return Stream.concat(
                        Stream.of("unshare", "--mount", "sh", "-c", script.formatted(certs, hosts), "sh"),
                        Artefact.command().stream())
                .toList();
    }

    private static Sidecar configure(Sidecar sidecar, int port) {
        return sidecar.write("token", "correct-horse-battery")
                .services(services(port))
                .watcher("""
                node: n1
                otlp: {endpoint: "https://%1$s", interval: 1s}
                notify:
                  - {webhook: {url: "https://%1$s/hook"}, min_level: info, group_for: 0s}
                  - {name: stranger, webhook: {url: "https://other.example.org:%2$d/stranger"}, min_level: info, group_for: 0s}
                dns: {provider: cloudflare, names: [site.example.org], token_file: token, api_url: "https://%1$s/dns", address: 198.51.100.7}
                certificates: {email: admin@example.org, directory: "https://%1$s/acme"}
                """.formatted(NAME + ":" + port, port));
    }

    private static String services(int port) {
        return """
                version: 1
                http:
                  site.example.org: {check: {path: /check, timeout: 2s}, backends: [{url: "https://%s:%2$d"}]}
                  wiki.example.org: {check: {path: /stranger, timeout: 2s}, backends: [{url: "https://other.example.org:%2$d"}]}
                """.formatted(NAME, port);
    }

    private HttpsServer serve(Pki.Issued own) throws IOException, GeneralSecurityException {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(
                PemFiles.credentials(new HealthCheckTlsSettings.Credentials(own.certificate(), own.key())), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress("127.0.0.9", FreePorts.next()), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            asked.add(exchange.getRequestURI().getPath().split("/", -1)[1]);
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        return server;
    }
}
