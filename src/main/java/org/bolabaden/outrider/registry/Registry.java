package org.bolabaden.outrider.registry;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Everything that services.yaml and its includes say: immutable, consistent, all defaults filled in.
 *
 * @param version a short hash of the files' content, equal on every node that has the same files
 * @param nodes by name, in the file's order
 * @param services by name, in the file's order, {@code http} before {@code tcp}
 * @param allowShrink whether the file itself says that losing most of what it listed is meant
 * @param discovery what the files say of services that containers' labels bring
 * @param forwarding what this node's proxies need for discovered routes; no part of the files
 */
public record Registry(
        String version,
        Map<NodeName, Node> nodes,
        Map<ServiceName, Service> services,
        boolean allowShrink,
        DiscoveryRules discovery,
        Forwarding forwarding) {
    /** What is known before the first file was read. */
    public static final Registry EMPTY = new Registry("none", Map.of(), Map.of(), false);

    public Registry {
        nodes = Collections.unmodifiableMap(new LinkedHashMap<>(nodes));
        services = Collections.unmodifiableMap(new LinkedHashMap<>(services));
    }

    /** One whose files say nothing of services that labels bring. */
    public Registry(
            String version, Map<NodeName, Node> nodes, Map<ServiceName, Service> services, boolean allowShrink) {
        this(version, nodes, services, allowShrink, DiscoveryRules.ALL, Forwarding.NONE);
    }

    /**
     * The same files, with more services than they name.
     *
     * @param mark tells what came from elsewhere, and is part of the version
     */
    public Registry with(Map<ServiceName, Service> all, String mark) {
        return new Registry(version + "+" + mark, nodes, all, allowShrink, discovery, forwarding);
    }

    /** The same with what this node's proxies need for discovered routes. */
    public Registry with(Forwarding other) {
        return new Registry(version, nodes, services, allowShrink, discovery, other);
    }

    /** Whether it has services that the files do not name. */
    public boolean isDiscovered() {
        return version.indexOf('+') >= 0;
    }

    /** The version of the files alone. */
    public String files() {
        int mark = version.indexOf('+');
        return mark < 0 ? version : version.substring(0, mark);
    }

    /** The service of that name. */
    public Optional<Service> service(ServiceName name) {
        return Optional.ofNullable(services.get(name));
    }

    /** All backends of all services, in order. */
    public List<Backend> backends() {
        List<Backend> all = new ArrayList<>();
        services.values().forEach(service -> all.addAll(service.backends()));
        return Collections.unmodifiableList(all);
    }

    /**
     * Whether a node is the one that calls itself so.
     *
     * @param self by the name or the address of its entry, by either in short, or by a name that has no entry
     */
    public boolean isSelf(NodeName node, NodeName self) {
        NodeLookup directory = directory(self);
        return directory.isSelf(directory.nodeOf(node.value()));
    }

    /** What the node that calls itself so is called here. */
    public NodeName nameOf(NodeName self) {
        return directory(self).self();
    }

    private NodeLookup directory(NodeName self) {
        List<String> hosts = backends().stream()
                .filter(backend -> backend.url().isEmpty())
                .map(backend -> backend.node().value())
                .toList();
        return new NodeLookup(nodes.values(), hosts, self, address -> false);
    }

    @Override
    public String toString() {
        return "registry " + version + " (" + services.size() + " services)";
    }
}
