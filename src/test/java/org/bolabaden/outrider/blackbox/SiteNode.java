package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;

/** A sidecar with an edge for HTTP and HTTPS: a Traefik, or a HAProxy of some release. */
final class SiteNode implements AutoCloseable {
    static final String TRAEFIK = "Traefik";

    final Pki pki;
    final Pki.Issued certificate;
    final Sidecar sidecar;
    final int plain = Sidecar.freePort();
    private final int secure = Sidecar.freePort();
    private final Path directory;
    private TraefikProcess traefik;
    private Edge haproxy;

    /** @param edge {@link #TRAEFIK}, or the name of a {@link HaproxyVersion} */
    SiteNode(String edge, Path directory) throws IOException {
        this.directory = directory;
        pki = new Pki(directory.resolve("authority"));
        certificate = pki.issue("site", "DNS:*.example.org");
        Files.writeString(
                directory.resolve("site.pem"),
                Files.readString(certificate.certificate()) + Files.readString(certificate.key()));
        sidecar = new Sidecar(directory);
        String common = "node: node1\npeers: {list: []}\nhealth_checks: {timeout: 2s}\n";
        if (edge.equals(TRAEFIK)) {
            traefik = TraefikProcess.traefik()
                    .entryPoint("web", plain)
                    .entryPoint("websecure", secure)
                    .options("websecure", "forwardedHeaders: {trustedIPs: [127.0.0.9]}")
                    .file("mine.yaml", """
                    http: {middlewares: {mine: {addPrefix: {prefix: /mine}}}}
                    tls:
                      stores: {default: {defaultCertificate: {certFile: %s, keyFile: %s}}}
                      options: {clients: {clientAuth: {caFiles: [%s], clientAuthType: RequireAndVerifyClientCert}}}
                    """.formatted(certificate.certificate(), certificate.key(), pki.ca()))
                    .start();
            sidecar.watcher(common + """
                    traefik: {http_entrypoint: web, https_entrypoint: websecure, api: "%s"}
                    templates: [{input: "builtin:traefik-http", output: %s/outrider.yaml}]
                    """.formatted(traefik.apiUrl(), traefik.provided()));
        } else {
            haproxy =
                    new Edge(HaproxyVersion.valueOf(edge), directory.resolve("tcp.cfg"), directory.resolve("http.cfg"));
            sidecar.watcher(common
                    + """
                    haproxy: {socket: %s, master_socket: %s, program: %s, certificate: site.pem, accept_proxy: [127.0.0.7],
                      trusted_proxies: [127.0.0.9],
                      http_bind: "127.0.0.1:%d", https_bind: "127.0.0.1:%d", tcp_bind: 127.0.0.1}
                    templates: [{input: "builtin:haproxy-tcp", output: tcp.cfg}, {input: "builtin:haproxy-http", output: http.cfg}]
                    """.formatted(
                                    haproxy.socket(),
                                    haproxy.masterSocket(),
                                    HaproxyVersion.valueOf(edge).program(),
                                    plain,
                                    secure));
        }
    }

    /** Starts with these services, waits until all their backends are up, and returns what lint warns of. */
    String start(String services) {
        sidecar.services(services);
        Artefact.Ended lint = Artefact.runIn(directory, "lint");
        assertThat(lint.exit()).as(lint.err()).isZero();
        sidecar.start();
        await().atMost(Sidecar.TIMEOUT)
                .untilAsserted(() -> assertThat(sidecar.get("/api/v1/backends").json())
                        .isNotEmpty()
                        .allMatch(backend ->
                                backend.path("last_check").path("passed").asBoolean()));
        if (haproxy != null) {
            haproxy.start();
            await().atMost(Sidecar.TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(sidecar.get("/api/v1/backends").json())
                                    .allMatch(backend -> backend.path("up").asBoolean()));
        }
        return lint.err();
    }

    /** Returns false for Traefik 3.0 to 3.3, which derive a different cookie value from a server's URL. */
    boolean hasCommonCookies() {
        return traefik == null
                || !traefik.api("version").path("Version").asText().matches("v?3\\.[0-3]\\..*");
    }

    /** Requests the URL, by default over HTTPS, and returns the body followed by the status. */
    String get(String url, String... options) {
        List<String> words = new ArrayList<>(List.of(
                "-sk",
                "--path-as-is",
                "-m",
                "20",
                "-w",
                " %{http_code}",
                "--connect-to",
                ":443:127.0.0.1:" + secure,
                "--connect-to",
                ":80:127.0.0.1:" + plain,
                "--connect-to",
                "::127.0.0.1:"));
        words.addAll(List.of(options));
        words.add(url.startsWith("http") ? url : "https://" + url);
        return Pki.Programs.run(directory, "curl", words.toArray(String[]::new)).text();
    }

    @Override
    public void close() {
        sidecar.close();
        if (haproxy != null) {
            haproxy.close();
        } else {
            traefik.close();
        }
    }
}
