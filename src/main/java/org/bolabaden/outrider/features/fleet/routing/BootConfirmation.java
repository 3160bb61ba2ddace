package org.bolabaden.outrider.features.fleet.routing;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.features.fleet.docker.DockerFilter;
import org.bolabaden.outrider.features.fleet.holders.FleetView;
import org.bolabaden.outrider.features.fleet.holders.HolderStep;
import org.bolabaden.outrider.features.fleet.holders.StoredHolders;
import org.bolabaden.outrider.features.fleet.reports.ConfiguredNodes;
import org.bolabaden.outrider.features.fleet.reports.LatestPeerReports;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Asks the peers after a boot whether this node's holders still hold, while the stages are being made. If they do,
 * Traefik gets its containers without waiting for a decision of the routing: from the {@link DockerFilterUpdater} if that
 * listens already, and else from the {@link DockerFilter}. Thread-safe.
 */
final class BootConfirmation {
    private static final Duration GLANCE = Duration.ofMillis(10);

    private volatile Optional<FleetView> confirmedIn = Optional.empty();

    /** Returns at once, and does nothing unless the saved holders wait for the peers. */
    void begin(StoredHolders saved, RoutingDecisionLoop.Inputs inputs) {
        if (saved.waits() && !saved.holders().isEmpty()) {
            Configuration configured = inputs.configured().get();
            inputs.peers().ask(configured);
            DockerFilter.of(configured.settings())
                    .ifPresent(filter -> Thread.ofPlatform()
                            .name("boot-confirmation")
                            .daemon()
                            .start(() -> confirm(
                                    saved, ConfiguredNodes.of(configured), inputs.peers()::latestReports, filter)));
        }
    }

    /** Returns the step with the peers' confirmation, if that has come and the step is older. */
    HolderStep appliedTo(HolderStep step) {
        return confirmedIn.map(step::afterFirstAnswers).orElse(step);
    }

    private void confirm(
            StoredHolders saved, ConfiguredNodes nodes, Supplier<LatestPeerReports> peers, DockerFilter filter) {
        Deadline end = Deadline.after(StoredHolders.MAX_WAIT);
        while (!peers.get().holders().pending().isEmpty() && !end.hasPassed()) {
            LockSupport.parkNanos(GLANCE.toNanos());
        }
        FleetView fleet = new FleetView(
                nodes.self(), nodes.peers(), nodes.addresses(), peers.get().holders(), Map.of(), false, true);
        if (saved.isConfirmedIn(fleet)) {
            confirmedIn = Optional.of(fleet);
            try {
                filter.endWait();
            } catch (IOException stopped) {
                // Once the filter runs, Outrider answers Traefik itself.
            }
        }
    }
}
