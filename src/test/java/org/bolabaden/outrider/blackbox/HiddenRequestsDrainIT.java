package org.bolabaden.outrider.blackbox;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vertx.core.http.HttpServerOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** {@code drain --wait} does not report the end of requests whose connection from Traefik looks idle, or is no backend's. */
@Execution(ExecutionMode.CONCURRENT)
@GuardsOrWrites
class HiddenRequestsDrainIT {
    private static final String HOST = "office.example.org";
    private static final String RULE = "Host(`" + HOST + "`)";
    private static final String REQUEST = "GET / HTTP/1.1\r\nHost: " + HOST + "\r\n\r\n";
    private static final String EVENTS = REQUEST.replace("GET /", "GET /events");
    private static final List<String> UPGRADE_HEADERS = List.of(
            "Connection: Upgrade",
            "Upgrade: websocket",
            "Sec-WebSocket-Version: 13",
            "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==");
    private static final String UPGRADE =
            REQUEST.replace("\r\n\r\n", "\r\n" + String.join("\r\n", UPGRADE_HEADERS) + "\r\n\r\n");

    @TempDir
    Path directory;

    private final SiteBackends backends = new SiteBackends();
    private final int port = Sidecar.freePort();

    @AfterEach
    void stop() {
        backends.close();
    }

    @Test
    void theWaitLastsWhileAListedHttpsBackendHasASilentStream() throws IOException {
        HttpServerOptions tls = SiteBackends.secured(new Pki(directory.resolve("authority")).issue("office"));
        try (ListedSite site = new ListedSite("protocol: https, tls: {verify: false}, ", tls);
                Socket _ = site.open(EVENTS, "200")) {
            site.addSpare();

            assertWaits(site.sidecar, site.first());

            backends.stop("first");
            assertThat(drain(site.sidecar, site.first(), "40s").exit()).isZero();
        }
    }

    @Test
    @Tag("long")
    void anIdleClientOfAPlainSiteHoldsUpTheWaitOnlyWhileTraefikKeepsItsConnection() throws IOException {
        try (ListedSite site = new ListedSite("", new HttpServerOptions());
                Socket _ = site.open(REQUEST, "200")) {
            site.addSpare();

            Artefact.Ended idle = drain(site.sidecar, site.first(), "110s");

            assertThat(idle.exit()).as(idle.out()).isZero();
        }
    }

    @Test
    void theWaitLastsWhileAWebSocketIsOpen() throws IOException {
        try (ListedSite site = new ListedSite("", new HttpServerOptions());
                Socket _ = site.open(UPGRADE, "101")) {
            site.addSpare();

            assertWaits(site.sidecar, site.first());
        }
    }

    @Test
    @Tag("long")
    void theWaitLastsWhileASilentWebSocketIsOpenAtAContainer() throws IOException {
        Pki pki = new Pki(directory.resolve("authority"));
        try (LabelledNode one = new LabelledNode("node1", directory, pki, true);
                LabelledNode two = new LabelledNode("node2", directory, pki)) {
            one.label("office", RULE, serve("node1", new HttpServerOptions(), "127.0.0.1"));
            two.label("office", RULE, serve("node2", new HttpServerOptions(), "127.0.0.2"));
            join(one, two);
            one.awaitHealthy(HOST, 2);
            String backend = HOST + "/127.0.0.1:" + one.traefik().port("websecure");

            CompletableFuture<String> socket = webSocket(one, "120");

            assertWaits(one.sidecar(), backend);
            assertThat(socket).isNotDone();

            backends.stop("node1");
            assertThat(drain(one.sidecar(), backend, "40s").exit()).isZero();
        }
    }

    @Test
    @Tag("long")
    void theWaitLastsWhileADrainedHttpsContainerHasASilentStream() throws IOException {
        Pki pki = new Pki(directory.resolve("authority"));
        try (LabelledNode one = new LabelledNode("node1", directory, pki);
                LabelledNode two = new LabelledNode("node2", directory, pki)) {
            HttpServerOptions tls = SiteBackends.secured(pki.issue("office", "IP:127.0.0.1,IP:127.0.0.2"));
            one.labelHttps("office", RULE, serve("node1", tls, "127.0.0.1"));
            two.labelHttps("office", RULE, serve("node2", tls, "127.0.0.2"));
            join(one, two);
            one.awaitHealthy(HOST, 2);
            CompletableFuture<String> stream = stream(one, "/events", "-m", "120");
            String backend = HOST + "/127.0.0.1:" + one.traefik().port("websecure");

            assertWaits(one.sidecar(), backend);
            assertThat(stream).isNotDone();

            backends.stop("node1");
            assertThat(drain(one.sidecar(), backend, "40s").exit()).isZero();
        }
    }

