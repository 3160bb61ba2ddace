package org.bolabaden.outrider.blackbox.security;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.awaitility.core.ConditionTimeoutException;
import org.bolabaden.outrider.blackbox.Artefact;
import org.bolabaden.outrider.blackbox.Namespaces;
import org.bolabaden.outrider.blackbox.Sidecar;

/**
 * A node of a fleet of two with a site, secrets in its files, an operator, and reverse proxies that lead to its
 * sidecar. Either without a word about security, or with every lock.
 */
final class ProtectedNode implements AutoCloseable {
    static final String SITE = "site.example.org";
    /** What each of its secrets begins with. */
    static final String MARK = "sEcReT-of-the-node-";

    private static final String PEER = "peer";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Namespaces network;
    private final String name;
    private final String address;
    private final boolean locked;
    private final Path home;
    private final Sidecar sidecar;
    private final Sidecar peer;
    private final Asker operator;

    ProtectedNode(Namespaces network, String name, int number, boolean locked, Path directory) throws IOException {
        this.network = network;
        this.name = name;
        this.locked = locked;
        address = "10.99.0." + number;
        home = Files.createDirectory(directory.resolve(name));
        operator = new Asker(network, name, 0);
        sidecar = new Sidecar(Files.createDirectory(home.resolve("etc"))).on(network, name);
        peer = new Sidecar(Files.createDirectory(home.resolve("peer"))).on(network, PEER);
        for (String secret : List.of("api-token", "read-token", "peer-token", "private")) {
            for (Sidecar one : List.of(sidecar, peer)) {
                Path file = Files.writeString(one.directory().resolve(secret), MARK + secret + "\n");
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            }
        }
        sidecar.write("distribution.yaml", "method: rsync\n");
        site("");
    }

    /** Starts it and its peer; returns when each hears the other. */
    ProtectedNode start() throws IOException {
        sidecar.write("watcher.yaml", watcher(name, sidecar, PEER, "10.99.0.30", peer));
        peer.write("watcher.yaml", watcher(PEER, peer, name, address, sidecar));
        network.start(
                name, home.resolve("nginx.log"), "nginx", "-p", home + "/", "-c", nginx().toString(), "-e", "e.log");
        network.start(
                name,
                home.resolve("haproxy.log"),
                "haproxy",
                "-db",
                "-f",
                haproxy().toString());
        sidecar.launch();
        peer.launch();
        await().atMost(Sidecar.TIMEOUT).until(this::hearsItsPeer);
        return this;
    }

    private String watcher(String self, Sidecar own, String other, String there, Sidecar others) {
        return """
                node: %s
                api: {listen: "0.0.0.0:%d", hosts: [outrider.example.org]%s}
                state_dir: state
                health_checks: {interval: 500ms}
                public: false
                peers: {interval: 500ms, list: [{node: %s, url: "http://%s:%d"}]%s}
                """.formatted(
                        self,
                        own.port(),
                        locked ? ", token_file: api-token, read_token_file: read-token" : "",
                        other,
                        there,
                        others.port(),
                        locked ? ", token_file: peer-token" : "");
    }

    private Path nginx() throws IOException {
        return Files.writeString(home.resolve("nginx.conf"), """
                daemon off;
                user nobody nogroup;
                pid nginx.pid;
                events { worker_connections 512; }
                http {
                    access_log off;
                    client_body_temp_path body; proxy_temp_path proxy; fastcgi_temp_path f; uwsgi_temp_path u; scgi_temp_path s;
                    server { listen 8081; location / { proxy_pass http://127.0.0.1:%d; } }
                }
                """.formatted(sidecar.port()));
    }

    private Path haproxy() throws IOException {
        return Files.writeString(home.resolve("haproxy.cfg"), """
                global
                  user haproxy
                defaults
                  timeout connect 2s
                  timeout client 10s
                  timeout server 10s
                listen web
                  mode http
                  bind :8082
                  server sidecar 127.0.0.1:%1$d
                listen pipe
                  mode tcp
                  bind :8083
                  server sidecar 127.0.0.1:%1$d
                """.formatted(sidecar.port()));
    }

