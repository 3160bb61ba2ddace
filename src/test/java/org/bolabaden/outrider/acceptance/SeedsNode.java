package org.bolabaden.outrider.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.SeedHost;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.NodeOutrider;
import org.bolabaden.outrider.endtoend.rig.NodeTraefik;

/**
 * A node with the first user's files: a HAProxy without any socket, a Traefik without an API, and Redis on the first
 * two nodes.
 */
final class SeedsNode extends Node {
    private final SeedHost files;
    private final Map<String, Daemon> programs = new LinkedHashMap<>();

    SeedsNode(FleetNode host, List<FleetNode> all, List<String> outrider) throws IOException {
        super(host);
        String hosts = all.stream()
                .map(node -> node.privateAddress() + " " + node.name() + ".bolabaden.org\n")
                .collect(Collectors.joining());
        files = new SeedHost(
                home().resolve("root"), name(), home().resolve("etc"), hosts, address() + ":" + NodeOutrider.API_PORT);
        Files.writeString(etc("resolv.conf"), "nameserver " + PublicDns.ADDRESS + "\n");
        // Without the fixture's last two arguments, --config DIRECTORY, Outrider reads /etc/bolabaden.
        sidecar()
                .program(Stream.concat(
                                Stream.of(files.inside("bash", "-c", "exec \"${@:1:$#-2}\"", "bash")),
                                outrider.stream())
                        .toList());
        addRedis(all.getFirst().privateAddress(), host != all.getLast());
        add(
                "haproxy",
                HaproxyVersion.V2_6.program().toString(),
                "-W",
                "-db",
                "-p",
                files.pidFile().toString(),
                "-f",
                "/etc/haproxy/haproxy.d");
        add(
                "traefik",
                NodeTraefik.program("3.6").toString(),
                "--global.checknewversion=false",
                "--entrypoints.web.address=:80",
                "--entrypoints.websecure.address=:443",
                "--entrypoints.websecure.http.tls=true",
                "--providers.providersthrottleduration=200ms",
                "--providers.file.directory=/etc/traefik/dynamic");
    }

    private void addRedis(String primary, boolean withServer) {
        String both = "bind %s\nprotected-mode no\n".formatted(address());
        if (withServer) {
            String follows = primary.equals(address()) ? "" : "replicaof " + primary + " " + REDIS;
            Path file = host().write(
                            "redis.conf",
                            both
                                    + "port %d\nappendonly yes\nrepl-diskless-sync-delay 0\n%s\n"
                                            .formatted(REDIS, follows));
            add("redis", "redis-server", file.toString());
        }
        Path file = host().write("sentinel.conf", both + """
                sentinel monitor redis-main %s %d 2
                sentinel down-after-milliseconds redis-main 2000
                sentinel failover-timeout redis-main 30000
                """.formatted(primary, REDIS));
        add("sentinel", "redis-server", file.toString(), "--sentinel");
    }

    private void add(String what, String... command) {
        programs.put(what, host().application(what, files.inside(command)));
    }

    Path etc(String place) {
        return files.etc(place);
    }

    @Override
    List<String> stack() {
        return List.copyOf(programs.keySet());
    }

    @Override
    Daemon ofStack(String what) {
        return programs.get(what);
    }

    @Override
    String backendAt(int port) {
        return name() + ".bolabaden.org:" + port;
    }

    @Override
    String serverAt(int port) {
        return backendAt(port);
    }

    @Override
    Path http() {
        return etc("traefik/dynamic/bolabaden.yaml");
    }

    /** Asks through HAProxy, often enough for a round of all servers. */
    @Override
    List<String> redisServers(TestCluster stage) {
        return Stream.generate(() -> stage.redis(address(), REDIS_FRONT, "CONFIG", "GET", "bind")
                        .replace("bind", "")
                        .strip())
                .limit(stage.nodes().size())
                .distinct()
                .toList();
    }

    @Override
    public long traefikSince() {
        return program("traefik").startedAt().toEpochMilli();
    }
}
