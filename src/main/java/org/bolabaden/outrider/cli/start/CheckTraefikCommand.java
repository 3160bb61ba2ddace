package org.bolabaden.outrider.cli.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.cli.checktraefik.TraefikInspector;
import org.bolabaden.outrider.cli.checktraefik.TraefikRequirements;
import org.bolabaden.outrider.cli.checktraefik.TrustedProxyAddresses;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.command.VulnerableProxyVersions;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.config.Node;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.features.fleet.docker.DockerApi;
import org.bolabaden.outrider.features.fleet.docker.DockerInspection;
import org.bolabaden.outrider.support.names.HostName;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code outrider check-traefik}: what a user's own Traefik lacks to be a node's. */
@Command(
        name = "check-traefik",
        description = {
            "Prints the settings and mounts that this host's Traefik container lacks for the fleet.",
            "Changes nothing."
        })
public final class CheckTraefikCommand extends BaseCommand {
    @Option(
            names = "--container",
            paramLabel = "NAME",
            description = "Traefik's container (default: the only one, or the one with port 443)")
    private @Nullable String container;

    @Option(
            names = "--nodes",
            split = ",",
            paramLabel = "ADDRESS",
            description = "The addresses of all nodes, this node's first (default: those in services.yaml)")
    private List<String> nodes = List.of();

    @Option(
            names = "--subnet",
            paramLabel = "CIDR",
            description = "A private subnet of nodes only, which Traefik should trust instead of each node's address")
    private @Nullable String subnet;

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            defaultValue = "/etc/bolabaden/beside/routes",
            description = "The host directory to mount if Traefik's file provider has none mounted (default:"
                    + " ${DEFAULT-VALUE})")
    private Path spare = Path.of("/etc/bolabaden/beside/routes");

    @Option(
            names = "--docker",
            paramLabel = "SOCKET",
            defaultValue = "/var/run/docker.sock",
            description = "Docker's socket (default: ${DEFAULT-VALUE})")
    private Path docker = Path.of("/var/run/docker.sock");

    @Option(names = "--facts", description = "Print KEY=VALUE lines for bootstrap.sh")
    private boolean facts;

    @Override
    public Integer call() throws Exception {
        // Without this property, a JVM prints a warning when Netty uses sun.misc.Unsafe. SidecarClient sets it too.
        System.setProperty("io.netty.noUnsafe", "true");
        TraefikRequirements requirements = new TraefikInspector(new DockerInspection(new DockerApi(docker)))
                .requirements(Optional.ofNullable(container), trustedAddresses(), spare);
        List<String> warnings = new ArrayList<>(requirements.warnings());
        requirements
                .version()
                .flatMap(version -> VulnerableProxyVersions.read().warning("Traefik", version.toString()))
                .ifPresent(warnings::add);
        Terminal terminal = terminal();
        if (facts) {
            requirements.variables().forEach(terminal::say);
            requirements.text().forEach(line -> terminal.say("SAY=" + line));
            warnings.forEach(line -> terminal.say("WARN=" + line));
        } else {
            requirements.text().forEach(terminal::say);
            warnings.forEach(line -> terminal.remark("warning: " + line));
        }
        terminal.out().flush();
        return requirements.areMet() ? FINE : UNHEALTHY;
    }

    /**
     * Returns the nodes' addresses that Traefik must trust. They are sorted, so that every node prints the same
     * setting.
     */
    private TrustedProxyAddresses trustedAddresses() throws ConfigurationException, IOException {
        List<String> all = nodes.isEmpty() ? registered() : nodes;
        for (String address : all) {
            if (!HostName.isAddress(address)) {
                throw new IOException("Traefik trusts only IP addresses, and a node is known as '" + address
                        + "': give the addresses of all nodes with --nodes, this node's first");
            }
        }
        return new TrustedProxyAddresses(
                all.getFirst(), all.stream().distinct().sorted().toList(), Optional.ofNullable(subnet));
    }

    private List<String> registered() throws ConfigurationException, IOException {
        NodeSettings settings = files().settings();
        Registry registry = files().registry(settings);
        List<String> all = new ArrayList<>();
        all.add(Optional.ofNullable(registry.nodes().get(registry.nameOf(settings.node())))
                .flatMap(Node::address)
                .orElse(settings.node().value()));
        registry.nodes()
                .values()
                .forEach(node -> all.add(node.address().orElse(node.name().value())));
        return all;
    }
}
