package org.bolabaden.outrider.features.fleet.traefik;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.LocalInterfaceAddresses;
import org.bolabaden.outrider.features.fleet.traefik.ApiConnection.Address;
import org.bolabaden.outrider.support.names.HostName;

/**
 * The source and destination addresses to try when connecting to the entry points of this machine's Traefik. None leads
 * to another machine.
 *
 * @param addresses this machine's, without link-local ones, which come and go with each container
 * @param direct one address for each entry point; the first leads to the one for clients
 */
record ApiAddresses(List<InetAddress> addresses, List<Address> direct) {
    private static final int HTTPS = 443;
    private static final int HTTP = 80;
    // Only a few source addresses are tried, since each may cause a refused request, which a ban list may count.
    private static final int MAX_SOURCES = 6;

    /**
     * Lists the local addresses at which to try Traefik's entry points: the port of {@code edge}, and also port 80 if
     * that is 443.
     *
     * @param edge where clients reach Traefik
     */
    static ApiAddresses of(URI edge, LocalInterfaceAddresses machine) {
        String host = String.valueOf(edge.getHost()).replaceAll("[\\[\\]]", "");
        InetAddress target = InetAddress.ofLiteral(HostName.isAddress(host) && machine.has(host) ? host : "127.0.0.1");
        int port = edge.getPort() >= 0 ? edge.getPort() : "https".equals(edge.getScheme()) ? HTTPS : HTTP;
        return new ApiAddresses(
                machine.all().stream()
                        .filter(address -> !address.isLinkLocalAddress())
                        .sorted(Comparator.comparing((InetAddress address) -> !address.isLoopbackAddress())
                                .thenComparing(InetAddress::getHostAddress))
                        .toList(),
                (port == HTTPS ? Stream.of(HTTPS, HTTP) : Stream.of(port))
                        .map(one -> new Address(new InetSocketAddress(target, one), Optional.empty()))
                        .toList());
    }

    /**
     * Returns connections to try to the same entry point from this machine's other source addresses, since an IP allow
     * list may admit one of them.
     */
    List<Address> fromOtherSources(Address address) {
        InetAddress target = address.entryPoint().getAddress();
        return addresses.stream()
                .filter(source -> !source.equals(target) && source.getAddress().length == target.getAddress().length)
                .limit(MAX_SOURCES)
                .map(source -> new Address(address.entryPoint(), Optional.of(source)))
                .toList();
    }
}
