package org.bolabaden.outrider.features.frontdoor;

import jakarta.inject.Singleton;
import java.net.InetAddress;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Node;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.report.overview.LatestOverview;
import org.bolabaden.outrider.features.fleet.OwnAddressWatch;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.frontdoor.checks.FrontDoorStage;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.names.HostResolver;

/** Reads from the other stages what the {@link OwnAddressWatch} needs. */
@Singleton
public record OwnAddressInput(
        RunningConfiguration configuration,
        LatestOverview latestOverview,
        PeerReportTracker peerTracker,
        FrontDoorStage frontDoor) {
    public Optional<OwnAddressWatch.Input> read() {
        if (configuration.services().nodes().isEmpty()) {
            return Optional.empty();
        }
        NodeName self = configuration.services().nameOf(configuration.settings().node());
        Optional<InetAddress> listen =
                HostName.literal(configuration.settings().api().listen().host());
        boolean alone = peerTracker.fleet().all().isEmpty();
        return Optional.ofNullable(configuration.services().nodes().get(self))
                .flatMap(Node::address)
                .flatMap(HostName::literal)
                .filter(address -> !address.isLoopbackAddress() && (!alone || listen.equals(Optional.of(address))))
                .map(address -> new OwnAddressWatch.Input(
                        self.value(),
                        HostResolver.text(address),
                        listen.equals(Optional.of(address)),
                        frontDoor.ownAddresses().contains(HostResolver.text(address)),
                        latestOverview.get().stream()
                                .flatMap(overview -> overview.causes().stream())
                                .filter(cause -> cause.condition().isBad())
                                .map(Cause::key)
                                .collect(Collectors.toSet())));
    }
}
