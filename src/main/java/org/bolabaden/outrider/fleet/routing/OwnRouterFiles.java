package org.bolabaden.outrider.fleet.routing;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.settings.DiscoverySettings;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.fleet.discovery.hops.ChallengeRelayStatus;
import org.bolabaden.outrider.fleet.discovery.hops.HopSelector;
import org.bolabaden.outrider.fleet.discovery.passthrough.PassthroughRouting;
import org.bolabaden.outrider.fleet.traefik.LinkTestRouters;
import org.bolabaden.outrider.fleet.traefik.OwnRouters;
import org.bolabaden.outrider.fleet.traefik.PlannedAuxiliaryFiles;
import org.bolabaden.outrider.fleet.traefik.RouterFile;
import org.bolabaden.outrider.support.names.Endpoint;

/** Chooses the small files that Outrider keeps beside the rendered ones. Pure. */
final class OwnRouterFiles {

    private final NodeSettings settings;
    private final Map<RouterFile, Optional<OwnRouters>> routers = new EnumMap<>(RouterFile.class);

    OwnRouterFiles(NodeSettings settings) {
        this.settings = settings;
    }

    /** Returns the files of a node on which discovery is off: those that it has written before are removed. */
    static PlannedAuxiliaryFiles none(NodeSettings settings) {
        OwnRouterFiles files = new OwnRouterFiles(settings);
        Stream.of(RouterFile.CHALLENGES, RouterFile.HOP, RouterFile.PASSED)
                .forEach(file -> files.routers.put(file, Optional.empty()));
        return files.with(Optional.empty());
    }

    /** Adds the routers with which the other nodes test their hops to this one. They stay as they are until Traefik was read. */
    OwnRouterFiles hop(HopSelector choices) {
        if (choices.nodes().peers().isEmpty()) {
            routers.put(RouterFile.HOP, Optional.empty());
        } else if (!choices.ownEntryPoints().isEmpty()) {
            Optional<Endpoint> listener =
                    choices.carries() ? settings.discovery().map(DiscoverySettings::hopBind) : Optional.empty();
            keep(new LinkTestRouters(choices.ownEntryPoints(), choices.nodes().ofAll(), listener));
        }
        return this;
    }

    /** Adds the routers to the relay for HTTP-01 challenges. They stay as they are while the relay is wanted and does not listen. */
    OwnRouterFiles challenges(ChallengeRelayStatus challenges, OptionalInt relayPort) {
        if (challenges instanceof ChallengeRelayStatus.Relayed relayed) {
            relayPort.ifPresent(port -> keep(relayed.routers(port)));
        } else if (challenges instanceof ChallengeRelayStatus.None) {
            routers.put(RouterFile.CHALLENGES, Optional.empty());
        }
        return this;
    }

    /** Adds the routers that pass connections through. They stay as they are until Traefik was read. */
    OwnRouterFiles passed(PassthroughRouting passed) {
        if (passed.isDecided()) {
            routers.put(RouterFile.PASSED, passed.routers().map(OwnRouters.class::cast));
        }
        return this;
    }

    PlannedAuxiliaryFiles with(Optional<PlannedAuxiliaryFiles.Authorities> authorities) {
        return new PlannedAuxiliaryFiles(RouterFile.rendered(settings.templates()), routers, authorities);
    }

    private void keep(OwnRouters wanted) {
        routers.put(wanted.file(), Optional.of(wanted));
    }
}
