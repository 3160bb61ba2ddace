package org.bolabaden.outrider.features.outputs.traefik;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.TraefikApi;
import org.bolabaden.outrider.features.fleet.traefik.TraefikApiListReader;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.bolabaden.outrider.features.fleet.traefik.TraefikSnapshot;
import org.bolabaden.outrider.features.fleet.traefik.WebBackend;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;

/**
 * A real Traefik for HTTP and HTTPS with routers of the user's, and the file that Outrider renders beside them for a
 * services.yaml.
 */
final class ProtectedEdge implements AutoCloseable {
    /** The options of curl that show a certificate which the TLS options {@code staff@file} accept. */
    static final String[] CERTIFICATE = {"--cert", "ann.pem"};

    final TraefikProcess traefik;
    private final WebBackend theirs = WebBackend.named("theirs");
    private final WebBackend ours = WebBackend.named("ours");
    private final Path directory;
    private final String usersFile;

    /**
     * Starts Traefik.
     *
     * @param secure further keys of the entry point websecure
     * @param routers the user's, as entries of a flow mapping; their service is {@code theirs}
     */
    ProtectedEdge(Path directory, String secure, String routers) throws IOException {
        this.directory = directory;
        Pki pki = new Pki(directory.resolve("authority"));
        Pki.Issued ann = pki.issue("ann");
        Files.writeString(
                directory.resolve("ann.pem"), Files.readString(ann.certificate()) + Files.readString(ann.key()));
        usersFile = """
                tls:
                  options:
                    staff: {clientAuth: {caFiles: [%s], clientAuthType: RequireAndVerifyClientCert}}
                http:
                  services: {theirs: {loadBalancer: {servers: [{url: "http://127.0.0.1:%d"}]}}}
                  routers: {other: {rule: "Host(`other.example.org`)", service: theirs, entryPoints: [web]}, %s}
                """.formatted(pki.ca(), theirs.port(), routers);
        traefik = TraefikProcess.traefik()
                .entryPoint("websecure")
                .options("websecure", secure)
                .oftenChanged()
                .file("theirs.yaml", usersFile)
                .start();
        traefik.awaitRouter("other");
    }

    /**
     * Renders these http services, in which {@code OURS} is a backend on this node, and waits until Traefik has them.
     *
     * @param knowsRelease whether Outrider knows Traefik's release
     */
    void serve(String http, boolean knowsRelease) throws Exception {
        Files.writeString(directory.resolve("watcher.yaml"), "{node: node1, traefik: {https_entrypoint: websecure}}");
        Files.writeString(
                directory.resolve("services.yaml"),
                "version: 1\nnodes: {node1: {address: 127.0.0.1}}\nhttp:\n"
                        + http.replace("OURS", "backends: ['node1:" + ours.port() + "']")
                                .indent(2));
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());
        NodeSettings settings = configDirectory.settings();
        TraefikApi api = TraefikApi.at(traefik.metrics().resolve("/"));
        TraefikConfig provided = FileConfigParser.read("theirs.yaml", usersFile);
        TraefikConfig running =
                new TraefikApiListReader().read(api, api.overview(), List.of()).withTlsOptionsOf(provided);
        TraefikSnapshot snapshot = new TraefikSnapshot(
                provided, Optional.of(running), api.version().filter(any -> knowsRelease));
        Renderings renderings = Renderings.on("node1")
                .entryPoints("", "websecure", "")
                .beside(UserTraefikConfiguration.of(snapshot, settings.traefik()));
        for (Service service : configDirectory.registry(settings).services().values()) {
            renderings.with(service);
        }
        traefik.write("ours.yaml", renderings.text());
        // Traefik's API shows a configuration a moment before its entry points have it.
        await().atMost(Duration.ofSeconds(30))
                .until(() -> status("https://nobody.example.net/").equals("418")
                        && status("http://nobody.example.net/").equals("302"));
    }

    /** The status that a client gets; 000 if the handshake fails. */
    String status(String url, String... options) {
        String response = get(url, options);
        return response.substring(response.length() - 3);
    }

    /** The body that a client gets, with the status behind it. */
    String get(String url, String... options) {
        List<String> words = new ArrayList<>(List.of(
                "-sk",
                "--path-as-is",
                "-m",
                "20",
                "-w",
                " %{http_code}",
                "--connect-to",
                ":443:127.0.0.1:" + traefik.port("websecure"),
                "--connect-to",
                ":80:127.0.0.1:" + traefik.port("web")));
        words.addAll(List.of(options));
        words.add(url);
        return Pki.Programs.run(directory, "curl", words.toArray(String[]::new)).text();
    }

    @Override
    public void close() {
        traefik.close();
        theirs.close();
        ours.close();
    }
}
