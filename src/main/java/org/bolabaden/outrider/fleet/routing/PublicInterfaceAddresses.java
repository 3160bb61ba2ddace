package org.bolabaden.outrider.fleet.routing;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import org.bolabaden.outrider.config.registry.LocalInterfaceAddresses;
import org.bolabaden.outrider.fleet.ownership.NodeExposure;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Finds the public IPv4 addresses of this machine. One that was seen counts until Outrider restarts, so that a lost
 * DHCP lease does not make the node private. One thread at a time may use it.
 */
final class PublicInterfaceAddresses {
    // An address may come after Outrider has started, and each container adds an interface to read.
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private List<InetAddress> found = read();
    private Deadline next = Deadline.after(INTERVAL);

    List<InetAddress> get() {
        if (found.isEmpty() && next.hasPassed()) {
            found = read();
            next = Deadline.after(INTERVAL);
        }
        return found;
    }

    private static List<InetAddress> read() {
        return LocalInterfaceAddresses.read().all().stream()
                .filter(NodeExposure::isPublicIpv4)
                .toList();
    }
}
