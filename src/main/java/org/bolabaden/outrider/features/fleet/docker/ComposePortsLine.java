package org.bolabaden.outrider.features.fleet.docker;

import java.net.InetAddress;
import java.util.Optional;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.names.PublicAddressClassifier;

/** The line of a Compose file that publishes a container's port for the other nodes. */
public final class ComposePortsLine {
    private static final int DISTANCE = 10_000;
    // Linux gives the ports from here on to outgoing connections.
    private static final int FIRST_EPHEMERAL = 32_768;

    private ComposePortsLine() {}

    /** Returns the line that publishes the port at that address and port of the host. */
    public static String of(Endpoint published, int inside) {
        return line(published.toString(), inside);
    }

    /** Returns a line with a port of the host that differs from the container's, because HAProxy needs that one. */
    static String suggested(Optional<String> address, int inside) {
        int published = hostPortFor(inside);
        return address.filter(HostName::isAddress)
                .filter(known -> !PublicAddressClassifier.isPublic(InetAddress.ofLiteral(known)))
                .map(known -> of(new Endpoint(known, published), inside))
                .orElse(line("PRIVATE_ADDRESS:" + published, inside));
    }

    public static int hostPortFor(int inside) {
        return inside + DISTANCE < FIRST_EPHEMERAL ? inside + DISTANCE : DISTANCE + inside % DISTANCE;
    }

    public static String line(String published, int inside) {
        return "ports: [\"" + published + ":" + inside + "\"]";
    }
}
