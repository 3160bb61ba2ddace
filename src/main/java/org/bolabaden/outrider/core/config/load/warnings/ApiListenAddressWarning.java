package org.bolabaden.outrider.core.config.load.warnings;

import java.net.InetAddress;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Node;
import org.bolabaden.outrider.core.config.PeerList;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.LoopbackHostMatcher;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;

/** Warns if the other nodes poll this one at an address where its API does not listen. */
public final class ApiListenAddressWarning {
    private ApiListenAddressWarning() {}

    /**
     * Returns the warning and its remedy. The result is empty if peers can reach this node, or if the files cannot
     * tell: with {@code peers.list} a proxy or a tunnel may lead to any address, and with a store no peer polls.
     */
    public static Optional<String> of(NodeSettings settings, Registry registry) {
        Node self = registry.nodes().get(registry.nameOf(settings.node()));
        if (self == null
                || settings.peers().store().isPresent()
                || !settings.peers().list().isEmpty()
                || PeerList.of(settings, registry).isEmpty()) {
            return Optional.empty();
        }
        String address = self.address().orElse(self.name().value());
        Endpoint listen = settings.api().listen();
        if (!isLoopback(listen.host()) || isLoopback(address)) {
            return Optional.empty();
        }
        Endpoint polled = new Endpoint(address, PeerList.PORT);
        return Optional.of("api.listen: is " + listen + ", but the other nodes connect to this node at " + polled
                + ", so they cannot see its " + (settings.discovery().isPresent() ? "containers and " : "")
                + "drains; expected api: {listen: \""
                + (self.address().isPresent() ? polled : "ADDRESS:" + PeerList.PORT)
                + "\"} with this node's private address");
    }

    static boolean isLoopback(String host) {
        return HostName.isAddress(host)
                ? InetAddress.ofLiteral(host).isLoopbackAddress()
                : LoopbackHostMatcher.has(host);
    }
}
