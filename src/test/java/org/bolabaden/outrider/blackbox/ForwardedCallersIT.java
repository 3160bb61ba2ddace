package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * No token is set, so that the sidecar's user may drain: and strangers reach the sidecar through a proxy that is on
 * it as well.
 */
@GuardsOrWrites
class ForwardedCallersIT {
    private static final String DRAIN = "/api/v1/drains/site";
    private static final boolean ROOT = "root".equals(System.getProperty("user.name"));

    @TempDir
    static Path directory;

    private static final List<AutoCloseable> RUNNING = new ArrayList<>();
    private static Sidecar named;
    private static Sidecar unnamed;
    /** Who forwards to the first sidecar, and to the second. */
    private static final Map<String, Integer> TO_NAMED = new LinkedHashMap<>();

    private static final Map<String, Integer> TO_UNNAMED = new LinkedHashMap<>();

    @BeforeAll
    static void twoSidecarsBehindEveryProxy() throws Exception {
        named = sidecar("named", ", hosts: [status.example.org]");
        unnamed = sidecar("unnamed", "");
        named.launch();
        unnamed.launch();
        forward();
        named.awaitAnswer();
        unnamed.awaitAnswer();
    }

    @AfterAll
    static void stopAll() throws Exception {
        for (AutoCloseable one : RUNNING.reversed()) {
            one.close();
        }
        // A second try of a test starts all anew, in the same process.
        RUNNING.clear();
    }

    private static Sidecar sidecar(String name, String hosts) throws IOException {
        Sidecar sidecar = new Sidecar(Files.createDirectory(directory.resolve(name)));
        RUNNING.add(sidecar);
        // The service "self" stands for a registry author who tries to drain through the sidecar's own health check.
        return sidecar.write("watcher.yaml", """
                        node: node1
                        state_dir: state
                        api: {listen: "127.0.0.1:%d"%s}
                        """.formatted(sidecar.port(), hosts))
                .services("""
                        version: 1
                        tcp:
                          site: {port: 7000, backends: [{host: 127.0.0.2, port: %1$d}]}
                          self:
                            port: 7001
                            check: {type: http, method: PUT, path: %2$s}
                            backends: [{host: 127.0.0.1, port: %1$d}]
                        """.formatted(sidecar.port(), DRAIN));
    }

    private static void forward() throws Exception {
        String first = "127.0.0.1:" + named.port();
        String second = "127.0.0.1:" + unnamed.port();
        nginx("nginx", "");
        if (ROOT) {
            // As silent as it can be made. Who runs it is what is left to know it by.
            nginx("silent nginx", "proxy_http_version 1.1; proxy_set_header Connection \"\";");
        }
        HaproxyProcess.Builder haproxies =
                HaproxyProcess.of(HaproxyVersion.V2_6).section("global", ROOT ? List.of("user haproxy") : List.of());
        for (String to : List.of(first, second)) {
            haproxies
                    .httpFrontend("http-" + to, "plain-" + to)
                    .backend("plain-" + to, "mode http", "server s " + to)
                    .httpFrontend("forwardfor-" + to, "telling-" + to)
                    .backend("telling-" + to, "mode http", "option forwardfor", "server s " + to)
                    .frontend("tcp-" + to, "raw-" + to)
                    .backend("raw-" + to, "server s " + to);
        }
        HaproxyProcess haproxy = haproxies.start();
        RUNNING.add(haproxy);
        for (String mode : List.of("http-", "forwardfor-", "tcp-")) {
            TO_NAMED.put("HAProxy " + mode, haproxy.port(mode + first));
            TO_UNNAMED.put("HAProxy " + mode, haproxy.port(mode + second));
        }
        TraefikProcess traefik = TraefikProcess.traefik()
                .entryPoint("other")
                .file("all.yaml", """
                        http:
                          routers:
                            first: {entryPoints: [web], rule: "PathPrefix(`/`)", service: first}
                            second: {entryPoints: [other], rule: "PathPrefix(`/`)", service: second}
                          services:
                            first: {loadBalancer: {servers: [{url: "http://%s"}]}}
                            second: {loadBalancer: {servers: [{url: "http://%s"}]}}
                        """.formatted(first, second))
                .start();
        RUNNING.add(traefik);
        traefik.awaitRouter("second");
        TO_NAMED.put("Traefik", traefik.port("web"));
        TO_UNNAMED.put("Traefik", traefik.port("other"));
    }

