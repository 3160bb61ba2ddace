package org.bolabaden.outrider.features.fleet.routing;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.DiscoverySettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.discovery.hops.AcmeChallengeRelayStatus;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughRouting;
import org.bolabaden.outrider.features.fleet.traefik.HopProbeRouters;
import org.bolabaden.outrider.features.fleet.traefik.OutriderOwnedRouterFile;
import org.bolabaden.outrider.features.fleet.traefik.OutriderOwnedRouters;
import org.bolabaden.outrider.features.fleet.traefik.PlannedProxyFiles;
import org.bolabaden.outrider.support.names.Endpoint;

/** Chooses the small files that Outrider keeps beside the outputs. Pure. */
final class ProxyFilePlanner {

    private final NodeSettings settings;
    private final Map<OutriderOwnedRouterFile, Optional<OutriderOwnedRouters>> routers =
            new EnumMap<>(OutriderOwnedRouterFile.class);

    ProxyFilePlanner(NodeSettings settings) {
        this.settings = settings;
    }

    /** Returns the files of a node on which discovery is off: those that it has written before are removed. */
    static PlannedProxyFiles none(NodeSettings settings) {
        ProxyFilePlanner planner = new ProxyFilePlanner(settings);
        Stream.of(OutriderOwnedRouterFile.CHALLENGES, OutriderOwnedRouterFile.HOP, OutriderOwnedRouterFile.PASSED)
                .forEach(file -> planner.routers.put(file, Optional.empty()));
        return planner.with(Optional.empty());
    }

    /**
     * Adds the routers with which the other nodes test their hops to this one. They stay as they are until Traefik was
     * read.
     *
     * @param holding true if a redeploy wants to hold requests, for which a node that is alone tests its own hop
     */
    ProxyFilePlanner hop(HopChoices choices, boolean holding) {
        if (choices.nodes().peers().isEmpty() && !holding) {
            routers.put(OutriderOwnedRouterFile.HOP, Optional.empty());
        } else if (!choices.ownEntryPoints().isEmpty()) {
            Optional<Endpoint> listener =
                    choices.hasHaproxy() ? settings.discovery().map(DiscoverySettings::hopBind) : Optional.empty();
            keep(new HopProbeRouters(choices.ownEntryPoints(), choices.nodes().ofAll(), listener));
        }
        return this;
    }

    /**
     * Adds the routers to the relay for HTTP-01 challenges. They stay as they are while the relay is needed and does
     * not listen.
     */
    ProxyFilePlanner challenges(AcmeChallengeRelayStatus challenges, OptionalInt relayPort) {
        if (challenges instanceof AcmeChallengeRelayStatus.Relayed relayed) {
            relayPort.ifPresent(port -> keep(relayed.routers(port)));
        } else if (challenges instanceof AcmeChallengeRelayStatus.None) {
            routers.put(OutriderOwnedRouterFile.CHALLENGES, Optional.empty());
        }
        return this;
    }

    /** Adds the routers that pass connections through. They stay as they are until Traefik was read. */
    ProxyFilePlanner passthrough(PassthroughRouting passthrough) {
        if (passthrough.isDecided()) {
            routers.put(OutriderOwnedRouterFile.PASSED, passthrough.routers().map(OutriderOwnedRouters.class::cast));
        }
        return this;
    }

    PlannedProxyFiles with(Optional<PlannedProxyFiles.CaCopy> caCopy) {
        return new PlannedProxyFiles(OutriderOwnedRouterFile.outputs(settings.templates()), routers, caCopy);
    }

    private void keep(OutriderOwnedRouters desired) {
        routers.put(desired.file(), Optional.of(desired));
    }
}
