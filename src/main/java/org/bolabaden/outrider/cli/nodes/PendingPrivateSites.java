package org.bolabaden.outrider.cli.nodes;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.LocalInterfaceAddresses;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.peers.SavedPeer;
import org.bolabaden.outrider.fleet.routing.saved.RoutingStateStore;
import org.bolabaden.outrider.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.support.cause.ClosedByDefault;

/** Tells {@code lint} which sites of this node will be private once the whole fleet runs this version. */
public final class PendingPrivateSites {
    private PendingPrivateSites() {}

    /** Reads the saved state, and returns nothing once all peers say whether they are public: then the sidecar knows. */
    public static Stream<ClosedByDefault> of(NodeSettings settings, Registry registry) {
        Map<NodeName, SavedPeer> peers;
        try {
            peers = SavedPeer.readAll(settings.stateDir());
        } catch (IOException unreadable) {
            return Stream.empty();
        }
        if (peers.values().stream().allMatch(report -> report.exposure().isPresent())) {
            return Stream.empty();
        }
        SavedRouting saved = new RoutingStateStore(settings.stateDir(), _ -> {}).last();
        return SitesThatTurnPrivate.of(
                        settings,
                        registry,
                        saved,
                        LocalInterfaceAddresses.read().all(),
                        peers,
                        List.of())
                .closed();
    }
}
