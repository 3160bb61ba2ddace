package org.bolabaden.outrider.features.frontdoor.checks;

import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.names.HostResolver;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * The addresses of this machine that a DNS record could have. One thread refreshes them, and any thread may read them.
 */
final class LocalIpAddresses {
    // They seldom change, and a host has an interface for each container, all of which a reading lists.
    private static final Duration FRESH = Duration.ofSeconds(30);
    private static final Pattern OF_CONTAINERS = Pattern.compile("(docker|podman|br-|veth).*");

    private volatile List<String> known = List.of();
    private Deadline stale = Deadline.now();

    List<String> all() {
        return known;
    }

    /** Reads the interfaces if the last reading is old. */
    void refresh() {
        if (!stale.hasPassed()) {
            return;
        }
        stale = Deadline.after(FRESH);
        try {
            known = NetworkInterface.networkInterfaces()
                    .filter(one -> !OF_CONTAINERS.matcher(one.getName()).matches())
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                    .map(HostResolver::text)
                    .sorted()
                    .toList();
        } catch (SocketException unreadable) {
            // The last reading stays. The addresses serve only a remedy in the peers' status.
        }
    }
}
