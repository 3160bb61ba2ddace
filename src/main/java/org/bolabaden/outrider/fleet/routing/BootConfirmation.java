package org.bolabaden.outrider.fleet.routing;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.fleet.docker.DockerFilter;
import org.bolabaden.outrider.fleet.holders.FleetView;
import org.bolabaden.outrider.fleet.holders.StoredHolders;
import org.bolabaden.outrider.fleet.routing.reports.ConfiguredNodes;
import org.bolabaden.outrider.fleet.routing.reports.LatestPeerReports;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Asks the peers after a boot whether this node's holders still hold, while the stages are being made. If they do, the
 * {@link DockerFilter} lets Traefik have its containers at once. Otherwise the {@link DockerFilterUpdater} judges them
 * first.
 */
final class BootConfirmation {
    private static final Duration GLANCE = Duration.ofMillis(10);

    private BootConfirmation() {}

    /** Returns at once, and does nothing unless the saved holders wait for the peers. */
    static void begin(StoredHolders saved, RoutingDecisionLoop.Inputs inputs) {
        if (saved.waits() && !saved.holders().isEmpty()) {
            inputs.askPeers().run();
            Configuration configured = inputs.configured().get();
            DockerFilter.of(configured.settings())
                    .ifPresent(filter -> Thread.ofPlatform()
                            .name("boot-confirmation")
                            .daemon()
                            .start(() -> confirm(saved, ConfiguredNodes.of(configured), inputs.peers(), filter)));
        }
    }

    private static void confirm(
            StoredHolders saved, ConfiguredNodes nodes, Supplier<LatestPeerReports> peers, DockerFilter filter) {
        Deadline end = Deadline.after(StoredHolders.MAX_WAIT);
        while (!peers.get().holders().pending().isEmpty() && !end.hasPassed()) {
            LockSupport.parkNanos(GLANCE.toNanos());
        }
        FleetView fleet = new FleetView(
                nodes.self(), nodes.peers(), nodes.addresses(), peers.get().holders(), Map.of(), false, true);
        if (saved.isConfirmedIn(fleet)) {
            try {
                filter.endWait();
            } catch (IOException stopped) {
                // Once the filter runs, Outrider answers Traefik itself.
            }
        }
    }
}
