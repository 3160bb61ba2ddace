package org.bolabaden.outrider.acceptance;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.blackbox.Sidecar;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.NodeOutrider;

/** A node of the stories, with two applications. */
abstract class Node implements ClientEdge {
    /** The port of HAProxy's frontend for redis-main on each node. */
    static final int REDIS_FRONT = 6379;

    static final int REDIS = 6380;
    static final int SENTINEL = 26379;
    static final int SITE = 8080;
    static final int DOZZLE = 9999;

    private final FleetNode host;
    private final Map<String, Daemon> applications = new HashMap<>();

    Node(FleetNode host) {
        this.host = host;
        nginx("site", SITE);
        nginx("dozzle", DOZZLE);
    }

    /** The programs that run beside the sidecar and the applications. */
    abstract List<String> stack();

    abstract Daemon ofStack(String what);

    /** The registry's name for this node's backend at that port. */
    abstract String backendAt(int port);

    /** The same backend as it stands in Traefik's file. */
    abstract String serverAt(int port);

    /** The file that the sidecar renders for Traefik. */
    abstract Path http();

    /** The addresses of the servers of redis-main that get sessions from this node's HAProxy. */
    abstract List<String> redisServers(TestCluster stage);

    /** Frees what closing the fleet leaves behind. */
    void release() {}

    FleetNode host() {
        return host;
    }

    String name() {
        return host.name();
    }

    @Override
    public String address() {
        return host.privateAddress();
    }

    Path home() {
        return host.directory();
    }

    NodeOutrider sidecar() {
        return host.outrider();
    }

    /** Starts the sidecar, and waits until its API answers. */
    void startSidecar() {
        sidecar().start();
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> sidecar().get("/health/live").status() == 200);
    }

    /** The backend of that name as the sidecar reports it; missing if it reports none. */
    JsonNode backend(String name) {
        return sidecar()
                .json("/api/v1/backends")
                .valueStream()
                .filter(backend -> backend.path("backend").asText().equals(name))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    List<JsonNode> events() {
        return sidecar()
                .log()
                .lines()
                .filter(line -> line.startsWith("{") && line.endsWith("}"))
                .map(line -> new Sidecar.Response(200, "", line).json())
                .toList();
    }

    /** {@code site}, {@code dozzle}, or a program of the {@link #stack}. */
    Daemon program(String what) {
        return applications.containsKey(what) ? applications.get(what) : ofStack(what);
    }

    private void nginx(String what, int port) {
        Path file = host.write(what + "/nginx.conf", NginxConfiguration.of("""
                listen %d;
                location / { return 200 "served by %s\\n"; }
                location /_healthz { return 200 "ok\\n"; }
                """.formatted(port, name())));
        applications.put(
                what,
                host.application(
                        what, "nginx", "-p", file.getParent() + "/", "-c", file.toString(), "-e", "error.log"));
    }

    @Override
    public String toString() {
        return name();
    }
}
