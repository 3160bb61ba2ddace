package org.bolabaden.outrider.features.fleet.discovery;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.bolabaden.outrider.core.config.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.features.fleet.discovery.hops.TraefikHopRemedies;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.HopSensitiveSettings;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.NodePublicEntryPoints;
import org.bolabaden.outrider.features.fleet.traefik.UserDynamicFile;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;

/**
 * One reading of this node's Traefik.
 *
 * @param number counts up with each reading, also if it shows the same
 * @param config what the API shows, with the TLS options of the user's files and without Outrider's own routers
 * @param edge where the other nodes reach this Traefik
 * @param files the user's files in Traefik's dynamic directory
 */
public record TraefikPollResult(
        long number,
        TraefikConfig config,
        Optional<TraefikVersion> version,
        URI edge,
        TraefikHopRemedies remedies,
        List<UserDynamicFile> files) {

    /**
     * Completes a reading with the remedies for Traefik's settings.
     *
     * @param tlsChallenge tells whether a certificate resolver uses TLS-ALPN-01; it is asked only if there is a
     *     resolver
     */
    public static TraefikPollResult of(
            long number,
            TraefikConfig config,
            Optional<TraefikVersion> version,
            URI edge,
            NodeSettings settings,
            BooleanSupplier tlsChallenge) {
        TraefikEntryPointNames names = NodePublicEntryPoints.find(edge, settings.traefik(), config.entryPoints())
                .names();
        HopSensitiveSettings found = HopSensitiveSettings.read(config, names);
        TraefikHopRemedies remedies = new TraefikHopRemedies(
                found,
                !found.resolvers().isEmpty() && tlsChallenge.getAsBoolean(),
                names.certified() || settings.traefik().certificateResolver().isPresent());
        return new TraefikPollResult(number, config, version, edge, remedies, List.of());
    }

    /** Returns the reading with the user's files. */
    public TraefikPollResult with(List<UserDynamicFile> read) {
        return new TraefikPollResult(number, config, version, edge, remedies, read);
    }
}
