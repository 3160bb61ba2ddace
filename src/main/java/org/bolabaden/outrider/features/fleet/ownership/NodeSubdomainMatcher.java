package org.bolabaden.outrider.features.fleet.ownership;

import java.util.List;
import java.util.Locale;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.HostName;

/** Finds a node's name in a host name: {@code dozzle.node1.example.org} and {@code node1.example.org} are node1's. */
public final class NodeSubdomainMatcher {
    private static final int LABELS_OF_A_DOMAIN = 2;

    private NodeSubdomainMatcher() {}

    /**
     * Returns true if the host name contains the node's name in front of its domain. A node that is named like the
     * domain itself does not match.
     */
    public static boolean names(String host, NodeName node) {
        return names(labels(host), node);
    }

    /**
     * Returns true if the host has the node's name in front of its domain, so that a node called {@code example} does
     * not own all of example.org.
     */
    static boolean namesBelowDomain(String host, NodeName node) {
        List<String> labels = labels(host);
        return names(labels.subList(0, Math.max(0, labels.size() - LABELS_OF_A_DOMAIN)), node);
    }

    private static boolean names(List<String> host, NodeName node) {
        List<String> name = labels(node.value());
        return host.contains(name.getFirst()) && name.size() != LABELS_OF_A_DOMAIN && !HostName.isAddress(node.value());
    }

    private static List<String> labels(String name) {
        return List.of(name.toLowerCase(Locale.ROOT).split("\\.", -1));
    }
}
