package org.bolabaden.outrider.features.fleet.routing;

import java.nio.file.Files;
import java.time.Duration;
import java.util.Set;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.settings.DiscoverySettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.reports.ConfiguredNodes;
import org.bolabaden.outrider.features.fleet.reports.LatestPeerReports;
import org.bolabaden.outrider.features.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.features.fleet.traefik.OutriderOwnedRouterFile;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * The first seconds of a node that has lost its state directory while its proxies go on serving. Their files have
 * routes, hops and leases that this process does not know yet. So it changes no file and shares nothing with its peers
 * until it has learnt them again. Thread-safe.
 */
final class StateDirectoryLossRecovery {
    // A recovery takes some seconds, and half a minute on an overloaded machine. A hop that fails its test, or a dead
    // Traefik, ends it by
    // this limit.
    private static final Duration MAX = Duration.ofSeconds(60);

    private final Deadline deadline = Deadline.after(MAX);
    private volatile boolean underWay;

    /** Begins a recovery if nothing was saved, and Traefik's directory shows that this node has had peers. */
    StateDirectoryLossRecovery(NodeSettings settings, SavedRouting saved) {
        underWay = settings.discovery().isPresent()
                && saved.routes().isEmpty()
                && OutriderOwnedRouterFile.outputs(settings.templates()).stream()
                        .anyMatch(output -> Files.exists(OutriderOwnedRouterFile.HOP.beside(output)));
    }

    boolean isUnderWay() {
        return underWay;
    }

    /**
     * Ends the recovery if the decision knows all that the files depend on, or the time is up. Returns true if this
     * call has ended it.
     *
     * @param down the peers that are not waited for, since several requests in a row have failed. One late response
     *     must not cost their routes
     */
    boolean endsWith(DiscoveryRoutingResult result, Supplier<Set<NodeName>> down) {
        boolean ends = underWay && (deadline.hasPassed() || isComplete(result, down.get()));
        if (ends) {
            underWay = false;
        }
        return ends;
    }

    private static boolean isComplete(DiscoveryRoutingResult result, Set<NodeName> down) {
        FleetRoutingInput input = result.input();
        LatestPeerReports peers = input.peers();
        boolean heard = peers.removed()
                || ConfiguredNodes.of(input.configured()).peers().stream()
                        .allMatch(peer -> peers.routesByNode().containsKey(peer) || down.contains(peer));
        return heard
                && !lacksContainers(input)
                && result.state().choices().areTested()
                && result.passthrough().isTested();
    }

    /** Returns true if Docker is to be read, and has not answered this process. */
    static boolean lacksContainers(FleetRoutingInput input) {
        return input.own().docker().isEmpty()
                && input.configured()
                        .settings()
                        .discovery()
                        .flatMap(DiscoverySettings::docker)
                        .isPresent();
    }
}
