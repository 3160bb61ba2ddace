package org.bolabaden.outrider.core.config.load.warnings;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.NodeLookup;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Warns of likely errors about which node a backend runs on: a registry with no local backend, and hosts that are
 * nearly a node's name.
 */
public final class NodeNameWarnings {
    // Shorter names are not checked for typing errors, because they often differ on purpose: web and webs, db and dbs.
    private static final int MIN_MISSPELT = 5;

    private final NodeSettings settings;
    private final Registry registry;
    private final NodeName self;

    private NodeNameWarnings(NodeSettings settings, Registry registry) {
        this.settings = settings;
        this.registry = registry;
        this.self = registry.nameOf(settings.node());
    }

    /** Returns one line for each warning. Each line begins with the key that it concerns. */
    public static List<String> of(NodeSettings settings, Registry registry) {
        NodeNameWarnings warnings = new NodeNameWarnings(settings, registry);
        return Stream.of(
                        warnings.nothingLocal(),
                        warnings.otherNameInStore(),
                        warnings.nearNames(),
                        warnings.sharedAddresses())
                .flatMap(List::stream)
                .toList();
    }

    private List<String> nothingLocal() {
        List<Backend> backends = registry.backends();
        boolean expected = settings.nodeIsWritten() || registry.nodes().containsKey(self);
        if (expected || backends.isEmpty() || backends.stream().anyMatch(Backend::local)) {
            return List.of();
        }
        return List.of("node: no backend is local, because this machine is called '" + self
                + "' and the backends are on " + some(nodes())
                + "; set 'node:' in watcher.yaml to one of these, or to '"
                + self + "' if this node really runs no backend");
    }

    /** Warns if this node's name differs from the registry's name for it, under which peers look it up in the store. */
    private List<String> otherNameInStore() {
        boolean found = settings.peers().store().isEmpty()
                || self.value().equalsIgnoreCase(settings.node().value());
        return found
                ? List.of()
                : List.of("node: is '" + settings.node() + "', and the peers look for '" + self
                        + "' in the shared Redis or etcd; expected 'node: " + self + "' in watcher.yaml");
    }

    private List<String> nearNames() {
        Map<String, Long> uses = registry.backends().stream()
                .filter(backend -> backend.url().isEmpty())
                .map(backend -> NodeLookup.lower(backend.node().value()))
                .filter(host -> !HostName.isAddress(host))
                .collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()));
        TreeSet<String> known = new TreeSet<>(List.of(NodeLookup.lower(self.value())));
        registry.nodes().keySet().forEach(node -> known.add(NodeLookup.lower(node.value())));
        List<String> lines = new ArrayList<>();
        uses.forEach((host, times) -> {
            if (!known.contains(host)) {
                Stream<String> often = uses.entrySet().stream()
                        .filter(other -> other.getValue() > times)
                        .map(Map.Entry::getKey);
                Stream.concat(known.stream(), often)
                        .filter(node -> isNearly(host, node))
                        .findFirst()
                        .ifPresent(node ->
                                lines.add("backends: the host '" + host + "' is treated as a different node from '"
                                        + node + "'; write '" + node + "' if they are the same"));
            }
        });
        return lines;
    }

    /**
     * Warns of two nodes with the same address, as when an entry of {@code nodes:} was copied and its address not
     * changed.
     */
    private List<String> sharedAddresses() {
        List<String> lines = new ArrayList<>();
        registry.services().values().forEach(service -> {
            Map<Endpoint, Backend> places = new HashMap<>();
            service.backends().stream()
                    .filter(backend -> backend.url().isEmpty())
                    .forEach(backend -> {
                        Backend first = places.putIfAbsent(backend.address(), backend);
                        if (first != null && !first.node().equals(backend.node())) {
                            lines.add("nodes: '" + first.node() + "' and '" + backend.node()
                                    + "' have the same address, so "
                                    + first.id().endpoint() + " and "
                                    + backend.id().endpoint() + " of " + service.name()
                                    + " are one server; expected a different address for each node");
                        }
                    });
        });
        return lines;
    }

    private static boolean isNearly(String host, String node) {
        if (HostName.isAddress(node) || host.equals(node)) {
            return false;
        }
        String label = host.replaceFirst("\\..*", "");
        return label.equals(node.replaceFirst("\\..*", "")) || isMisspelt(host, node) || isMisspelt(node, host);
    }

    /**
     * Returns whether {@code written} is {@code meant} with one letter left out or two neighbours swapped. A replaced
     * letter or digit does not count, because node names usually differ that way: node-a and node-b.
     */
    private static boolean isMisspelt(String written, String meant) {
        if (Math.min(written.length(), meant.length()) < MIN_MISSPELT) {
            return false;
        }
        int at = 0;
        while (at < written.length() && at < meant.length() && written.charAt(at) == meant.charAt(at)) {
            at++;
        }
        if (at == meant.length() || !Character.isLetter(meant.charAt(at))) {
            return false;
        }
        boolean leftOut = written.substring(at).equals(meant.substring(at + 1));
        boolean swapped = written.length() == meant.length()
                && at + 1 < meant.length()
                && (written.substring(0, at)
                                + written.substring(at + 1, at + 2)
                                + written.charAt(at)
                                + written.substring(at + 2))
                        .equals(meant);
        return leftOut || swapped;
    }

    private List<String> nodes() {
        Stream<String> entries = registry.nodes().keySet().stream().map(NodeName::value);
        Stream<String> hosts = registry.backends().stream()
                .filter(backend -> backend.url().isEmpty())
                .map(backend -> backend.node().value());
        return Optional.of(entries.toList())
                .filter(listed -> !listed.isEmpty())
                .orElseGet(() -> hosts.distinct().toList());
    }

    private static String some(List<String> names) {
        return names.size() <= 5 ? String.join(", ", names) : String.join(", ", names.subList(0, 5)) + " …";
    }
}
