package org.bolabaden.outrider.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;

/** A node with the manual's name and address, and with the settings that the installer gives it. */
final class ManualHost {
    static final String ETC = "/etc/bolabaden";

    private static final String NODES = "[10.8.0.1, 10.8.0.2, 10.8.0.3]";

    private final FleetNode node;
    private final ManualContainers containers;
    private final ObjectNode watcher;
    private final ObjectNode traefik;
    private final ObjectNode registry = yaml("""
            version: 1
            nodes:
              node1.example.org: {address: 10.8.0.1}
              node2.example.org: {address: 10.8.0.2}
              node3.example.org: {address: 10.8.0.3}
            """);

    ManualHost(Fleet fleet, int number) throws IOException {
        node = fleet.node(number);
        containers = new ManualContainers(fleet, node);
        fleet.network().ip(node.name(), "addr add 10.8.0." + number + "/24 dev eth0");
        node.outrider().withHaproxy();
        node.traefik().line("3.7").provider(DockerForTraefik.PROVIDER);
        Files.createDirectories(etc().resolve("secrets/registry"));
        Files.setPosixFilePermissions(node.dynamic(), PosixFilePermissions.fromString("rwxr-x---"));
        Files.setPosixFilePermissions(
                node.haproxy().rendered().getParent(), PosixFilePermissions.fromString("rwxr-x---"));
        node.write("etc/distribution.yaml", "method: peers\n");
        node.label(
                "api",
                "http: {routers: {api: {rule: 'PathPrefix(`/api`)', service: api@internal, entryPoints: [metrics]}}}");
        watcher = yaml("""
                node: node%1$d.example.org
                source: registry/services.yaml
                api: {listen: "10.8.0.%1$d:9180", token_file: %2$s}
                peers: {token_file: %2$s}
                discovery: {ca_file: %3$s}
                haproxy: {socket: %4$s, master_socket: %5$s, tcp_bind: 10.8.0.%1$d}
                traefik: {http_entrypoint: web, https_entrypoint: websecure, metrics: "http://127.0.0.1:8082/metrics", passive_checks: true}
                registry_may: {read_files_in: [%6$s/secrets]}
                health_checks: {timeout: 1500ms}
                """.formatted(
                        number,
                        fleet.peersToken(),
                        fleet.pki().authority(),
                        node.haproxy().socket(),
                        node.haproxy().masterSocket(),
                        etc()));
        traefik = yaml("""
                entryPoints:
                  web: {address: ":80", http: {redirections: {entryPoint: {to: websecure, priority: 1}}}, proxyProtocol: {trustedIPs: %1$s}}
                  websecure: {address: ":443", asDefault: true, http: {tls: {}}, proxyProtocol: {trustedIPs: %1$s}}
                  metrics: {address: "127.0.0.1:8082"}
                api: {dashboard: false}
                metrics: {prometheus: {entryPoint: metrics}}
                """.formatted(NODES));
        addToRegistry("{}");
        addToWatcher("{}");
        addToTraefik("{}");
    }

    FleetNode node() {
        return node;
    }

    ManualContainers containers() {
        return containers;
    }

    /** The directory that stands in for {@link #ETC}. */
    Path etc() {
        return node.directory().resolve("etc");
    }

    /** The text with this node's directories in place of the installer's. */
    String withOwnPaths(String text) {
        return text.replace(ETC + "/traefik/dynamic", node.dynamic().toString()).replace(ETC, etc().toString());
    }

    void addToRegistry(String text) {
        // The registry travels, so its paths must hold on every node.
        merge(registry, yaml(text.replace("/run/secrets", "secrets")));
        node.write(
                "etc/registry/services.yaml",
                new Dump(DumpSettings.builder()
                                .setDefaultFlowStyle(FlowStyle.BLOCK)
                                .build())
                        .dumpToString(new ObjectMapper().convertValue(registry, Map.class)));
    }

    void addToWatcher(String text) {
        merge(watcher, yaml(withOwnPaths(text)));
        watcher.properties()
                .forEach(key -> node.outrider().set(key.getKey(), key.getValue().toString()));
    }

    /** Adds to Traefik's static configuration, and restarts a Traefik that runs. */
    void addToTraefik(String text) {
        merge(traefik, yaml(text));
        if (traefik.has("experimental")) {
            traefik.set("experimental", yaml(StandInImages.installSablierPlugin(node)));
        }
        List<String> entryPoints = lines(traefik.path("entryPoints"));
        List<String> others = lines(traefik.deepCopy().without("entryPoints"));
        node.traefik().entryPoints(entryPoints.toArray(String[]::new)).settings(String.join("\n", others));
        if (node.traefik().isRunning()) {
            node.traefik().kill();
            node.traefik().start();
        }
    }

    private static List<String> lines(JsonNode mapping) {
        List<String> lines = new ArrayList<>();
        mapping.properties().forEach(key -> lines.add(key.getKey() + ": " + key.getValue()));
        return lines;
    }

    private static void merge(ObjectNode into, JsonNode more) {
        for (Map.Entry<String, JsonNode> key : more.properties()) {
            if (into.get(key.getKey()) instanceof ObjectNode present
                    && key.getValue().isObject()) {
                merge(present, key.getValue());
            } else {
                into.set(key.getKey(), key.getValue());
            }
        }
    }

    static ObjectNode yaml(String text) {
        return new ObjectMapper().valueToTree(new Load(LoadSettings.builder().build()).loadFromString(text));
    }
}
