package org.bolabaden.outrider.docker;

import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.registry.HostName;
import org.bolabaden.outrider.registry.Section;

/**
 * A container of one node that the others reach at a published port, and not through its Traefik.
 *
 * @param name of the service; a host name in {@code http}
 * @param port at which clients reach it on every node; 0 in {@code http}
 * @param published its port at its node
 * @param gone when it went; empty: it runs
 */
public record PublishedService(Section section, String name, int port, int published, Optional<Instant> gone) {
    private static final int HIGHEST_PORT = 65_535;

    /** Whether a registry may have it. */
    static boolean canBe(PublishedService offer) {
        boolean named = offer.section() == Section.HTTP
                ? isHost(offer.name()) && offer.port() == 0
                : offer.name().matches("[A-Za-z0-9][A-Za-z0-9._-]{0,200}") && isPort(offer.port());
        return named && isPort(offer.published());
    }

    /** With a dot in it: else it is a name of one node's own. */
    static boolean isHost(String name) {
        return HostName.isValid(name)
                && !HostName.isAddress(name)
                && name.indexOf('.') > 0
                && Character.isLetterOrDigit(name.charAt(0));
    }

    private static boolean isPort(int port) {
        return port > 0 && port <= HIGHEST_PORT;
    }

    /** Whether both are one service. */
    boolean isSameAs(PublishedService other) {
        return section == other.section && name.equalsIgnoreCase(other.name) && port == other.port;
    }

    PublishedService gone(Instant when) {
        return new PublishedService(section, name, port, published, gone.or(() -> Optional.of(when)));
    }
}
