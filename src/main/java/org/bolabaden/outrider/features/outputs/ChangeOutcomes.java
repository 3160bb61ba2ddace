package org.bolabaden.outrider.features.outputs;

import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.health.sentinel.PrimaryTrackingStage;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.features.fleet.ChangeOutcome;
import org.bolabaden.outrider.features.fleet.gone.GoneReport;
import org.bolabaden.outrider.features.fleet.peers.NodeReport;
import org.bolabaden.outrider.features.fleet.peers.Peer;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.routing.RoutingDecisionLoop;
import org.bolabaden.outrider.features.outputs.render.OutputStatus;
import org.bolabaden.outrider.features.outputs.render.OutputUpdateLoop;

/** Finds out how far an operator's changes have come, from this node's stages and its peers' last reports. */
@Singleton
public record ChangeOutcomes(
        RunningConfiguration configuration,
        PrimaryTrackingStage primaryTracker,
        LatestPlan latestPlan,
        RoutingDecisionLoop routingLoop,
        PeerReportTracker peerTracker,
        OutputUpdateLoop outputLoop,
        DrainManager drainManager,
        OutputFiles outputFiles) {
    private static final Set<OutputStatus.State> STUCK = Set.of(
            OutputStatus.State.HELD,
            OutputStatus.State.REJECTED,
            OutputStatus.State.FAILED,
            OutputStatus.State.PENDING);

    /** Returns the outcome of the drains and undrains that were made on this node. */
    public ChangeOutcome ofDrains() {
        List<OutputStatus> files = outputLoop.statuses().stream()
                .filter(file -> outputFiles.carriesDrains(file.template()))
                .toList();
        boolean applied = latestPlan.isAsExpected()
                && files.stream().noneMatch(file -> file.state() == OutputStatus.State.CHECKING);
        List<String> obstacles = files.stream()
                .filter(file -> STUCK.contains(file.state()))
                .map(file -> file.reason()
                        .orElse(file.template().output() + " is " + file.state().word()))
                .toList();
        return ofFleet(
                applied && obstacles.isEmpty(),
                report -> drainManager.areFollowedBy(report.left().keySet()),
                drainManager.unsaved(),
                obstacles);
    }

    /** Returns the outcome of {@code outrider forget}. */
    public ChangeOutcome ofForgottenNames() {
        GoneReport own = routingLoop.view().decision().report().gone();
        return ofFleet(true, report -> report.gone().hasForgottenAllOf(own), routingLoop.forgottenUnsaved(), List.of());
    }

    /** Returns the outcome of {@code outrider forget-primary}, which is for this node alone. */
    public ChangeOutcome ofPrimaries() {
        String self = configuration.settings().node().value();
        return new ChangeOutcome(self, List.of(self), List.of(), List.of(), primaryTracker.unsaved(), List.of());
    }

    private ChangeOutcome ofFleet(
            boolean here, Predicate<NodeReport> follows, Optional<String> unsaved, List<String> obstacles) {
        String self = configuration.settings().node().value();
        List<String> inForce = new ArrayList<>();
        List<String> pending = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        (here ? inForce : pending).add(self);
        for (Peer peer : peerTracker.fleet().all()) {
            List<String> group = peer.heardReport().filter(follows).isPresent() ? inForce : pending;
            boolean answers = peer.up() || (peer.contact() == Peer.Contact.UNKNOWN && peer.failures() == 0);
            (answers ? group : silent).add(peer.node().value());
        }
        return new ChangeOutcome(self, inForce, pending, silent, unsaved, obstacles);
    }
}
