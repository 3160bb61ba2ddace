package org.bolabaden.outrider.features.fleet;

import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.outliers.EdgeResponses;
import org.bolabaden.outrider.core.health.outliers.SaturatedBackendAnnouncements;
import org.bolabaden.outrider.features.fleet.discovery.RoutesReportedHealthyToPeers;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.features.fleet.routing.DiscoveryRoutingResult;
import org.bolabaden.outrider.features.fleet.traefik.RouterRequestCounts;
import org.bolabaden.outrider.features.fleet.traefik.TraefikMetricsExporter;
import org.bolabaden.outrider.features.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.bolabaden.outrider.support.observe.ResponseCounts;
import org.bolabaden.outrider.support.observe.Trigger;

/** Gives the weights what Traefik has counted, and what the other nodes say of their copies. */
@Singleton
final class TraefikResponses implements EdgeResponses {
    private final RoutesReportedHealthyToPeers healthyRoutes;
    private final TraefikPoller poller;
    private final CurrentRouting currentRouting;
    private final PeerReportTracker peerTracker;
    private final TraefikMetricsExporter traefikMetrics;
    private final RouterRequestCounts routerCounts;
    private final MemoizedResult<Map<String, List<String>>> counted = new MemoizedResult<>();

    TraefikResponses(
            RoutesReportedHealthyToPeers healthyRoutes,
            TraefikPoller poller,
            CurrentRouting currentRouting,
            PeerReportTracker peerTracker,
            TraefikMetricsExporter traefikMetrics) {
        this.healthyRoutes = healthyRoutes;
        this.poller = poller;
        this.currentRouting = currentRouting;
        this.peerTracker = peerTracker;
        this.traefikMetrics = traefikMetrics;
        this.routerCounts = new RouterRequestCounts(traefikMetrics, poller);
    }

    @Override
    public Optional<Map<String, ResponseCounts>> ofServices() {
        return traefikMetrics.responses();
    }

    @Override
    public Optional<Map<String, ResponseCounts>> ofRouters() {
        return routerCounts.get();
    }

    @Override
    public void readSoon() {
        traefikMetrics.readSoon();
    }

    @Override
    public Map<String, List<String>> routers() {
        return poller.running()
                .map(traefik -> counted.of(List.of(traefik.http()), traefik.http()::countedServices))
                .orElse(Map.of());
    }

    @Override
    public Set<ServiceName> unlikeAccessControl() {
        return currentRouting
                .decision()
                .discovered()
                .map(DiscoveryRoutingResult::accessControlMismatches)
                .orElse(Set.of());
    }

    @Override
    public SaturatedBackendAnnouncements fullCopies() {
        return new SaturatedBackendAnnouncements(
                (node, service) -> peerTracker.fleet().isFull(node, service), healthyRoutes::full);
    }

    @Override
    public void onChange(Runnable listener) {
        Stream.<Trigger>of(traefikMetrics::onChange, poller.changes(), currentRouting)
                .forEach(value -> value.onChange(listener));
    }
}
