package org.bolabaden.outrider.core.config;

import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;

/** Lists this node's peers: those that the settings name, or else the other nodes of the registry. */
public final class PeerList {
    /** The API port of a peer that {@code peers.list} does not name. */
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

    // If this node's API uses TLS, the API of every node in the fleet is assumed to use it.
    private static String scheme(NodeSettings settings) {
        return settings.api().tls().isPresent() ? "https" : "http";
    }

    private static String bracketed(String host) {
        return host.indexOf(':') >= 0 ? "[" + host + "]" : host;
    }
}
