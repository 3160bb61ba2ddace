package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.LocalInterfaceAddresses;
import org.bolabaden.outrider.features.fleet.traefik.HopProbeRouters;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Tests whether this node's Traefik hands a connection to HAProxy. Only the entry points for clients have the router
 * for that. If the node's private address leads to an internal entry point, they are at another address of this
 * machine.
 */
final class TraefikToHaproxyProbe {
    private TraefikToHaproxyProbe() {}

    /**
     * Sends a test connection through Traefik to HAProxy. Returns HTTP if HAProxy answered, NONE if Traefik answered at
     * no address, and else CLOSED. Blocks.
     */
    static ProxyResponseProbe.Reply probeListener(List<Endpoint> edges) {
        ProxyResponseProbe.Reply found = ProxyResponseProbe.Reply.NONE;
        Iterator<Endpoint> addresses = Stream.concat(
                        edges.stream(), edges.stream().limit(1).flatMap(TraefikToHaproxyProbe::atEveryAddress))
                .distinct()
                .iterator();
        while (addresses.hasNext()) {
            Endpoint address = addresses.next();
            if (ProxyResponseProbe.sendHello(address, HopProbeRouters.SOURCE) == ProxyResponseProbe.Reply.TLS) {
                ProxyResponseProbe.Reply reply = ProxyResponseProbe.sendHello(address, HopProbeRouters.LISTENER);
                if (reply != ProxyResponseProbe.Reply.TLS) {
                    return reply == ProxyResponseProbe.Reply.HTTP ? reply : ProxyResponseProbe.Reply.CLOSED;
                }
                found = ProxyResponseProbe.Reply.CLOSED;
            }
        }
        return found;
    }

    private static Stream<Endpoint> atEveryAddress(Endpoint edge) {
        return LocalInterfaceAddresses.read().all().stream()
                .filter(address -> !address.isLinkLocalAddress() && !address.isLoopbackAddress())
                .map(address -> address.getHostAddress().replaceFirst("%.*", ""))
                .sorted()
                .map(host -> new Endpoint(host, edge.port()));
    }
}