    @Test
    @Tag("long")
    void theWaitForAClosedSiteIncludesANodeWithOnlyALocalRouterForItsHost() throws IOException, InterruptedException {
        Pki pki = new Pki(directory.resolve("authority"));
        try (LabelledNode one = new LabelledNode("node1", directory, pki);
                LabelledNode two = new LabelledNode("node2", directory, pki)) {
            one.label("office", RULE, "127.0.0.1:" + backends.start("office"));
            // No other node can serve a rule of this length.
            two.label(
                    "feed",
                    RULE + " && Path(`/events`) && !Path(`/" + "x".repeat(10_000) + "`)",
                    "127.0.0.1:" + backends.start("feed"));
            join(one, two);
            one.awaitHealthy(HOST, 1);
            two.awaitHealthy(HOST, 1);
            CompletableFuture<String> stream = stream(two, "/events", "-m", "120");

            assertWaits(one.sidecar(), HOST, "--force");
            assertThat(stream).isNotDone();

            backends.stop("feed");
            // The other node's checks keep a connection to this container, which may look like a stream.
            backends.stop("office");
            Artefact.Ended stopped = drain(one.sidecar(), HOST, "40s", "--force");
            assertThat(stopped.exit()).as(stopped.out() + stopped.err()).isZero();

            one.sidecar().undrain(HOST);
            two.sidecar().kill();
            Artefact.Ended silent = drain(one.sidecar(), HOST, "15s", "--force");
            assertThat(silent.out()).contains("may still serve visitors on node2");
            assertThat(silent.exit()).isOne();
        }
    }

    private static void assertWaits(Sidecar sidecar, String target, String... options) {
        Artefact.Ended ended = drain(sidecar, target, "10s", options);
        assertThat(ended.out()).containsPattern("[1-9] session");
        assertThat(ended.exit()).isOne();
    }

    private static Artefact.Ended drain(Sidecar sidecar, String target, String timeout, String... options) {
        return Artefact.runIn(
                sidecar.directory(),
                Stream.concat(Stream.of("drain", target, "--wait", "--timeout", timeout), Stream.of(options))
                        .toArray(String[]::new));
    }

    /** Starts a container, and returns its address. The copies of a site have the same port. */
    private String serve(String name, HttpServerOptions options, String address) {
        return address + ":" + backends.start(name, options, address, port);
    }

    private static void join(LabelledNode... nodes) {
        List.of(nodes).forEach(node -> node.join(List.of(nodes)));
        List.of(nodes).forEach(node -> node.sidecar().awaitAnswer());
    }

    private CompletableFuture<String> webSocket(LabelledNode node, String seconds) {
        return stream(
                node,
                "/",
                Stream.concat(
                                Stream.of("-m", seconds, "--http1.1"),
                                UPGRADE_HEADERS.stream().flatMap(header -> Stream.of("-H", header)))
                        .toArray(String[]::new));
    }

    /** Returns once the head of the response has arrived. */
    private CompletableFuture<String> stream(LabelledNode node, String path, String... options) {
        Path head = directory.resolve("head" + System.nanoTime());
        String[] all = Stream.concat(Stream.of(options), Stream.of("--no-show-error", "-D", head.toString()))
                .toArray(String[]::new);
        CompletableFuture<String> stream =
                CompletableFuture.supplyAsync(() -> node.request(HOST, path, all), Thread::startVirtualThread);
        await().atMost(Sidecar.TIMEOUT).until(() -> Files.exists(head) && Files.size(head) > 0);
        return stream;
    }

    /** A site of services.yaml behind a Traefik. It starts with one backend, so that a test knows where its client is. */
    private final class ListedSite implements AutoCloseable {
        private final TraefikProcess traefik =
                TraefikProcess.traefik().oftenChanged().start();
        private final Sidecar sidecar = new Sidecar(directory);
        private final String keys;

        private final HttpServerOptions options;
        private final String first;

        ListedSite(String keys, HttpServerOptions options) {
            this.keys = keys;

            this.options = options;
            this.first = serve("first", options, "127.0.0.2");
            list(first);
            sidecar.watcher("""
                    node: 127.0.0.1
                    health_checks: {timeout: 5s}
                    traefik: {api: "%s"}
                    templates: [{input: "builtin:traefik-http", output: %s}]
                    """.formatted(traefik.apiUrl(), traefik.provided().resolve("outrider.yaml")))
                    .start();
        }

        String first() {
            return HOST + "/" + first;
        }

        void addSpare() {
            String spare = serve("spare", options, "127.0.0.3");
            list(first, spare);
            sidecar.awaitStatus(spare, "up");
        }

        private void list(String... addresses) {
            sidecar.services("http: {%s: {%sbackends: [%s]}}%n"
                    .formatted(
                            HOST,
                            keys,
                            Stream.of(addresses).map("'%s'"::formatted).collect(Collectors.joining(", "))));
        }

        /** Returns a client's connection, on which the request has got that status. */
        Socket open(String request, String status) {
            sidecar.awaitStatus(first, "up");
            return await().atMost(Sidecar.TIMEOUT).until(() -> send(request, status), client -> !client.isClosed());
        }

        private Socket send(String request, String status) throws IOException {
            Socket client = new Socket("127.0.0.1", traefik.port("web"));
            client.setSoTimeout((int) Sidecar.TIMEOUT.toMillis());
            client.getOutputStream().write(request.getBytes(US_ASCII));
            String line = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII)).readLine();
            if (!String.valueOf(line).contains(status)) {
                client.close();
            }
            return client;
        }

        @Override
        public void close() {
            sidecar.close();
            traefik.close();
        }
    }
}
