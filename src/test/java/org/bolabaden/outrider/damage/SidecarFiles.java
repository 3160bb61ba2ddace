package org.bolabaden.outrider.damage;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Artefact;
import org.bolabaden.outrider.blackbox.SeedHost;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.NodeOutrider;
import org.bolabaden.outrider.endtoend.rig.YamlFile;

/**
 * The sidecar beside a hand-written haproxy.cfg: the files of helm-free-deploy/sidecar, with the servers of its
 * example. Those all have copies, so that hardly a single change hurts. The owner has therefore added sites and
 * databases with one server each. The host has a network of its own, so that a misspelt port leads to no program of the
 * machine.
 */
final class SidecarFiles {
    private static final Path SHIPPED = Path.of("helm-free-deploy/sidecar/config");

    private static final Map<String, Boolean> ACCEPTED = new ConcurrentHashMap<>();

    private SidecarFiles() {}

    static void setUp(Rig rig) throws IOException {
        FleetNode node = rig.fleet.node(1);
        Path config = node.directory().resolve("etc");
        Path sockets = Files.createDirectories(node.directory().resolve("run/haproxy"));
        SeedHost host = new SeedHost(
                node.directory().resolve("root"),
                node.name(),
                config,
                "",
                node.privateAddress() + ":" + NodeOutrider.API_PORT);
        Files.delete(config.resolve("observability.yaml"));
        Files.delete(config.resolve("secrets.env"));
        for (String file : List.of("haproxy.cfg", "services.yaml", "watcher.yaml")) {
            host.put(SHIPPED.resolve(file), "bolabaden/" + file);
        }
        Rig.instrument(config.resolve("watcher.yaml"));
        startServers(rig.damages, node);
        SingleServers.addTo(rig, node, config);

        Daemon haproxy = node.application(
                "haproxy",
                HaproxyVersion.V3_2.program().toString(),
                "-W",
                "-db",
                "-S",
                "/run/haproxy/master.sock,mode,660",
                "-f",
                "/etc/bolabaden/haproxy.cfg");
        node.outrider().program(rig.outriderBoundByModes());
        Map.of("haproxy", haproxy, "outrider", node.outrider()).forEach((name, program) -> {
            program.through(host.inside("sh", "-c", "mount -n --bind run /run && exec \"$@\"", "sh"));
            program.start();
            rig.damages.ofProgram(node, name, program);
        });
        rig.add(Client.plainClient(rig, node, "web", new InetSocketAddress("127.0.0.1", 8090)));
        rig.add(Client.writer(rig, node, "redis-main", new InetSocketAddress("127.0.0.1", 6390)));
        SingleServers.clients(rig, node).forEach(rig::add);
        rig.requireWhole();

        rig.damages.ofSections(
                node,
                config.resolve("haproxy.cfg"),
                () -> Owner.reload(haproxy),
                text -> ACCEPTED.computeIfAbsent(text, _ -> accepts(node.write("slip.cfg", text))));
        rig.damages.ofFile(node, config.resolve("services.yaml"), () -> {});
        rig.damages.ofFile(node, config.resolve("watcher.yaml"), () -> Owner.restartIfNeeded(node.outrider()));
        rig.damages.ofModes(
                node,
                Stream.of(
                        sockets.resolve("admin.sock"),
                        sockets.resolve("master.sock"),
                        node.directory().resolve("root/state")));
    }

    /** HAProxy gets no network, since a slip can turn any word into a host name. */
    private static boolean accepts(Path file) {
        return Artefact.ended(List.of(
                                "unshare",
                                "--net",
                                HaproxyVersion.V3_2.program().toString(),
                                "-c",
                                "-q",
                                "-f",
                                file.toString()))
                        .exit()
                == 0;
    }

    private static void startServers(Damages damages, FleetNode node) {
        JsonNode example = YamlFile.parse(new YamlFile(SHIPPED.resolveSibling("example.yaml")).text());
        example.path("services").forEachEntry((name, service) -> {
            List<String> command =
                    service.path("command").valueStream().map(JsonNode::asText).toList();
            if (service.has("ports")) {
                damages.ofProgram(
                        node,
                        name,
                        Rig.site(node, name, service.at("/ports/0").asText().replaceFirst(":80$", "")));
            } else if (command.getFirst().startsWith("redis")) {
                String lines = "port " + String.join("\n", command.subList(1, command.size()));
                damages.ofProgram(node, name, Rig.redis(node, name, command.getFirst(), lines));
            }
        });
    }
}