    private static void nginx(String name, String more) throws Exception {
        int first = Sidecar.freePort();
        int second = Sidecar.freePort();
        // Not in ours, which its worker may not enter.
        Path home = Files.createTempDirectory("nginx-");
        Path file = Files.writeString(home.resolve("nginx.conf"), """
                %s
                daemon off;
                worker_processes 1;
                pid nginx.pid;
                error_log error.log;
                events { worker_connections 256; }
                http {
                    access_log off;
                    client_body_temp_path body; proxy_temp_path proxy; fastcgi_temp_path fastcgi;
                    uwsgi_temp_path uwsgi; scgi_temp_path scgi;
                    server { listen 127.0.0.1:%d; location / { proxy_pass http://127.0.0.1:%d; %s } }
                    server { listen 127.0.0.1:%d; location / { proxy_pass http://127.0.0.1:%d; %s } }
                }
                """.formatted(
                        ROOT ? "user www-data;" : "", first, named.port(), more, second, unnamed.port(), more));
        Process nginx = new ProcessBuilder("nginx", "-p", home.toString(), "-c", file.toString(), "-e", "error.log")
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("out.log").toFile())
                .start();
        // By its own way, so that its worker goes with it.
        RUNNING.add(() -> {
            nginx.toHandle().destroy();
            nginx.waitFor();
            try (Stream<Path> files = Files.walk(home)) {
                files.sorted(Comparator.reverseOrder())
                        .forEach(one -> one.toFile().delete());
            }
        });
        await().atMost(Sidecar.TIMEOUT).until(() -> {
            try (Socket socket = new Socket("127.0.0.1", second)) {
                return socket.isConnected();
            } catch (IOException notYet) {
                return false;
            }
        });
        TO_NAMED.put(name, first);
        TO_UNNAMED.put(name, second);
    }

    private static String drain(int port, String host) throws IOException {
        String wish = "{\"force\": true}";
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.getOutputStream()
                    .write(("PUT " + DRAIN + " HTTP/1.1\r\nHost: " + host + "\r\nContent-Length: " + wish.length()
                                    + "\r\nConnection: close\r\n\r\n" + wish)
                            .getBytes(StandardCharsets.US_ASCII));
            byte[] received = socket.getInputStream().readAllBytes();
            String response = new String(received, StandardCharsets.UTF_8);
            boolean ofTheProxy =
                    DescribedResponses.header(response, "content-type").startsWith("text/html");
            return ofTheProxy ? response : DescribedResponses.checked("PUT " + DRAIN, received);
        }
    }

    private static void refusesAll(Sidecar sidecar, Map<String, Integer> ports, String... hosts) throws IOException {
        for (Map.Entry<String, Integer> port : ports.entrySet()) {
            List<String> names = new ArrayList<>(List.of(hosts));
            names.add("127.0.0.1:" + port.getValue());
            if (ROOT) {
                // Who knows where the sidecar listens says that he called it there.
                names.add("127.0.0.1:" + sidecar.port());
            }
            for (String host : names) {
                assertThat(drain(port.getValue(), host))
                        .as("%s, called %s", port.getKey(), host)
                        .startsWith("HTTP/1.1 403")
                        .contains("set api.token_file");
            }
        }
        assertThat(sidecar.get("/api/v1/drains").json()).isEmpty();
    }

    @Test
    void nobodyWhoComesByAProxyDrainsAnything() throws IOException {
        refusesAll(named, TO_NAMED, "status.example.org", "node1");
        refusesAll(unnamed, TO_UNNAMED, "node1");
    }

    @Test
    void nobodyWhoHangsUpAtOnceDrainsAnythingEither() throws IOException {
        assumeTrue(ROOT, "whose a connection is tells something where proxies have users of their own");
        for (int i = 0; i < 100; i++) {
            for (String proxy : List.of("HAProxy tcp-", "silent nginx")) {
                try (Socket socket = new Socket("127.0.0.1", TO_NAMED.get(proxy))) {
                    socket.getOutputStream()
                            .write(("PUT " + DRAIN + " HTTP/1.1\r\nHost: 127.0.0.1:" + named.port()
                                            + "\r\nContent-Length: 0\r\n\r\n")
                                    .getBytes(StandardCharsets.US_ASCII));
                    socket.setSoLinger(i % 2 == 0, 0);
                }
            }
        }
        // While those connections are still queued, a further one may be closed without a response.
        assertThat(await().atMost(Sidecar.TIMEOUT)
                        .until(
                                () -> drain(TO_NAMED.get("HAProxy tcp-"), "127.0.0.1:" + named.port()),
                                response -> !response.isEmpty()))
                .startsWith("HTTP/1.1 403");
        assertThat(named.get("/api/v1/drains").json()).isEmpty();
    }

    @Test
    void readingByAProxyIsAsFreeAsBefore() throws IOException {
        for (int port : TO_NAMED.values()) {
            try (Socket socket = new Socket("127.0.0.1", port)) {
                socket.getOutputStream()
                        .write("GET /api/v1/status HTTP/1.1\r\nHost: status.example.org\r\nConnection: close\r\n\r\n"
                                .getBytes(StandardCharsets.US_ASCII));
                assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                        .startsWith("HTTP/1.1 200");
            }
        }
    }

    @Test
    void aCheckOfTheRegistryDrainsNothing() {
        await().atMost(Sidecar.TIMEOUT)
                .until(() -> named.backend("127.0.0.1:" + named.port())
                        .path("last_check")
                        .path("reason")
                        .asText()
                        .equals("status:403"));

        assertThat(named.get("/api/v1/drains").json()).isEmpty();
    }

    @Test
    void anotherUserOfThisMachineDrainsNothing() throws Exception {
        assumeTrue(ROOT, "only root can act as another user");
        String url = "http://127.0.0.1:" + unnamed.port() + DRAIN;

        Process curl = new ProcessBuilder(
                        "setpriv",
                        "--reuid=4321",
                        "--regid=4321",
                        "--clear-groups",
                        "curl",
                        "-sS",
                        "--noproxy",
                        "*",
                        "-X",
                        "PUT",
                        url)
                .redirectErrorStream(true)
                .start();

        assertThat(new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("403", "uid 4321", "set api.token_file");
    }

    @Test
    void theSidecarsUserDrainsByCurl() throws Exception {
        for (String host : List.of("127.0.0.1", "localhost")) {
            for (String method : List.of("PUT", "DELETE")) {
                Process curl = new ProcessBuilder(
                                "curl",
                                "-sS",
                                "-w",
                                "%{http_code}",
                                "-X",
                                method,
                                "-d",
                                method.equals("PUT") ? "{\"force\": true}" : "",
                                "http://" + host + ":" + unnamed.port() + DRAIN)
                        .redirectErrorStream(true)
                        .start();
                assertThat(new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                        .endsWith(method.equals("PUT") ? "200" : "204");
            }
        }
    }
}
