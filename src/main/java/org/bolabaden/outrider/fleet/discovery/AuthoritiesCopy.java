package org.bolabaden.outrider.fleet.discovery;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.NodeSettings;
import org.bolabaden.outrider.fleet.discovery.ways.HopProof;
import org.bolabaden.outrider.fleet.discovery.ways.KnownHops;

/** Keeps HAProxy's copy of {@code discovery.ca_file} up to date while a PROXY hop needs it. Safe for use by several threads. */
final class AuthoritiesCopy {
    private final NodeAuthorities authorities = new NodeAuthorities();
    private volatile Optional<String> fault = Optional.empty();

    /** Returns the certificates as PEM text, or an empty text without a {@code ca_file}. */
    String text(NodeSettings settings) {
        return authorities.text(settings);
    }

    synchronized void update(NodeSettings settings, KnownHops hops) {
        try {
            if (hops.proofs().values().stream().anyMatch(HopProof::carries)) {
                NodeAuthorities.keepCopy(settings, authorities.text(settings));
            }
            fault = Optional.empty();
        } catch (IOException failed) {
            fault = Optional.of("there is no PROXY hop, since HAProxy cannot be given the authorities of the nodes'"
                    + " certificates: " + failed.getMessage());
        }
    }

    /** Returns why the last update could not write the copy. */
    Optional<String> fault() {
        return fault;
    }

    /**
     * Returns the hops with the PROXY hop turned off while HAProxy's copy of {@code discovery.ca_file} cannot be
     * written. HAProxy would refuse a configuration that names a missing file, so a missing copy is written first.
     */
    KnownHops usable(NodeSettings settings, KnownHops hops) {
        if (NodeAuthorities.copy(settings).filter(Files::notExists).isPresent()) {
            update(settings, hops);
        }
        return fault.isEmpty() ? hops : hops.withoutKey();
    }
}
