package org.bolabaden.outrider.features.fleet.routing;

import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.PeerList;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.routes.HopSecret;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshotFile;
import org.bolabaden.outrider.features.fleet.discovery.hops.NodeCaCertificates;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughObservedState;
import org.bolabaden.outrider.features.fleet.ownership.FleetExposure;
import org.bolabaden.outrider.features.fleet.ownership.NodeExposure;
import org.bolabaden.outrider.features.fleet.peers.PeerReportsFile;
import org.bolabaden.outrider.features.fleet.reports.LatestPeerReports;
import org.bolabaden.outrider.features.fleet.routing.saved.RoutingStateStore;
import org.bolabaden.outrider.features.fleet.routing.saved.SavedRouting;

/** Decides the routing from the state that the sidecar saved last, for commands that work without it. */
public final class RoutingFromSavedState {

    private RoutingFromSavedState() {}

    /** Returns how many services the fleet's labels add to the registry. */
    public static int count(NodeSettings settings, Registry registry) {
        return added(settings, registry).services().size() - registry.services().size();
    }

    /** Returns the registry with the discovered services added, and without the copies that this node withholds. */
    public static Registry added(NodeSettings settings, Registry registry) {
        return settings.discovery().isEmpty() && PeerList.of(settings, registry).isEmpty()
                ? registry
                : decide(settings, registry).running().registry();
    }

    /** Returns what the nodes have said about being public. */
    public static FleetExposure exposure(NodeSettings settings, Registry registry) {
        Registry nodesAlone = registry.with(Map.of(), "nodes");
        return decide(settings, nodesAlone).exposure();
    }

    private static RoutingDecision decide(NodeSettings settings, Registry registry) {
        Instant now = Instant.now();
        Configuration configured = new Configuration(settings, registry, now);
        // The sidecar reports an unreadable file. A command goes on without that file's services.
        SavedRouting saved = new RoutingStateStore(settings.stateDir(), event -> {}).last();
        FleetRoutingInput input = new FleetRoutingInput(
                configured,
                FleetRoutingInput.OwnNode.unread(new NodeCaCertificates().text(settings)),
                LatestPeerReports.NONE.withExposures(reported(settings)),
                new FleetRoutingInput.Connectivity(
                        HopProbeSnapshotFile.in(settings.stateDir()).read(),
                        saved.links(configured),
                        saved.owners().dead()),
                PassthroughObservedState.NONE,
                Drains.NONE,
                now);
        return FleetRoutingCalculator.decide(
                input, PreviousRoutingState.of(saved, configured, HopSecret.random(), now));
    }

    /** The peers' saved reports tell who has answered. Without discovery, only they tell who is public. */
    private static Map<NodeName, Optional<NodeExposure>> reported(NodeSettings settings) {
        try {
            return PeerReportsFile.in(settings.stateDir()).read().entrySet().stream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey,
                            peer -> peer.getValue()
                                    .exposure()
                                    .filter(_ -> settings.discovery().isEmpty())));
        } catch (IOException reportedByTheSidecar) {
            return Map.of();
        }
    }
}
