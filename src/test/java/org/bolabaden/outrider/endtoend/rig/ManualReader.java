package org.bolabaden.outrider.endtoend.rig;

import static org.bolabaden.outrider.endtoend.rig.InstalledNode.ETC;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Does on three nodes what a page says. A file counts if its first line says where it goes, as in {@code #
 * /srv/wiki/compose.yaml on node1} or {@code # Add to /etc/bolabaden/watcher.yaml on every node}. A command counts if
 * its prompt names a node or the laptop.
 */
public final class ManualReader implements AutoCloseable {
    private static final Pattern PLACE =
            Pattern.compile("# (?:Add to )?(/\\S+) on (every node|any node|one node.*|node\\d.*)\\n");
    private static final String APPLIED = ", then apply";
    private static final Pattern NAMED_FILE = Pattern.compile("_file: /etc/bolabaden/([\\w./-]+)");
    private static final Pattern DOCKER = Pattern.compile("sudo docker (stop|start|restart) (\\w+-(\\w+)-1)");

    private final Fleet fleet;
    private final PluginCatalogue catalogue;
    private final List<ManualHost> hosts = new ArrayList<>();

    /** @param options for bootstrap.sh on every node */
    public ManualReader(Path directory, String... options) throws IOException {
        fleet = new Fleet(directory, List.of("node1", "node2", "node3"));
        catalogue = new PluginCatalogue(fleet);
        fleet.install(new Installer()
                .naming(node -> node.name() + ".example.org", ManualHost::address)
                .with(options));
        for (FleetNode node : fleet.nodes()) {
            hosts.add(new ManualHost(fleet, node));
        }
    }

    public Fleet fleet() {
        return fleet;
    }

    public List<ManualHost> hosts() {
        return hosts;
    }

    /** Saves the file where its first line says. The containers of a Compose file start at once. */
    public void save(String text) throws IOException {
        Matcher place = PLACE.matcher(text);
        if (!place.lookingAt()) {
            return;
        }
        Path file = Path.of(place.group(1));
        for (ManualHost host : named(place.group(2))) {
            if (place.group(2).endsWith(APPLIED)) {
                copyNamedFiles(text, host);
            }
            switch (file.getFileName().toString()) {
                case "compose.yaml" -> host.containers().up(file.getName(1).toString(), YamlFile.parse(text));
                case "services.yaml" -> host.node().installed().registry().add(text);
                case "watcher.yaml" -> host.node().installed().watcher().add(text);
                case "traefik.yml" -> {
                    publishPlugins(text);
                    host.addToTraefik(text);
                }
                default -> host.node().write(file.toString().substring(1), text.substring(place.end()));
            }
        }
    }

    /** These nodes have no ssh for {@code outrider apply}, which {@code ConfiguredOnce} runs on Docker hosts. */
    private void copyNamedFiles(String text, ManualHost host) throws IOException {
        for (String file :
                NAMED_FILE.matcher(text).results().map(found -> found.group(1)).toList()) {
            Files.copy(hosts.getFirst().etc().resolve(file), host.etc().resolve(file));
        }
    }

    private void publishPlugins(String staticConfiguration) throws IOException {
        for (JsonNode plugin : YamlFile.parse(staticConfiguration).at("/experimental/plugins")) {
            catalogue.publish(
                    plugin.path("moduleName").asText(), plugin.path("version").asText(), StandInImages.SABLIER_PLUGIN);
        }
    }

    private List<ManualHost> named(String where) {
        return hosts.stream()
                .filter(host -> where.equals("every node")
                        || where.endsWith(APPLIED)
                        || where.replace("any node", "node1")
                                .contains(host.node().name()))
                .toList();
    }

    /** Types the command on that machine, and returns what it prints. On the laptop, DNS leads to node3. */
    public String type(String machine, String command) {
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
                    "root@" + ManualHost.address(other.node()) + ":" + ETC,
                    other.etc().toString());
        }
        String printed = Commands.on(
                        fleet,
                        machine.equals("laptop") ? Fleet.CLIENTS : host.node().name(),
                        List.of("bash", "-c", host.script(typed)))
                .text();
        return printed.replace("\r", "");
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
