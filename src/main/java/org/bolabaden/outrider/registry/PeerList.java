package org.bolabaden.outrider.registry;

import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;

/** Who the peers are: those that the settings name, or the other nodes of the registry. Pure. */
public final class PeerList {
    /** Where a node is asked that {@code peers.list} does not name. */
    public static final int PORT = 9180;

    private PeerList() {}

    /** Each peer and the URL of its HTTP interface, in order; never this node itself. */
    public static Map<NodeName, URI> of(NodeSettings settings, Registry registry) {
        Map<NodeName, URI> all = new LinkedHashMap<>();
        if (settings.peers().list().isEmpty()) {
            registry.nodes().values().forEach(node -> {
                String host = node.address().orElse(node.name().value());
                all.put(node.name(), URI.create(scheme(settings) + "://" + bracketed(host) + ":" + PORT));
            });
        } else {
            settings.peers().list().forEach(peer -> all.put(peer.node(), peer.url()));
        }
        all.keySet().removeIf(node -> registry.isSelf(node, settings.node()));
        return all;
    }

    // A fleet whose own interface speaks TLS does so on every node.
    private static String scheme(NodeSettings settings) {
        return settings.api().tls().isPresent() ? "https" : "http";
    }

    private static String bracketed(String host) {
        return host.indexOf(':') >= 0 ? "[" + host + "]" : host;
    }
}
