package org.bolabaden.outrider.report.stages;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.bolabaden.outrider.apply.render.OutputStatus;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.settings.ProxyKind;
import org.bolabaden.outrider.fleet.gone.GoneReport;
import org.bolabaden.outrider.fleet.peers.NodeReport;
import org.bolabaden.outrider.fleet.peers.Peer;

/** Finds out how far an operator's changes have come, from this node's stages and its peers' last reports. */
public record ChangeOutcomes(Stages stages) {
    private static final Set<OutputStatus.State> STUCK = Set.of(
            OutputStatus.State.HELD,
            OutputStatus.State.REJECTED,
            OutputStatus.State.FAILED,
            OutputStatus.State.PENDING);

    /** Returns the outcome of the drains and undrains that were made on this node. */
    public ChangeOutcome ofDrains() {
        List<OutputStatus> files = stages.outputs().statuses().stream()
                .filter(file -> carriesDrains(file.template()))
                .toList();
        boolean applied = stages.planned().isAsExpected()
                && files.stream().noneMatch(file -> file.state() == OutputStatus.State.CHECKING);
        List<String> obstacles = files.stream()
                .filter(file -> STUCK.contains(file.state()))
                .map(file -> file.reason()
                        .orElse(file.template().output() + " is " + file.state().word()))
                .toList();
        return ofFleet(
                applied && obstacles.isEmpty(),
                report -> stages.drains().areFollowedBy(report.left().keySet()),
                stages.drains().unsaved(),
                obstacles);
    }

    /** Returns true if a proxy learns of drains from that file. Its socket does not tell HAProxy of a maintenance page. */
    boolean carriesDrains(NodeSettings.Template template) {
        return switch (template.kind()) {
            case "builtin:traefik-http", "builtin:haproxy-http" -> true;
            case "builtin:haproxy-tcp" -> stages.settings().haproxy().socket().isEmpty();
            default -> ProxyKind.of(template) == ProxyKind.TRAEFIK;
        };
    }

    /** Returns the outcome of {@code outrider forget}. */
    public ChangeOutcome ofForgottenNames() {
        GoneReport own = stages.discovery().routing().report().gone();
        return ofFleet(
                true,
                report -> report.gone().hasForgottenAllOf(own),
                stages.discovery().forgottenUnsaved(),
                List.of());
    }

    /** Returns the outcome of {@code outrider forget-primary}, which is for this node alone. */
    public ChangeOutcome ofPrimaries() {
        String self = stages.settings().node().value();
        return new ChangeOutcome(
                self, List.of(self), List.of(), List.of(), stages.primaries().unsaved(), List.of());
    }

    private ChangeOutcome ofFleet(
            boolean here, Predicate<NodeReport> follows, Optional<String> unsaved, List<String> obstacles) {
        String self = stages.settings().node().value();
        List<String> inForce = new ArrayList<>();
        List<String> pending = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        (here ? inForce : pending).add(self);
        for (Peer peer : stages.peers().fleet().all()) {
            List<String> group = peer.heardReport().filter(follows).isPresent() ? inForce : pending;
            boolean answers = peer.up() || (peer.contact() == Peer.Contact.UNKNOWN && peer.failures() == 0);
            (answers ? group : silent).add(peer.node().value());
        }
        return new ChangeOutcome(self, inForce, pending, silent, unsaved, obstacles);
    }
}
