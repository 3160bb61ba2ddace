package org.bolabaden.outrider.features.fleet;

import jakarta.inject.Singleton;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.sessions.BackendSessionCounter;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.operate.DrainFollower;
import org.bolabaden.outrider.features.fleet.peers.Peer;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;

/** Follows a drain in Traefik and on the other nodes. */
@Singleton
record FleetDrains(
        SiteDrain sites,
        DrainManager drainManager,
        CurrentRouting currentRouting,
        PeerReportTracker peerTracker,
        TraefikDrainProgress traefikSessions,
        RunningConfiguration configuration)
        implements DrainFollower {
    @Override
    public void onChange() {
        peerTracker.publishSoon();
    }

    @Override
    public boolean reachesPeers() {
        return peerTracker.fleet().all().stream().anyMatch(Peer::up);
    }

    @Override
    public Set<BackendId> healthyCopies() {
        return currentRouting.decision().planned().passthroughCopies().entrySet().stream()
                .filter(copy -> copy.getValue().status() == BackendVerdict.Status.UP)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    @Override
    public Optional<SiteClosing> site(DrainTarget target, Consumer<String> warnings) {
        return sites.of(target, warnings);
    }

    @Override
    public void addSessions(Map<BackendId, BackendSessionCounter.Busy> all) {
        currentRouting
                .drainedServing()
                .forEach((backend, serving) -> all.put(backend, new BackendSessionCounter.Busy(0, serving)));
        // Only its owner knows whether another node's container still gets clients, and says so in its report.
        drainManager.inForce().among(configuration.services()).stream()
                .filter(backend -> configuration
                        .services()
                        .service(backend.service())
                        .flatMap(Service::route)
                        .isPresent())
                .forEach(backend -> all.putIfAbsent(backend, new BackendSessionCounter.Busy(0, false)));
        // The connections of a passthrough copy are counted below, by its own node.
        currentRouting.decision().planned().passthroughCopies().forEach((backend, copy) -> {
            if (copy.drained()) {
                all.put(backend, new BackendSessionCounter.Busy(0, copy.inUse()));
            }
        });
        if (!drainManager.inForce().isEmpty()) {
            traefikSessions
                    .busy()
                    .forEach((backend, load) -> all.merge(backend, load, BackendSessionCounter.Busy::orMore));
        }
    }

    @Override
    public Optional<String> uncounted() {
        return traefikSessions.uncounted();
    }
}
