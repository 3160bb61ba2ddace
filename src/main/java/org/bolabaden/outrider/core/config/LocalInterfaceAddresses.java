package org.bolabaden.outrider.core.config;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A snapshot of the addresses of this machine's interfaces, including the loopback interface's own. Other addresses of
 * the loopback network are not included, because test fleets give one of them to each node.
 */
public final class LocalInterfaceAddresses {
    private final Set<InetAddress> addresses;

    private LocalInterfaceAddresses(Set<InetAddress> addresses) {
        this.addresses = Set.copyOf(addresses);
    }

    public static LocalInterfaceAddresses read() {
        try {
            return new LocalInterfaceAddresses(NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .map(LocalInterfaceAddresses::plain)
                    .collect(Collectors.toSet()));
        } catch (SocketException unreadable) {
            return new LocalInterfaceAddresses(Set.of(InetAddress.getLoopbackAddress()));
        }
    }

    public Set<InetAddress> all() {
        return addresses;
    }

    /**
     * Returns the addresses at which other machines may reach this one, in the spelling of {@link KnownNodes#plain}.
     */
    public Set<String> reachable() {
        return addresses.stream()
                .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                .map(InetAddress::getHostAddress)
                .collect(Collectors.toSet());
    }

    /** Returns whether the address belongs to this machine. The argument must be an IP address, not a name. */
    public boolean has(String address) {
        return addresses.contains(plain(InetAddress.ofLiteral(address)));
    }

    /** Removes the interface suffix from a link-local address. */
    private static InetAddress plain(InetAddress address) {
        return address instanceof Inet6Address
                ? InetAddress.ofLiteral(address.getHostAddress().replaceFirst("%.*", ""))
                : address;
    }
}
