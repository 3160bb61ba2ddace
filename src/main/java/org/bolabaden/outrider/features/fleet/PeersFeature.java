package org.bolabaden.outrider.features.fleet;

import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.report.api.json.StatusDetails;
import org.bolabaden.outrider.core.report.api.json.StatusJson;
import org.bolabaden.outrider.core.report.overview.OverviewInput;
import org.bolabaden.outrider.core.report.stages.Findings;
import org.bolabaden.outrider.core.sidecar.Feature;
import org.bolabaden.outrider.features.fleet.peers.NodeReport;
import org.bolabaden.outrider.features.fleet.peers.OwnReportExchange;
import org.bolabaden.outrider.features.fleet.peers.Peer;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;
import org.bolabaden.outrider.support.observe.ScrapedSeries;

/** Exchanges reports with the other nodes' sidecars, and knows who is in the fleet. */
@Singleton
public record PeersFeature(OwnReportExchange exchange, CurrentRouting currentRouting, PeerReportTracker peerTracker)
        implements Feature, StatusDetails {
    @Override
    public List<Stage> stages() {
        return List.of(peerTracker, exchange);
    }

    @Override
    public void register(DynamicLabelMeters meters, ScrapedSeries series) {
        exchange.register(meters);
    }

    @Override
    public Optional<StatusJson.Counts> peers() {
        return Optional.of(peerTracker.fleet().all())
                .filter(all -> !all.isEmpty())
                .map(all -> StatusJson.count(all, Peer::up));
    }

    @Override
    public boolean isRemoved() {
        return peerTracker.membership().isRemoved();
    }

    @Override
    public void addTo(Findings findings) {
        // The peers refuse a removed node, which says nothing about them.
        boolean removed = isRemoved();
        peerTracker
                .fleet()
                .all()
                .forEach(peer -> findings.peer(peer.node(), removed ? Optional.empty() : Optional.of(sidecar(peer))));
    }

    private Findings.OfPeer sidecar(Peer peer) {
        return new Findings.OfPeer(
                contact(peer),
                peer.since(),
                peer.fault().orElse(""),
                peer.wrongResponse(),
                peer.up() ? peer.lastReport().map(NodeReport::deadProxies).orElse(Map.of()) : Map.of(),
                link(peer));
    }

    /**
     * Returns the node through which a peer is reached or heard, if it is not directly. A detour through a node that is
     * itself silent rests on an old report, and is ignored.
     */
    private Optional<OverviewInput.MissingLink> link(Peer peer) {
        return currentRouting
                .detour(peer.node())
                .filter(via -> peerTracker.fleet().of(via).filter(Peer::up).isPresent())
                .map(via -> new OverviewInput.MissingLink(via.value(), true))
                .or(() -> peer.heardOnlyBy().map(via -> new OverviewInput.MissingLink(via.value(), false)));
    }

    private static OverviewInput.Contact contact(Peer peer) {
        if (peer.contact() == Peer.Contact.DOWN) {
            return OverviewInput.Contact.SILENT;
        }
        return peer.answersDirectly() || peer.heardOnlyBy().isPresent()
                ? OverviewInput.Contact.ANSWERS
                : OverviewInput.Contact.DOUBTFUL;
    }
}
