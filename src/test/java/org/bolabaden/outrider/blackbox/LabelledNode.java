package org.bolabaden.outrider.blackbox;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;

/**
 * A node with a Traefik, a sidecar, and applications that are not in services.yaml. A file stands in for their labels:
 * Traefik builds the same routers from either.
 */
final class LabelledNode implements AutoCloseable {
    private static final String LABELS = "labels.yaml";

    private final String name;
    private final Path directory;
    private final Pki pki;
    private final boolean metrics;
    private final Pki.Issued certificate;
    private final TraefikProcess traefik;
    private final Sidecar sidecar;
    private final Map<String, String> routers = new TreeMap<>();
    private final Map<String, String> services = new TreeMap<>();
    private List<LabelledNode> others = List.of();
    private final Map<String, Nginx> applications = new TreeMap<>();

    LabelledNode(String name, Path parent, Pki pki) throws IOException {
        this(name, parent, pki, false);
    }

    /** @param metrics whether Traefik has metrics, which the sidecar reads */
    LabelledNode(String name, Path parent, Pki pki, boolean metrics) throws IOException {
        this.metrics = metrics;
        this.name = name;
        this.pki = pki;
        this.directory = Files.createDirectory(parent.resolve(name));
        this.certificate = pki.issue(name, "DNS:*.example.org");
        this.traefik = trustingTraefik()
                // A drain waits for the idle connections too.
                .settings("serversTransport: {forwardingTimeouts: {idleConnTimeout: 3s}}\n"
                        + (metrics ? "metrics: {prometheus: {}}\n" : ""))
                .file(LABELS, labels())
                .start();
        this.sidecar = new Sidecar(directory);
    }

    static TraefikProcess.Builder trustingTraefik() {
        return TraefikProcess.traefik()
                .entryPoint("websecure")
                .options("websecure", "forwardedHeaders: {trustedIPs: [127.0.0.1]}");
    }

    String name() {
        return name;
    }

    Sidecar sidecar() {
        return sidecar;
    }

    TraefikProcess traefik() {
        return traefik;
    }

    /** Starts this node's sidecar with the other nodes as peers. */
    void join(List<LabelledNode> all) {
        others = all.stream().filter(node -> node != this).toList();
        sidecar.services("version: 1\nnodes: {%s}\n"
                .formatted(all.stream()
                        .map(node -> node.name + ": {address: 127.0.0.1}")
                        .collect(Collectors.joining(", "))));
        ask(traefik.apiUrl());
        sidecar.launch();
    }

    /** Writes watcher.yaml with that URL as Traefik's API. */
    void ask(String api) {
        sidecar.watcher("""
            node: %s
            peers: {interval: 500ms, list: [%s]}
            templates: [{input: "builtin:traefik-http", output: %s}]
            discovery: {traefik: "%s", edge: "https://127.0.0.1:%d", ca_file: %s}
            """.formatted(
                                name,
                                others.stream()
                                        .map(node -> "{node: %s, url: \"http://127.0.0.1:%d\"}"
                                                .formatted(node.name, node.sidecar.port()))
                                        .collect(Collectors.joining(", ")),
                                traefik.provided().resolve("outrider.yaml"),
                                api,
                                traefik.port("websecure"),
                                pki.ca())
                + (metrics ? "traefik: {metrics: \"%s\"}%n".formatted(traefik.metrics()) : ""));
    }

    /** Starts an application here, with labels for that rule. */
    Nginx run(String router, String rule, String address, int port, String... middlewares) {
        Nginx application = new Nginx(router + " on " + name, directory, address, port).start();
        applications.put(router, application);
        label(router, rule, application.endpoint().toString(), middlewares);
        return application;
    }

    /** Adds labels for that rule, which lead to a server at {@code host:port}. */
    void label(String router, String rule, String server, String... middlewares) {
        routers.put(
                router,
                "{rule: \"%s\", entryPoints: [websecure], tls: {}, service: %s, middlewares: [%s]}"
                        .formatted(rule, router, String.join(", ", middlewares)));
        services.put(router, "{loadBalancer: {servers: [{url: \"http://%s\"}]}}".formatted(server));
        traefik.write(LABELS, labels());
    }

