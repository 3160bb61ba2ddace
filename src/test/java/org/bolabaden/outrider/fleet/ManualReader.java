package org.bolabaden.outrider.fleet;

import static org.bolabaden.outrider.fleet.ManualHost.ETC;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.blackbox.Artefact;

/**
 * Does on three nodes what a page says. A file counts if its first line says where it goes, as in {@code # /srv/wiki/compose.yaml on
 * node1} or {@code # Add to /etc/bolabaden/watcher.yaml on every node}. A command counts if its prompt names a node or the laptop.
 */
final class ManualReader implements AutoCloseable {
    private static final Pattern PLACE = Pattern.compile("# (?:Add to )?(/\\S+) on (every node|any node|node\\d.*)\\n");
    private static final Pattern DOCKER = Pattern.compile("sudo docker (stop|start|restart) (\\w+-(\\w+)-1)");
    private static final String SHELL = """
            set -o pipefail
            mkdir -p bin && ln -sf /bin/true bin/docker
            export PATH=$PWD/bin:$PATH DOCKER_HOST=unix://$PWD/no-docker.sock
            sudo() { "$@"; }
            scp() { cp "$@"; }
            outrider() { OUTRIDER_CONFIG=%s %s "$@"; }
            curl() { command curl --noproxy '*' -m 10 --cacert %s "$@" --resolve '*:443:198.51.100.13'; }
            """;

    private final Fleet fleet;
    private final List<ManualHost> hosts = new ArrayList<>();

    ManualReader(Path directory) throws IOException {
        fleet = new Fleet(directory, 3);
        for (int number = 1; number <= 3; number++) {
            hosts.add(new ManualHost(fleet, number));
        }
    }

    Fleet fleet() {
        return fleet;
    }

    List<ManualHost> hosts() {
        return hosts;
    }

    /** Saves the file where its first line says. The containers of a Compose file start at once. */
    void save(String text) {
        Matcher place = PLACE.matcher(text);
        if (!place.lookingAt()) {
            return;
        }
        Path file = Path.of(place.group(1));
        for (ManualHost host : named(place.group(2))) {
            switch (file.getFileName().toString()) {
                case "compose.yaml" -> host.containers().up(file.getName(1).toString(), ManualHost.yaml(text));
                case "services.yaml" -> host.addToRegistry(text);
                case "watcher.yaml" -> host.addToWatcher(text);
                case "traefik.yml" -> host.addToTraefik(text);
                default -> host.node().write(host.withOwnPaths(file.toString()), text.substring(place.end()));
            }
        }
    }

    private List<ManualHost> named(String where) {
        return hosts.stream()
                .filter(host -> where.equals("every node")
                        || where.replace("any node", "node1").contains("node" + (hosts.indexOf(host) + 1)))
                .toList();
    }

    /** Types the command on that machine, and returns what it prints. On the laptop, DNS leads to node3. */
    String type(String machine, String command) {
        ManualHost host =
                machine.equals("laptop") ? hosts.getFirst() : named(machine).getFirst();
        Matcher docker = DOCKER.matcher(command);
        if (docker.matches()) {
            docker(host, docker.group(1), docker.group(3));
            return docker.group(2);
        }
        String typed = command;
        for (ManualHost other : hosts) {
            typed = typed.replace(
                    "root@10.8.0." + (hosts.indexOf(other) + 1) + ":" + ETC,
                    other.etc().toString());
        }
        String shell = SHELL.formatted(
                host.etc(), String.join(" ", Artefact.command()), fleet.pki().authority());
        String script = "cd " + host.node().directory() + "\n" + shell + host.withOwnPaths(typed);
        String printed = Commands.on(
                        fleet,
                        machine.equals("laptop") ? Fleet.VISITORS : host.node().name(),
                        List.of("bash", "-c", script))
                .text();
        return printed.replace(host.etc().toString(), ETC)
                .replace(host.node().dynamic().toString(), "/etc/traefik/dynamic")
                .replace("\r", "");
    }

    private static void docker(ManualHost host, String verb, String service) {
        switch (verb + " " + service) {
            case "restart outrider" -> host.node().outrider().restart();
            case "stop outrider" -> host.node().outrider().stop();
            default -> {
                if (verb.equals("stop")) {
                    host.containers().stop(service);
                } else {
                    host.containers().start(service);
                }
            }
        }
    }

    @Override
    public void close() {
        hosts.forEach(host -> host.containers().close());
        fleet.close();
    }
}
