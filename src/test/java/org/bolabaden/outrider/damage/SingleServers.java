package org.bolabaden.outrider.damage;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.YamlFile;

/** What an owner adds to the sidecar's example: sites behind one frontend, and databases. Each has one server. */
final class SingleServers {
    private static final Map<String, Integer> SITES = new TreeMap<>(Map.of(
            "blog.example.org", 8110, "git.example.org", 8120, "shop.example.org", 8130, "wiki.example.org", 8140));
    private static final Map<String, Integer> DATABASES = new TreeMap<>(Map.of("cache", 6410, "queue", 6420));
    private static final int FRONTEND = 8100;
    private static final int TO_SERVER = 5;

    private SingleServers() {}

    static void addTo(Rig rig, FleetNode node, Path config) {
        StringBuilder sections =
                new StringBuilder("\nfrontend sites\n    bind 127.0.0.1:" + FRONTEND + "\n    mode http\n");
        SITES.keySet().forEach(host -> sections.append("    use_backend %s if { hdr(host) -i %<s }\n".formatted(host)));
        YamlFile services = new YamlFile(config.resolve("services.yaml"));
        SITES.forEach((host, port) -> {
            sections.append("\nbackend %s\n    mode http\n    server app 127.0.0.1:%d check\n".formatted(host, port));
            services.edit(text -> text.replace(
                    "\ntcp:\n",
                    "\n  %s:\n    check: {path: /}\n    backends: [\"127.0.0.1:%d\"]\ntcp:\n".formatted(host, port)));
            rig.damages.ofProgram(node, host, Rig.site(node, host, "127.0.0.1:" + port));
        });
        DATABASES.forEach((name, port) -> {
            int server = port + TO_SERVER;
            sections.append("\nlisten %s\n    bind 127.0.0.1:%d\n    server redis 127.0.0.1:%d check\n"
                    .formatted(name, port, server));
            services.edit(text ->
                    text + "  %s:\n    port: %d\n    backends: [\"127.0.0.1:%d\"]\n".formatted(name, port, server));
            rig.damages.ofProgram(node, name, Rig.redis(node, name, "redis-server", "port " + server));
        });
        new YamlFile(config.resolve("haproxy.cfg")).edit(text -> text + sections);
    }

    static Stream<Client> clients(Rig rig, FleetNode node) {
        return Stream.concat(
                SITES.keySet().stream()
                        .map(host -> Client.clientOf(rig, node, host, new InetSocketAddress("127.0.0.1", FRONTEND))),
                DATABASES.entrySet().stream()
                        .map(one -> Client.writer(
                                rig, node, one.getKey(), new InetSocketAddress("127.0.0.1", one.getValue()))));
    }
}