    /** Where strangers reach its proxies. */
    List<String> proxies() {
        return List.of("http://" + address + ":8081", "http://" + address + ":8082", "http://" + address + ":8083");
    }

    /** Its name in the network. */
    String host() {
        return name;
    }

    /** Returns a port for a server on the attacker's host. The locked and the open node get different ports. */
    int portOfSomebody(int which) {
        return (locked ? 9_100 : 9_000) + which;
    }

    boolean isLocked() {
        return locked;
    }

    String address() {
        return address;
    }

    int port() {
        return sidecar.port();
    }

    Path home() {
        return home;
    }

    Sidecar sidecar() {
        return sidecar;
    }

    /** Writes the fleet's services.yaml, followed by {@code more}, for this node and its peer. */
    void site(String more) {
        String registry = """
                version: 1
                http:
                  %s:
                    check: {type: tcp}
                    backends: [{host: %s, port: 22}]
                %s
                """.formatted(SITE, address, more);
        sidecar.services(registry);
        peer.services(registry);
    }

    /** What its operator reads, whom all locks let through. */
    private JsonNode read(String path) {
        Asker.Response response =
                operator.get("http://127.0.0.1:" + port() + path, "Authorization: Bearer " + MARK + "api-token");
        try {
            return JSON.readTree(response.body());
        } catch (IOException notJson) {
            throw new AssertionError(response.toString(), notJson);
        }
    }

    private boolean hearsItsPeer() {
        try {
            return read("/api/v1/peers").path(0).path("up").asBoolean();
        } catch (AssertionError notYet) {
            return false;
        }
    }

    /** Who serves the sites. */
    Set<String> backends() {
        Set<String> backends = new TreeSet<>();
        read("/api/v1/backends").forEach(one -> backends.add(one.path("backend").asText()));
        return backends;
    }

    boolean isDrained() {
        return !read("/api/v1/drains").isEmpty();
    }

    /** Whether it is drained within some seconds. */
    boolean becomesDrained() {
        try {
            await().atMost(Duration.ofSeconds(5)).until(this::isDrained);
            return true;
        } catch (ConditionTimeoutException never) {
            return false;
        }
    }

    /** Ends all drains, as the operator does. */
    void undrain() {
        command("undrain", SITE);
        await().atMost(Duration.ofSeconds(10)).until(() -> !isDrained());
    }

    /**
     * Whether its operator can act, by the command line and by a request with his token, and its peer is still heard.
     */
    boolean isInItsOperatorsHands() {
        boolean drained = command("drain", SITE, "--force").startsWith("0 ");
        boolean undrained = !locked
                ? command("undrain", SITE).startsWith("0 ")
                : operator.ask(
                                "DELETE",
                                "http://127.0.0.1:" + port() + "/api/v1/drains/" + SITE,
                                List.of("Authorization: Bearer " + MARK + "api-token"),
                                "")
                        .isGood();
        return drained && undrained && hearsItsPeer();
    }

    /** Drains the site on the peer, as an attacker who controls the peer would. */
    void drainFromThePeer() {
        List<String> command = new ArrayList<>(Artefact.command("drain", SITE, "--force"));
        command.addAll(List.of("--config", peer.directory().toString()));
        new Asker(network, PEER, 0).run(command);
    }

    /** Exit code and output. */
    private String command(String... arguments) {
        List<String> command = new ArrayList<>(List.of("sh", "-c", "out=$(\"$@\" 2>&1); echo \"$? $out\"", "sh"));
        command.addAll(Artefact.command(arguments));
        command.addAll(List.of("--config", sidecar.directory().toString()));
        return operator.run(command);
    }

    @Override
    public void close() {
        sidecar.close();
        peer.close();
    }
}
