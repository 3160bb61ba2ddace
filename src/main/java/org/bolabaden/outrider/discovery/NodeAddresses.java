package org.bolabaden.outrider.discovery;

import java.net.InetAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.registry.AddressRange;
import org.bolabaden.outrider.registry.Configuration;
import org.bolabaden.outrider.registry.HostName;
import org.bolabaden.outrider.registry.PeerList;

/**
 * Where requests of the other nodes come from.
 *
 * @param known empty: of one of them no address is written
 */
record NodeAddresses(Optional<List<InetAddress>> known) {
    NodeAddresses {
        known = known.map(List::copyOf);
    }

    static NodeAddresses of(Configuration now) {
        List<InetAddress> addresses = new ArrayList<>();
        for (URI peer : PeerList.of(now.settings(), now.registry()).values()) {
            String host = String.valueOf(peer.getHost()).replaceAll("[\\[\\]]", "");
            if (!HostName.isAddress(host)) {
                return new NodeAddresses(Optional.empty());
            }
            addresses.add(InetAddress.ofLiteral(host));
        }
        return new NodeAddresses(Optional.of(addresses));
    }

    boolean areAllIn(List<String> ranges) {
        return known.filter(all -> all.stream().allMatch(node -> AddressRange.areWith(node, ranges)))
                .isPresent();
    }

    /** Whether one of them is there, as far as is known. */
    boolean mayBeIn(List<String> ranges) {
        return known.map(all -> all.stream().anyMatch(node -> AddressRange.areWith(node, ranges)))
                .orElse(true);
    }
}
