package org.bolabaden.outrider.cli.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Writes what the demo with Traefik reads. Only the labels say where an application runs. */
final class TraefikDemoConfigWriter {
    static final int TRAEFIK_API_PORT = 8001;
    static final int HAPROXY_PORT = 8002;
    static final int HOP_PORT = 9444;
    /** The applications of each node at the start. */
    private static final List<List<String>> APPLICATIONS =
            List.of(List.of("demo", "wiki"), List.of("demo"), List.of("dozzle"));

    private TraefikDemoConfigWriter() {}

    static void writeRegistry(Path directory, List<DemoNode> nodes, Optional<DemoRedis> redis) throws IOException {
        String sites = """
                # The sites come from the labels in node*/containers. "*.local" lets all nodes serve .local sites.
                discovery: {names: ["*", "*.local"]}
                http:
                  %s: {%s}
                """.formatted(DemoService.SITE.name(), DemoService.SITE_CHECK);
        Files.writeString(
                directory.resolve("services.yaml"),
                DemoNode.registry(nodes)
                        + sites
                        + redis.map(it -> "tcp:\n" + it.service()).orElse(""));
    }

    static void writeLabels(DemoNode node) throws IOException {
        Path containers = Files.createDirectories(ContainerLabelFileReader.directoryOf(node));
        for (String name : APPLICATIONS.get(node.number() - 1)) {
            Files.writeString(containers.resolve(name + ContainerLabelFileReader.ENDING), """
                    traefik.enable=true
                    traefik.http.routers.%1$s.rule=Host(`%1$s.local`)
                    traefik.http.services.%1$s.loadbalancer.server.port=%2$d
                    %3$s""".formatted(
                            name, SimulatedContainers.PORT, name.equals("demo") ? "outrider.copies=pool\n" : ""));
        }
    }

    static void writeWatcher(DemoNode node, List<DemoNode> nodes, boolean withHaproxy) throws IOException {
        String discovery = """
                discovery: {traefik: "http://%1$s:%2$d", edge: "http://%1$s:%3$d", hop_bind: "%1$s:%4$d", docker: '%5$s'}
                templates:
                  - {input: "builtin:traefik-http", output: dynamic/outrider.yaml}
                """.formatted(
                        node.address(),
                        TRAEFIK_API_PORT,
                        DemoNode.EDGE_PORT,
                        HOP_PORT,
                        node.dockerSocket().toString().replace("'", "''"));
        String haproxy = """
                  - {input: "builtin:haproxy-tcp", output: conf.d/outrider.cfg}
                haproxy: {socket: '%1$s/haproxy.sock', master_socket: '%1$s/master.sock', tcp_bind: %2$s}
                """.formatted(node.directory().toString().replace("'", "''"), node.address());
        Files.writeString(
                node.directory().resolve("watcher.yaml"),
                node.watcher(nodes) + discovery + (withHaproxy ? haproxy : ""));
    }

    /** Writes what HAProxy needs to start before Outrider has rendered its file, and returns its command. */
    static List<String> writeHaproxy(DemoNode node, Path program) throws IOException {
        Path rendered = closedDirectory(node, "conf.d");
        Path base =
                Files.writeString(node.directory().resolve("base.cfg"), """
                frontend health
                  mode http
                  timeout client 30s
                  bind %s:%d
                  http-request return status 200
                """.formatted(node.address(), HAPROXY_PORT));
        String master = node.directory().resolve("master.sock").toString();
        return List.of(program.toString(), "-W", "-db", "-S", master, "-f", base.toString(), "-f", rendered.toString());
    }

    /** The outputs have the key of the PROXY hop. */
    private static Path closedDirectory(DemoNode node, String name) throws IOException {
        return DemoFiles.closedDirectory(node.directory().resolve(name));
    }

    /** Writes the static configuration of the node's Traefik, and returns the file's path. */
    static Path writeTraefik(DemoNode node, String docker) throws IOException {
        Path dynamic = closedDirectory(node, "dynamic");
        return Files.writeString(node.directory().resolve("traefik.yaml"), """
                global: {checkNewVersion: false, sendAnonymousUsage: false}
                log: {level: WARN, noColor: true}
                api: {insecure: true}
                providers:
                  providersThrottleDuration: 200ms
                  docker: {endpoint: "%4$s", exposedByDefault: false}
                  file: {directory: '%5$s', watch: true}
                entryPoints:
                  web:
                    address: "%1$s:%2$d"
                    forwardedHeaders: {trustedIPs: [127.0.0.0/8]}
                    proxyProtocol: {trustedIPs: [127.0.0.0/8]}
                  traefik: {address: "%1$s:%3$d"}
                """.formatted(
                        node.address(),
                        DemoNode.EDGE_PORT,
                        TRAEFIK_API_PORT,
                        docker,
                        dynamic.toString().replace("'", "''")));
    }
}
