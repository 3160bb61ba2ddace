package org.bolabaden.outrider.core.report.api.connections;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.HexFormat;

/** Groups the addresses that one client can choose from, so that it cannot pass a limit by changing its address. */
public final class ClientSubnet {
    private static final int PREFIX_BYTES = 8;

    private ClientSubnet() {}

    /** Returns the site of an address: the address itself for IPv4, and its first 64 bits for IPv6. */
    public static String of(String address) {
        try {
            InetAddress literal = InetAddress.ofLiteral(address);
            return literal instanceof Inet6Address
                    ? HexFormat.of().formatHex(Arrays.copyOf(literal.getAddress(), PREFIX_BYTES))
                    : literal.getHostAddress();
        } catch (IllegalArgumentException noAddress) {
            return address;
        }
    }
}
