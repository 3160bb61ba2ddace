package org.bolabaden.outrider.simulation.routing;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.simulation.disk.Disk;
import org.bolabaden.outrider.simulation.disk.DiskSystem;

/** Reads the user's files of a simulated node through the product's parser. */
final class NodeFiles {

    private static final Map<List<Object>, Configuration> READ = new ConcurrentHashMap<>();

    private NodeFiles() {}

    static NodeName name(int number) {
        return new NodeName("node" + number);
    }

    static String address(int number) {
        return "10.8.0." + number;
    }

    /** Returns the configuration of one node of the schedule's fleet. */
    static Configuration of(int number, RoutingSchedule schedule) {
        return READ.computeIfAbsent(
                List.of(number, schedule.nodes(), schedule.proxyHop()), _ -> read(number, schedule));
    }

    /** Returns the root of a disk in memory. */
    static Path root(Disk disk) {
        return new DiskSystem(disk, () -> true, () -> {}).getPath("/");
    }

    private static Configuration read(int number, RoutingSchedule schedule) {
        Disk disk = new Disk(new Random(0));
        disk.put("/etc/watcher.yaml", """
                node: %s
                public: true
                discovery: {docker: /run/docker.sock}
                traefik: {https_entrypoint: websecure}
                %s
                templates:
                  - {input: "builtin:traefik-http", output: /traefik/outrider.yaml}
                  - {input: "builtin:haproxy-tcp", output: /haproxy/outrider.cfg}
                """.formatted(
                        name(number), schedule.proxyHop() ? "haproxy: {socket: /run/admin.sock}" : ""));
        disk.put(
                "/etc/services.yaml",
                IntStream.rangeClosed(1, schedule.nodes())
                        .mapToObj(node -> "  %s: {address: %s}\n".formatted(name(node), address(node)))
                        .collect(Collectors.joining("", "version: 1\nnodes:\n", "")));
        ConfigurationDirectory directory = new ConfigurationDirectory(root(disk).resolve("etc"), Map.of());
        try {
            NodeSettings settings = directory.settings();
            return new Configuration(settings, directory.registry(settings), Instant.EPOCH);
        } catch (ConfigurationException refused) {
            throw new IllegalStateException(refused);
        }
    }
}
