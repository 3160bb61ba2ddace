package org.bolabaden.outrider.simulation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.PeerList;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.DrainId;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.drain.PeerDrainSupplier;
import org.bolabaden.outrider.features.fleet.peers.NodeReport;
import org.bolabaden.outrider.features.fleet.peers.NodeReportJson;
import org.bolabaden.outrider.features.fleet.peers.PeerEvents;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.peers.PeerReportsFile;
import org.bolabaden.outrider.features.fleet.peers.Peers;

/** What a simulated sidecar knows of the others, as {@link PeerReportTracker} keeps it. */
public final class SimulatedPeers implements PeerDrainSupplier {
    private final SimulatedMachine machine;
    private final PeerReportsFile file;
    private final Runnable drained;
    private final Map<NodeName, NodeReport> remembered;
    private Peers peers = Peers.NONE;

    SimulatedPeers(SimulatedMachine machine, Path stateDirectory, Runnable drained) {
        this.machine = machine;
        this.file = PeerReportsFile.in(stateDirectory);
        this.drained = drained;
        this.remembered = read();
    }

    private Map<NodeName, NodeReport> read() {
        try {
            return file.read();
        } catch (IOException unreadable) {
            return Map.of();
        }
    }

    void follow(Configuration running) {
        Map<NodeName, java.net.URI> wanted = PeerList.of(running.settings(), running.registry());
        change(now -> now.following(wanted, remembered, false, machine.clock().instant()));
    }

    /** That one answered, with what it says of itself, over the wire's own form. */
    public void answered(NodeName peer, byte[] said) {
        try {
            NodeReport report = NodeReportJson.read(said);
            change(now ->
                    now.answered(peer, Optional.of(report), machine.clock().instant()));
        } catch (IllegalArgumentException foreign) {
            failed(peer, String.valueOf(foreign.getMessage()));
        }
    }

    /** That one did not answer. */
    public void failed(NodeName peer, String why) {
        change(now -> now.failed(peer, why, machine.clock().instant()));
    }

    private void change(UnaryOperator<Peers> step) {
        Peers before = peers;
        peers = step.apply(before);
        PeerEvents.between(before, peers, peers.made(), machine.clock().instant())
                .forEach(machine::emit);
        if (!before.made().equals(peers.made()) || !before.revoked().equals(peers.revoked())) {
            try {
                file.write(peers);
            } catch (IOException full) {
                // The disk's faults are no events here.
            }
            drained.run();
        }
    }

    Peers fleet() {
        return peers;
    }

    @Override
    public Drains made() {
        return peers.made();
    }

    @Override
    public Set<DrainId> revoked() {
        return peers.revoked();
    }

    @Override
    public boolean isKnown(NodeName node) {
        return peers.isKnown(node);
    }
}
