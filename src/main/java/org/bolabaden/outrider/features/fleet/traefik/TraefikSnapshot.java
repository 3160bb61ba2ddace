package org.bolabaden.outrider.features.fleet.traefik;

import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;

/**
 * What is known of the Traefik on this node after one poll.
 *
 * @param files what the user's files beside the output define
 * @param running what its API showed last, with the TLS options of the files; empty if it never answered
 * @param version its release; empty if not known
 */
public record TraefikSnapshot(TraefikConfig files, Optional<TraefikConfig> running, Optional<TraefikVersion> version) {
    static final TraefikSnapshot NOTHING = new TraefikSnapshot(TraefikConfig.EMPTY, Optional.empty(), Optional.empty());

    /** Reads Traefik once, for a command. It writes no router to the API. */
    public static TraefikSnapshot readOnce(NodeSettings settings, ApiHealth health) {
        TraefikSnapshotReader reader = new TraefikSnapshotReader(health, RouterWriter.NONE);
        if (TraefikPoller.writesForTraefik(settings)) {
            reader.read(
                    settings,
                    Optional.empty(),
                    settings.discovery().isEmpty()
                            || TraefikApiLocator.configured(settings).isPresent());
        }
        return reader.snapshot();
    }
}