    /** Works like {@link #label}, for a server with a certificate of this node's authority. */
    void labelHttps(String router, String rule, String server) {
        traefik.write("transport.yaml", "http: {serversTransports: {own: {rootCAs: [%s]}}}".formatted(pki.ca()));
        routers.put(router, "{rule: \"%s\", entryPoints: [websecure], tls: {}, service: %s}".formatted(rule, router));
        services.put(
                router, "{loadBalancer: {serversTransport: own, servers: [{url: \"https://%s\"}]}}".formatted(server));
        traefik.write(LABELS, labels());
    }

    /** More host names for an application, each with a router of its own. */
    void name(String router, List<String> hosts) {
        hosts.forEach(host ->
                routers.put(host.replace('.', '-'), routers.get(router).replaceFirst("`.*`", "`" + host + "`")));
        traefik.write(LABELS, labels());
    }

    /** Adds a middleware to the router's labels, as after {@code docker compose up}. */
    void pass(String router, String middleware) {
        routers.computeIfPresent(router, (name, line) -> line.replace("middlewares: [", "middlewares: [" + middleware));
        traefik.write(LABELS, labels());
    }

    /** Removes the application's labels, as when its container stops. */
    void forget(String router) {
        routers.remove(router);
        services.remove(router);
        traefik.write(LABELS, labels());
    }

    /** Stops the application and then removes its labels, in the same order as a stopping container. */
    void stop(String router) {
        applications.get(router).close();
        forget(router);
    }

    /** Restarts the sidecar without its saved discovery state. */
    void beginAnew() throws IOException {
        sidecar.stop();
        Files.delete(directory.resolve("state/discovered.json"));
        sidecar.launch();
    }

    /** Waits until its sidecar finds that host's application healthy on so many nodes. */
    void awaitHealthy(String host, int nodes) {
        await(name).atMost(Sidecar.TIMEOUT).until(() -> {
            int healthy = 0;
            for (JsonNode backend : sidecar.get("/api/v1/backends").json()) {
                boolean up = backend.path("status").asText().equals("up");
                healthy += up && backend.path("service").asText().equals(host) ? 1 : 0;
            }
            return healthy == nodes;
        });
    }

    private String labels() {
        StringBuilder text = new StringBuilder("""
            tls: {stores: {default: {defaultCertificate: {certFile: %s, keyFile: %s}}}}
            http:
              middlewares:
                login: {basicAuth: {users: ["me:{SHA}W6ph5Mm5Pz8GgiULbPgzG37mj9g="]}}
                nearby: {ipAllowList: {sourceRange: [127.0.0.0/8]}}
            """.formatted(certificate.certificate(), certificate.key()));
        if (!routers.isEmpty()) {
            text.append("  routers:\n");
            routers.forEach((router, lines) -> text.append("    " + router + ": " + lines + "\n"));
            text.append("  services:\n");
            services.forEach((service, lines) -> text.append("    " + service + ": " + lines + "\n"));
        }
        return text.toString();
    }

    /** Sends an HTTPS request to this node. Returns the first line of the body, or the status if that is not 200. */
    String request(String host, String path, String... options) {
        int port = traefik.port("websecure");
        List<String> arguments = new ArrayList<>(List.of(
                "-sS",
                "-m",
                "10",
                "-w",
                "\n%{http_code}",
                "--cacert",
                pki.ca().toString(),
                "--resolve",
                host + ":" + port + ":127.0.0.1"));
        arguments.addAll(List.of(options));
        arguments.add("https://" + host + ":" + port + path);
        List<String> said = Pki.Programs.run(directory, "curl", arguments.toArray(String[]::new))
                .text()
                .lines()
                .toList();
        return said.getLast().equals("200") ? said.getFirst() : said.getLast();
    }

    @Override
    public void close() {
        sidecar.close();
        traefik.close();
        applications.values().forEach(Nginx::close);
    }
}
