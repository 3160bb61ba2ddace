package org.bolabaden.outrider.cli.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Writes what the demo with HAProxy reads: one services.yaml for all, and two files for each node. */
final class HaproxyDemoConfigWriter {
    static final int ECHO_PORT = 7000;

    private HaproxyDemoConfigWriter() {}

    static void write(Path directory, List<DemoNode> nodes, Optional<DemoRedis> redis) throws IOException {
        Files.writeString(
                directory.resolve("services.yaml"),
                services(nodes) + redis.map(DemoRedis::service).orElse(""));
        for (DemoNode node : nodes) {
            Files.createDirectories(node.directory());
            Path socket = node.haproxySocket();
            Files.writeString(
                    node.directory().resolve("watcher.yaml"),
                    node.watcher(nodes) + "haproxy: {socket: " + socket + "}\n");
            Files.writeString(
                    node.directory().resolve("haproxy.cfg"),
                    haproxy(node, socket) + (redis.isPresent() ? redis(node) : ""));
        }
    }

    private static String services(List<DemoNode> nodes) {
        StringBuilder yaml =
                new StringBuilder("# The one file that all three nodes read. Edit it while the demo runs.\n");
        yaml.append(DemoNode.registry(nodes)).append("http:\n");
        append(yaml, DemoService.SITE, DemoService.SITE_CHECK, nodes);
        append(yaml, DemoService.DOZZLE, DemoService.SITE_CHECK, nodes);
        yaml.append("tcp:\n");
        append(yaml, DemoService.ECHO, "port: " + ECHO_PORT, nodes);
        return yaml.toString();
    }

    private static void append(StringBuilder yaml, DemoService service, String line, List<DemoNode> nodes) {
        yaml.append("  %s:%n    %s%n    backends:%n".formatted(service.name(), line));
        nodes.stream()
                .filter(node -> service.nodes().contains(node.number()))
                .forEach(node -> yaml.append("      - {host: %s, port: %d}%n".formatted(node.name(), service.port())));
    }

    private static String redis(DemoNode node) {
        return """
                listen %s
                    mode tcp
                    bind %s:%d
                """.formatted(DemoRedis.NAME, node.address(), DemoRedis.PORT);
    }

    // This haproxy.cfg has no server lines: the sidecar adds the servers at run time, in the state that their checks
    // give them.
    private static String haproxy(DemoNode node, Path socket) {
        return """
                global
                    stats socket "%s" mode 600 level admin
                defaults
                    mode http
                    balance roundrobin
                    option redispatch 1
                    retries 3
                    timeout connect 300ms
                    timeout client 30s
                    timeout server 30s
                frontend edge
                    bind %s:%d
                    use_backend demo.local if { hdr(host) -i demo.local }
                    use_backend dozzle.local if { hdr(host) -i dozzle.local }
                backend demo.local
                backend dozzle.local
                frontend echo-in
                    mode tcp
                    bind %s:%d
                    default_backend echo
                backend echo
                    mode tcp
                """.formatted(socket, node.address(), DemoNode.EDGE_PORT, node.address(), ECHO_PORT);
    }
}
