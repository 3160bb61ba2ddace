package org.bolabaden.outrider.endtoend.rig;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bolabaden.outrider.deployment.Bootstrapped;

/**
 * The responses that a fleet's owner gives to {@code bootstrap.sh}. The internet reaches each host. Whatever is not
 * set here is the installer's default.
 */
public final class Installer {
    /** An address in the fleet's own network, so that no test can ask a public CA. */
    private static final String CA = "https://10.99.0.53:14000/dir";

    private final Map<String, String> secrets = Map.of(
            "PEERS_TOKEN", "7c0f6b1e-52d4-4a39-9e86-b3d1f04a27c5",
            "REDIS_PASSWORD", "e41a9d73-08bc-4f65-a2d7-6c95e8b130fa");
    private final List<String> options = new ArrayList<>();
    private Function<FleetNode, String> names = FleetNode::name;
    private Function<FleetNode, String> addresses = FleetNode::privateAddress;
    private Optional<Path> roots = Optional.empty();

    /** More options, such as {@code --profiles=edge redis} or {@code --domain=example.net}. */
    public Installer with(String... more) {
        options.addAll(List.of(more));
        return this;
    }

    /** Other names and addresses than the fleet's. The test gives those addresses to the hosts. */
    Installer naming(Function<FleetNode, String> otherNames, Function<FleetNode, String> otherAddresses) {
        names = otherNames;
        addresses = otherAddresses;
        return this;
    }

    /** The fleet orders its certificates from the test's Pebble at 10.99.0.53, whose roots are in that file. */
    public Installer ordering(Path caRoots) {
        roots = Optional.of(caRoots);
        return this;
    }

    public String redisPassword() {
        return secrets.get("REDIS_PASSWORD");
    }

    boolean orders() {
        return roots.isPresent();
    }

    /** Runs the script for one of those hosts, with the host's directory as its root. */
    public InstalledNode install(FleetNode host, List<FleetNode> all, Path fleetsCa) {
        Path trusted = roots.orElse(fleetsCa);
        String nodes = all.stream()
                .map(node -> names.apply(node) + "=" + addresses.apply(node))
                .collect(Collectors.joining(" "));
        List<String> words = new ArrayList<>(List.of(
                "--domain=example.org",
                "--email=admin@example.org",
                "--name=" + names.apply(host),
                "--address=" + addresses.apply(host),
                "--nodes=" + nodes,
                "--authority=" + CA,
                "--public"));
        words.addAll(options);
        Bootstrapped.trusting(trusted, host.directory(), secrets, words);
        return new InstalledNode(host, ComposeServices.of(names.apply(host), addresses.apply(host)), trusted);
    }
}
