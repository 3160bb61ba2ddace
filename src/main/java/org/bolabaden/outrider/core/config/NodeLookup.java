package org.bolabaden.outrider.core.config;

import java.net.InetAddress;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Answers which node a backend runs on, where that node is reached, and whether it is this one.
 *
 * <p>A host names a node when it equals the name or the address of an entry of {@code nodes:}. The host of a URL also
 * names the node that it is a subdomain of, since a node's edge answers for its own subdomains; the longest name wins.
 *
 * <p>A short name and a full one are the same node where only one can be meant: {@code node1} is
 * {@code node1.bolabaden.org} unless there is a {@code node1.example.org} too. So a machine whose host name is short
 * finds itself in a registry of full names.
 *
 * <p>{@code localhost}, {@code 0.0.0.0} and the addresses of this machine are this node, unless an entry of
 * {@code nodes:} has them: test fleets give each node a loopback address of its own. Any other host is a node of its
 * own. Case does not count.
 */
public final class NodeLookup {
    // The names that always mean this machine. The last two are its names inside Docker and Podman containers.
    private static final Set<String> THIS_MACHINE =
            Set.of("localhost", "localhost.localdomain", "host.docker.internal", "host.containers.internal");

    private final List<Node> nodes;
    private final Set<String> hosts;
    private final Predicate<String> ownAddress;
    private final NodeName self;
    // Thousands of backends name the same few hosts.
    private final Map<String, NodeName> nodesByHost = new ConcurrentHashMap<>();
    private final Map<String, String> addressesByHost = new ConcurrentHashMap<>();

    /**
     * Creates a lookup for the registry's nodes.
     *
     * @param nodes the registry's entries
     * @param hosts the hosts of all backends; a short name may stand for one of the full names among them
     * @param self this node, by the name or the address of its entry, or by a name that has no entry
     * @param ownAddress whether an address is one of this machine's
     */
    public NodeLookup(Collection<Node> nodes, Collection<String> hosts, NodeName self, Predicate<String> ownAddress) {
        this.nodes = List.copyOf(nodes);
        this.hosts = Stream.concat(hosts.stream(), Stream.of(self.value()))
                .map(NodeLookup::lower)
                .collect(Collectors.toUnmodifiableSet());
        this.ownAddress = ownAddress;
        this.self = named(self.value()).map(Node::name).orElseGet(() -> inFull(self));
    }

    /** Returns the name that the registry uses for this node. */
    NodeName self() {
        return self;
    }

    /** The node that a host names. */
    public NodeName nodeOf(String host) {
        return nodesByHost.computeIfAbsent(
                host,
                _ -> named(host)
                        .map(Node::name)
                        .orElseGet(
                                () -> isThisMachine(host) || isSame(host, self.value()) ? self : new NodeName(host)));
    }

    /** Returns the node whose proxy a URL's host leads to. */
    public NodeName nodeOfUrl(String host) {
        return isThisMachine(host) || named(host).isPresent()
                ? nodeOf(host)
                : nodes.stream()
                        .filter(node ->
                                lower(host).endsWith("." + lower(node.name().value())))
                        .max(Comparator.comparingInt(node -> node.name().value().length()))
                        .map(Node::name)
                        .orElseGet(() -> new NodeName(host));
    }

    public boolean isSelf(NodeName node) {
        return lower(node.value()).equals(lower(self.value()));
    }

    /** Where a connection to the host really goes: the address of the node that it names, else the host itself. */
    public String addressOf(String host) {
        return addressesByHost.computeIfAbsent(
                host,
                _ -> named(host).flatMap(Node::address).orElseGet(() -> isEverywhere(host) ? loopback(host) : host));
    }

    /**
     * Returns whether the host is a wildcard address such as 0.0.0.0. Users copy it from a server's listen address, but
     * HAProxy would connect to the client's original destination.
     */
    private static boolean isEverywhere(String host) {
        return HostName.isAddress(host) && InetAddress.ofLiteral(host).isAnyLocalAddress();
    }

    private static String loopback(String everywhere) {
        return HostName.isIpv6(everywhere) ? "::1" : "127.0.0.1";
    }

    /**
     * Returns the node with this name or address, or else the only node that a short or full form of the name can mean.
     */
    Optional<Node> named(String host) {
        return nodes.stream()
                .filter(node -> lower(node.name().value()).equals(lower(host)))
                .findFirst()
                .or(() -> nodes.stream()
                        .filter(node -> node.address()
                                .filter(a -> lower(a).equals(lower(host)))
                                .isPresent())
                        .findFirst())
                .or(() -> nodes.stream()
                        .filter(node -> isSame(host, node.name().value()))
                        .findFirst());
    }

    /** Returns the full name that this machine's short name stands for, if the registry has one. */
    private NodeName inFull(NodeName written) {
        return hosts.stream()
                .filter(host -> isFull(host) && isSame(host, written.value()))
                .findFirst()
                .map(NodeName::new)
                .orElse(written);
    }

    /** Returns whether the names are equal, or one is the first label of the other and of no further name. */
    private boolean isSame(String one, String other) {
        String a = lower(one);
        String b = lower(other);
        if (a.equals(b)) {
            return true;
        }
        boolean shortAndFull = isFull(a) != isFull(b) && label(a).equals(label(b));
        return shortAndFull && !HostName.isAddress(a) && !HostName.isAddress(b) && fullNames(label(a)) == 1;
    }

    private long fullNames(String label) {
        return Stream.concat(
                        hosts.stream(),
                        nodes.stream().map(node -> lower(node.name().value())))
                .filter(name ->
                        isFull(name) && !HostName.isAddress(name) && label(name).equals(label))
                .distinct()
                .count();
    }

    private boolean isThisMachine(String host) {
        return THIS_MACHINE.contains(lower(host))
                || isEverywhere(host)
                || (HostName.isAddress(host) && ownAddress.test(host));
    }

    private static boolean isFull(String name) {
        return name.indexOf('.') >= 0;
    }

    static String label(String name) {
        return isFull(name) ? name.substring(0, name.indexOf('.')) : name;
    }

    public static String lower(String host) {
        return host.toLowerCase(Locale.ROOT);
    }
}
