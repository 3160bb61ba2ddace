package org.bolabaden.outrider.core.config.running;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.KnownNodes;
import org.bolabaden.outrider.core.config.Node;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Tells an accident in {@code nodes:} from an edit. Pure.
 *
 * <p>Only machines count: this node, and the peers that have ever answered it. An entry for a host without Outrider, or
 * one that was mistyped, may go at any time. An entry whose address stays under another name is renamed, and not
 * dropped.
 */
public record NodeListChangeGuard(KnownNodes known, Registry before, Registry after) {
    private static final int MAX_NAMED = 5;

    /**
     * Returns why the change is held: it drops half of the nodes or more, or gives a node an address that it does not
     * have.
     */
    public Optional<SuspiciousRegistryChange> suspect() {
        List<NodeName> dropped = dropped();
        long nodes = machines().count();
        if (known.isFleet()
                && !dropped.isEmpty()
                && dropped.size() * 2L >= nodes
                && after.nodes().size() < before.nodes().size()) {
            return Optional.of(new SuspiciousRegistryChange(
                    "removes most nodes",
                    "it lacks " + dropped.size() + " of " + nodes + " nodes (" + named(dropped) + ")"));
        }
        return falseAddress().map(why -> new SuspiciousRegistryChange("gives a node a wrong address", why));
    }

    /** Returns the machines that the change takes out of the list. */
    public List<NodeName> dropped() {
        return machines().filter(node -> !stays(node)).map(Node::name).toList();
    }

    /** Returns the words for a node that loses an address which it has, and gets none or one which it does not have. */
    public Optional<String> falseAddress() {
        return known.isFleet()
                ? machines().flatMap(node -> falseAddress(node).stream()).findFirst()
                : Optional.empty();
    }

    // A node that did not have its former address either is reached through NAT, so its interfaces say nothing of the
    // new one.
    private Optional<String> falseAddress(Node was) {
        Node now = after.nodes().get(was.name());
        Optional<String> had = was.address().filter(address -> known.has(was.name(), address));
        if (now == null || had.isEmpty()) {
            return Optional.empty();
        }
        if (now.address().isEmpty()) {
            return Optional.of("it removes the address " + had.get() + " from " + was.name());
        }
        return now.address()
                .filter(address -> HostName.isAddress(address) && !known.isAt(was.name(), address))
                .map(address -> "it gives " + was.name() + " the address " + address + ", but that node has "
                        + had.get() + " instead");
    }

    private Stream<Node> machines() {
        return before.nodes().values().stream().filter(node -> known.addresses().containsKey(node.name()));
    }

    private boolean stays(Node was) {
        return after.nodes().values().stream()
                .anyMatch(now -> now.name().couldBe(was.name())
                        || (was.address().isPresent()
                                && was.address().equals(now.address())
                                && !before.nodes().containsKey(now.name())));
    }

    /** Returns the first names of the list, for a message. */
    public static String named(List<NodeName> nodes) {
        return nodes.stream().limit(MAX_NAMED).map(NodeName::value).collect(Collectors.joining(", "))
                + (nodes.size() > MAX_NAMED ? ", …" : "");
    }
}
