package org.bolabaden.outrider.core.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;

/**
 * Everything that services.yaml and its includes say: immutable, consistent, all defaults filled in.
 *
 * @param version a short hash of the files' content, equal on every node that has the same files
 * @param nodes by name, in the file's order
 * @param services by name, in the file's order, {@code http} before {@code tcp}
 * @param allowShrink whether the file itself says that losing most of what it listed is meant
 * @param discovery the rules for services that are discovered in container labels
 * @param hopConfig what this node's proxies need for discovered routes; it does not come from the files
 * @param entries what the files add to the backends of a followed HAProxy, by the service's name in lower case
 * @param defaultActions what {@code defaults.actions} says
 */
public record Registry(
        String version,
        Map<NodeName, Node> nodes,
        Map<ServiceName, Service> services,
        boolean allowShrink,
        DiscoveryRules discovery,
        HopConfig hopConfig,
        Map<String, HaproxyBackendOverride> entries,
        ActionChoices defaultActions) {
    /** The registry before the first file has been read. */
    public static final Registry EMPTY = new Registry("none", Map.of(), Map.of(), false);

    // With this many backends, a plan or an overview takes about as long as the start of a command.
    private static final int MAX_SMALL = 1_000;

    public Registry {
        nodes = Collections.unmodifiableMap(new LinkedHashMap<>(nodes));
        services = Collections.unmodifiableMap(new LinkedHashMap<>(services));
    }

    /** Creates a registry that adds nothing to a followed HAProxy. */
    public Registry(
            String version,
            Map<NodeName, Node> nodes,
            Map<ServiceName, Service> services,
            boolean allowShrink,
            DiscoveryRules discovery,
            HopConfig hopConfig) {
        this(version, nodes, services, allowShrink, discovery, hopConfig, Map.of(), ActionChoices.NONE);
    }

    /** Creates a registry with the default rules for discovery. */
    public Registry(
            String version, Map<NodeName, Node> nodes, Map<ServiceName, Service> services, boolean allowShrink) {
        this(version, nodes, services, allowShrink, DiscoveryRules.ALL, HopConfig.NONE);
    }

    /**
     * Returns this registry with services added that its files do not name.
     *
     * @param mark identifies the added services, and becomes part of the version
     */
    public Registry with(Map<ServiceName, Service> all, String mark) {
        return new Registry(
                version + "+" + mark, nodes, all, allowShrink, discovery, hopConfig, entries, defaultActions);
    }

    /** Returns this registry with the hop settings that this node's proxies need for discovered routes. */
    public Registry with(HopConfig other) {
        return new Registry(version, nodes, services, allowShrink, discovery, other, entries, defaultActions);
    }

    /** Returns this registry with other rules for discovery. */
    public Registry with(DiscoveryRules other) {
        return new Registry(version, nodes, services, allowShrink, other, hopConfig, entries, defaultActions);
    }

    /** Returns whether the registry has discovered services, which its files do not name. */
    public boolean isDiscovered() {
        return version.indexOf('+') >= 0;
    }

    /** Returns the version of the files, without the mark for discovered services. */
    public String files() {
        int mark = version.indexOf('+');
        return mark < 0 ? version : version.substring(0, mark);
    }

    public Optional<Service> service(ServiceName name) {
        return Optional.ofNullable(services.get(name));
    }

    /** Returns true if a plan or an overview of all backends takes too long for a command about one service. */
    public boolean isLarge() {
        return services.values().stream()
                        .mapToInt(service -> service.backends().size())
                        .sum()
                > MAX_SMALL;
    }

    /** All backends of all services, in order. */
    public List<Backend> backends() {
        List<Backend> all = new ArrayList<>();
        services.values().forEach(service -> all.addAll(service.backends()));
        return Collections.unmodifiableList(all);
    }

    /**
     * Returns whether {@code node} is the node whose configured name is {@code self}.
     *
     * @param self the name or address of a {@code nodes:} entry, a short form of either, or a name without an entry
     */
    public boolean isSelf(NodeName node, NodeName self) {
        if (nodes.containsKey(node) && nodes.containsKey(self)) {
            return NodeLookup.lower(node.value()).equals(NodeLookup.lower(self.value()));
        }
        NodeLookup lookup = lookup(self, node);
        return lookup.isSelf(lookup.nodeOf(node.value()));
    }

    /** Returns the registry's name for the node whose configured name is {@code self}. */
    public NodeName nameOf(NodeName self) {
        // Most nodes have an entry of their exact name, which saves the walk through all backends.
        return nodes.containsKey(self) ? self : lookup(self, self).self();
    }

    /** Returns a lookup for these two names. Of the backends' hosts, only those with their first labels can matter. */
    private NodeLookup lookup(NodeName self, NodeName other) {
        String own = NodeLookup.label(self.value());
        String asked = NodeLookup.label(other.value());
        List<String> hosts = new ArrayList<>();
        for (Service service : services.values()) {
            for (Backend backend : service.backends()) {
                String host = backend.node().value();
                if (backend.url().isEmpty()
                        && (host.regionMatches(true, 0, own, 0, own.length())
                                || host.regionMatches(true, 0, asked, 0, asked.length()))) {
                    hosts.add(host);
                }
            }
        }
        return new NodeLookup(nodes.values(), hosts, self, address -> false);
    }

    @Override
    public String toString() {
        return "services.yaml " + version + " (" + services.size() + " services)";
    }
}
