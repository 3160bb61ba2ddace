package org.bolabaden.outrider.cli.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * A Redis and a Sentinel on each node, with the settings of docs/reference/services.md#redis. The first node begins as
 * the primary.
 */
final class DemoRedis {
    static final String NAME = "redis";
    // Not the usual ports, which a Redis of this machine may have on all addresses.
    static final int PORT = 7379;
    static final int SERVER_PORT = 7380;
    static final int SENTINEL_PORT = 7381;
    static final List<Integer> PORTS = List.of(PORT, SERVER_PORT, SENTINEL_PORT);
    static final Duration DOWN_AFTER = Duration.ofSeconds(2);

    private final Path program;
    private final List<DemoNode> nodes;
    // An open Redis would let other users of this machine write files as the demo's user.
    private final String password = UUID.randomUUID().toString();

    DemoRedis(Path program, List<DemoNode> nodes) {
        this.program = program;
        this.nodes = nodes;
    }

    DemoRedisClient client() {
        return new DemoRedisClient(nodes, password);
    }

    /** Returns the entry under {@code tcp:} in services.yaml. */
    String service() {
        return """
                  %1$s:
                    port: %2$d
                    sentinel: {master: %1$s, sentinels: %3$s, password-file: %1$s/password}
                    backends: %4$s
                """.formatted(NAME, PORT, onAllNodes(SENTINEL_PORT), onAllNodes(SERVER_PORT));
    }

    private String onAllNodes(int port) {
        return nodes.stream()
                .map(node -> "\"" + node.name() + ":" + port + "\"")
                .collect(Collectors.joining(", ", "[", "]"));
    }

    void start(DemoProcesses processes) throws IOException {
        for (DemoNode node : nodes) {
            Path home = DemoFiles.closedDirectory(node.directory().resolve(NAME));
            Files.setPosixFilePermissions(
                    Files.writeString(home.resolve("password"), password),
                    PosixFilePermissions.fromString("rw-------"));
            Path server = Files.writeString(home.resolve("redis.conf"), common(node, SERVER_PORT, home) + server(node));
            Path sentinel = Files.writeString(
                    home.resolve("sentinel.conf"), common(node, SENTINEL_PORT, home) + sentinel(node));
            processes.start(node.server(NAME, List.of(program.toString(), server.toString())));
            processes.start(node.daemon("sentinel", List.of(program.toString(), sentinel.toString(), "--sentinel")));
        }
    }

    private String common(DemoNode node, int port, Path home) {
        return """
                bind %s
                port %d
                dir '%s'
                requirepass %s
                """.formatted(node.address(), port, home.toString().replace("'", "\\'"), password);
    }

    private String server(DemoNode node) {
        DemoNode primary = nodes.getFirst();
        return """
                masterauth %s
                replica-announce-ip %s
                repl-diskless-sync-delay 0
                appendonly yes
                min-replicas-to-write 1
                min-replicas-max-lag 2
                %s
                """.formatted(
                        password,
                        node.address(),
                        node.equals(primary) ? "" : "replicaof " + primary.address() + " " + SERVER_PORT);
    }

    // After a split vote the Sentinels wait for twice the failover-timeout, which is six minutes by default.
    private String sentinel(DemoNode node) {
        return """
                sentinel announce-ip %2$s
                sentinel monitor %1$s %3$s %4$d 2
                sentinel auth-pass %1$s %5$s
                sentinel down-after-milliseconds %1$s %6$d
                sentinel failover-timeout %1$s 5000
                """.formatted(
                        NAME, node.address(), nodes.getFirst().address(), SERVER_PORT, password, DOWN_AFTER.toMillis());
    }
}
