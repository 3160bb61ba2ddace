package org.bolabaden.outrider.core.config.values;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Locale;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Recognises hosts that lead only to this machine: loopback in every spelling, and the link-local network, where cloud
 * providers serve a machine's secrets. No name is looked up.
 */
public final class LoopbackHostMatcher {
    private static final Pattern NAMES =
            Pattern.compile("localhost[46]?(\\.localdomain[46]?)?|(.+\\.)?localhost|ip6-(localhost|loopback)");
    // Matches numeric forms such as 0x7f.1, which only the C library's resolver reads as an address.
    private static final Pattern NUMBERS = Pattern.compile("(0x[0-9a-f]*|[0-9]+)(\\.(0x[0-9a-f]*|[0-9]+)){0,3}");
    // The one address of a cloud metadata service that is not link-local.
    private static final String METADATA = "fd00:ec2::254";

    private LoopbackHostMatcher() {}

    /** Returns whether the host, as it is written, is a loopback or link-local name or address. */
    public static boolean has(String host) {
        if (HostName.isAddress(host)) {
            return has(InetAddress.ofLiteral(host));
        }
        String name = host.toLowerCase(Locale.ROOT);
        return NAMES.matcher(name).matches() || NUMBERS.matcher(name).matches();
    }

    /** Returns whether the address is a loopback, wildcard, link-local or metadata address. */
    public static boolean has(InetAddress address) {
        boolean embedded = address instanceof Inet6Address v6 && v6.isIPv4CompatibleAddress();
        return address.isLoopbackAddress()
                || address.isAnyLocalAddress()
                || address.isLinkLocalAddress()
                || embedded
                || address.equals(InetAddress.ofLiteral(METADATA));
    }
}
