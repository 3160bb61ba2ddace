package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;

/**
 * A TLS server name at one entry point.
 *
 * @param host in lower case
 * @param port the entry point's port; {@link #CLIENTS} for the entry point of HTTPS clients, whichever port that has
 *     on each node
 */
public record PassthroughName(String host, int port) implements Comparable<PassthroughName> {
    public static final int CLIENTS = 443;

    private static final int HIGHEST_PORT = 65_535;
    private static final int MAX_BEFORE_PORT = 247;

    /** Returns the name of a held place; empty if it is no passthrough name. A peer may have reported any text. */
    public static Optional<PassthroughName> of(ClaimedPlace place) {
        return Optional.of(place)
                .filter(one -> one.kind() == ClaimedPlace.Kind.PASSED
                        && TcpRuleExtraMatchers.isHost(one.host())
                        && one.detail().matches("[1-9][0-9]{0,4}"))
                .map(one -> new PassthroughName(one.host(), Integer.parseInt(one.detail())))
                .filter(name -> name.port() <= HIGHEST_PORT);
    }

    /** Returns the server name with which the claim's clients connect. */
    public static PassthroughName ofClaim(RouteClaim claim) {
        return new PassthroughName(claim.host().text(), claim.isPassthrough() ? claim.port() : CLIENTS);
    }

    @Override
    public int compareTo(PassthroughName other) {
        int byHost = host.compareTo(other.host);
        return byHost != 0 ? byHost : Integer.compare(port, other.port);
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }

    /**
     * Returns the names that its service may have in {@code status} and for drains. The first one that no other service
     * has counts.
     */
    public List<ServiceName> serviceNames() {
        ServiceName withPort =
                new ServiceName(host.substring(0, Math.min(host.length(), MAX_BEFORE_PORT)) + "_" + port);
        return port == CLIENTS ? List.of(new ServiceName(host), withPort) : List.of(withPort);
    }
}
