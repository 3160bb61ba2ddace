package org.bolabaden.outrider.fleet.discovery;

import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import org.bolabaden.outrider.config.registry.NodeSettings;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.fleet.discovery.ways.HopsFile;
import org.bolabaden.outrider.fleet.ownership.HeardClaims;
import org.bolabaden.outrider.fleet.ownership.NodeStates;

/** Reads the discovered routes that the sidecar saved last, for commands that render files without it. */
public final class LastDiscovered {
    private LastDiscovered() {}

    /** Returns the registry with the discovered services added; unchanged if discovery is off. */
    public static Registry added(NodeSettings settings, Registry files) {
        try {
            return settings.discovery().isEmpty()
                    ? files
                    : SharedServices.of(settings, files, known(settings), Instant.now())
                            .registry();
        } catch (IOException unreadable) {
            // The sidecar reports an unreadable file. A command goes on without the discovered services.
            return files;
        }
    }

    /**
     * Returns the hosts that the nodes claim by Traefik's labels, as last saved. Containers with {@code outrider.http}
     * may compete for the same hosts.
     */
    public static HeardClaims claims(NodeSettings settings, Registry files) {
        try {
            return settings.discovery().isEmpty()
                    ? HeardClaims.NONE
                    : RouteClaims.heard(settings, files, known(settings), Instant.now());
        } catch (IOException unreadable) {
            return HeardClaims.NONE;
        }
    }

    private static SharedServices.Known known(NodeSettings settings) throws IOException {
        return new SharedServices.Known(
                KnownOffers.in(settings.stateDir()).read(),
                Map.of(),
                HopsFile.in(settings.stateDir()).read(),
                new NodeAuthorities().text(settings),
                new NodeStates(OwnersFile.read(settings.stateDir()).dead(), Map.of()));
    }
}
