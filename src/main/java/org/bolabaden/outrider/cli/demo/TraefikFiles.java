package org.bolabaden.outrider.cli.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes what the demo with Traefik reads. No file but the labels names an application. */
final class TraefikFiles {
    static final int TRAEFIK_API_PORT = 8001;
    /** The applications of each node at the start. */
    private static final List<List<String>> APPLICATIONS =
            List.of(List.of("demo", "wiki"), List.of("demo"), List.of("dozzle"));

    private TraefikFiles() {}

    static void writeRegistry(Path directory, List<DemoNode> nodes) throws IOException {
        Files.writeString(
                directory.resolve("services.yaml"),
                "# Only the nodes. The services come from the labels in node*/containers.\n"
                        + DemoNode.registry(nodes));
    }

    static void writeLabels(DemoNode node) throws IOException {
        Path containers = Files.createDirectories(LabelFiles.directoryOf(node));
        for (String name : APPLICATIONS.get(node.number() - 1)) {
            Files.writeString(containers.resolve(name + LabelFiles.ENDING), """
                    traefik.enable=true
                    traefik.http.routers.%1$s.rule=Host(`%1$s.local`)
                    traefik.http.services.%1$s.loadbalancer.server.port=%2$d
                    """.formatted(name, DemoContainers.PORT));
        }
    }

    static void writeWatcher(DemoNode node) throws IOException {
        Files.writeString(
                node.directory().resolve("watcher.yaml"),
                node.watcher() + """
                discovery: {traefik: "http://%1$s:%2$d", edge: "http://%1$s:%3$d"}
                templates: [{input: "builtin:traefik-http", output: dynamic/outrider.yaml}]
                """.formatted(node.address(), TRAEFIK_API_PORT, DemoNode.EDGE_PORT));
    }

    /** Writes the static configuration of the node's Traefik, and returns the file's path. */
    static Path writeTraefik(DemoNode node, String docker) throws IOException {
        Path dynamic = Files.createDirectories(node.directory().resolve("dynamic"));
        return Files.writeString(node.directory().resolve("traefik.yaml"), """
                global: {checkNewVersion: false, sendAnonymousUsage: false}
                log: {level: WARN, noColor: true}
                api: {insecure: true}
                providers:
                  providersThrottleDuration: 200ms
                  docker: {endpoint: "%4$s", exposedByDefault: false}
                  file: {directory: '%5$s', watch: true}
                entryPoints:
                  web: {address: "%1$s:%2$d", forwardedHeaders: {trustedIPs: [127.0.0.0/8]}}
                  traefik: {address: "%1$s:%3$d"}
                """.formatted(
                        node.address(),
                        DemoNode.EDGE_PORT,
                        TRAEFIK_API_PORT,
                        docker,
                        dynamic.toString().replace("'", "''")));
    }
}
