package org.bolabaden.outrider.fleet.ownership;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.settings.DnsSettings;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.support.names.PublicAddressClassifier;

/**
 * Whether clients on the internet are meant to reach a node and its sites. Each node reports its own.
 *
 * @param isPublic whether the node is public
 * @param declared whether its watcher.yaml says so, and not just its addresses
 * @param published the hosts of its containers with the label {@code outrider.public}, sorted
 */
public record NodeExposure(boolean isPublic, boolean declared, List<String> published) {
    public NodeExposure {
        published = List.copyOf(published);
    }

    /**
     * Decides whether a node is public. IPv6 addresses do not count, since hosts at home have public ones too.
     *
     * @param addresses those of its interfaces, and the one at which its peers reach it
     */
    public static boolean isPublic(NodeSettings settings, Stream<InetAddress> addresses) {
        return settings.declaredPublic()
                .orElseGet(() -> addresses.anyMatch(NodeExposure::isPublicIpv4)
                        || settings.dns().filter(dns -> isPublic(dns.address())).isPresent());
    }

    public static boolean isPublicIpv4(InetAddress address) {
        return address instanceof Inet4Address && PublicAddressClassifier.isPublic(address);
    }

    private static boolean isPublic(DnsSettings.AddressSource source) {
        return switch (source) {
            case DnsSettings.AddressSource.Static fixed ->
                fixed.addresses().stream().anyMatch(PublicAddressClassifier::isPublic);
            case DnsSettings.AddressSource.OfInterface local -> !local.privateToo();
            case DnsSettings.AddressSource.Echo _ -> true;
        };
    }

    /** Returns true if this node's copy of the host is not meant for the internet. */
    public boolean keepsPrivate(String host) {
        return !isPublic && !published.contains(host);
    }
}
