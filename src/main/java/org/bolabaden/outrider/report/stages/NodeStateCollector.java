package org.bolabaden.outrider.report.stages;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.routes.CopyUnreadyReason;
import org.bolabaden.outrider.fleet.peers.NodeReport;
import org.bolabaden.outrider.fleet.peers.Peer;
import org.bolabaden.outrider.fleet.peers.Peers;
import org.bolabaden.outrider.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.health.ratelimit.TraefikProbeRateLimiters;
import org.bolabaden.outrider.health.ratelimit.TraefikResponsiveness;
import org.bolabaden.outrider.health.sentinel.RedisDataLoss;
import org.bolabaden.outrider.health.verdicts.BackendHealth;
import org.bolabaden.outrider.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.plan.EventMutingRules;
import org.bolabaden.outrider.plan.Plan;
import org.bolabaden.outrider.report.overview.CheckFailureClassifier;
import org.bolabaden.outrider.report.overview.DiagnosedCauses;
import org.bolabaden.outrider.report.overview.FailedReleaseDiagnostics;
import org.bolabaden.outrider.report.overview.LocalProxyObservations;
import org.bolabaden.outrider.report.overview.NodeState;
import org.bolabaden.outrider.report.overview.NonBackendCheckFailure;
import org.bolabaden.outrider.report.overview.OverviewInput;
import org.bolabaden.outrider.report.overview.StartingContainerDiagnostics;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.cause.CauseKind;

/** Copies what the stages know into one {@link NodeState}. It judges nothing, and asks no proxy and no peer. */
final class NodeStateCollector {

    private final Stages stages;
    private final Instant now = Instant.now();
    private final Plan plan;
    private final Map<BackendId, BackendHealth> health;
    private final Map<String, String> deadProxies;
    private final EventMutingRules planned;
    private final NodeName self;

    NodeStateCollector(Stages stages) {
        this.stages = stages;
        plan = stages.plan();
        health = stages.health().snapshot();
        deadProxies = stages.deadProxies();
        planned = EventMutingRules.planned(stages.services(), stages.drains().inForce(), now);
        self = stages.services().nameOf(stages.settings().node());
    }

    /** Tests switch the finders off, to show that the evidence alone keeps a failing name from being called well. */
    static boolean usesFinders() {
        return !"off".equals(System.getProperty("outrider.finders"));
    }

    NodeState read() {
        List<Cause> failures = new ArrayList<>(ConfigurationFaultCollector.of(stages, now));
        stages.primaries().dataLosses().forEach(loss -> failures.add(cause(loss)));
        failures.addAll(FailedReleaseDiagnostics.of(stages.drains().inForce()));
        List<Cause> found = new ArrayList<>(starting());
        stages.diagnostics().causes(now).forEach(cause -> (cause.kind().isMeasured() ? failures : found).add(cause));
        if (deadProxies.containsKey(OverviewInput.TRAEFIK)) {
            // A dead Traefik is one cause, although its metrics are silent too.
            failures.removeIf(
                    cause -> cause.kind() == CauseKind.PART && cause.subject().equals("traefik_metrics"));
        }
        RequestPathFaultCollector collector = new RequestPathFaultCollector(stages, plan, health, planned);
        LocalProxyObservations observations = new LocalProxyObservations(
                stages.frontDoor().observations().stream()
                        .map(new ForwardAuthRemedy(stages.discovery())::addedTo)
                        .toList(),
                collector.seen(),
                collector.failedAtOwners(),
                stages.frontDoor().routed(),
                stages.edgeCertificates().described(),
                stages.discovery().view().status().hops(),
                stages.discovery().view().labelledServices());
        return new NodeState(
                now,
                plan,
                health,
                stages.proxies(),
                planned,
                nodes(),
                stages.health().isolation(),
                downSince(),
                List.copyOf(failures),
                observations,
                usesFinders()
                        ? new DiagnosedCauses(List.copyOf(found), collector.found(), checkFaults())
                        : DiagnosedCauses.NONE);
    }

    /** Traefik has no router for a container until its health check passes, so such a copy is among the gone ones. */
    private List<Cause> starting() {
        return Stream.concat(
                        stages.services().backends().stream()
                                .filter(backend -> stages.checkFilter()
                                        .unreadyReason(backend.id())
                                        .equals(Optional.of(CopyUnreadyReason.STARTING)))
                                .map(backend -> StartingContainerDiagnostics.note(
                                        backend.id().service(), backend.node(), now)),
                        PlannedRouting.of(plan).gone().all().stream()
                                .filter(gone -> gone.note().isStarting()
                                        && !PlannedRouting.of(plan)
                                                .gone()
                                                .dead()
                                                .contains(gone.node()))
                                .map(gone -> StartingContainerDiagnostics.note(gone.service(), gone.node(), now)))
                .distinct()
                .toList();
    }

    private Map<BackendId, Instant> downSince() {
        Map<BackendId, Instant> since = new HashMap<>();
        health.forEach((backend, health) -> {
            if (health.verdict().status() == BackendVerdict.Status.DOWN) {
                since.put(backend, stages.history().since(backend, health.verdict()));
            }
        });
        return since;
    }

    private Map<BackendId, NonBackendCheckFailure> checkFaults() {
        Map<BackendId, NonBackendCheckFailure> faults = new HashMap<>();
        for (Backend backend : stages.services().backends()) {
            Optional.ofNullable(health.get(backend.id()))
                    .flatMap(health -> health.verdict().evidence().lastFailure())
                    .flatMap(reason -> CheckFailureClassifier.of(
                                    reason, stages.services().nodes().containsKey(backend.node()))
                            .or(() -> rateLimiters()
                                    .at(backend.address())
                                    .flatMap(rateLimiter -> CheckFailureClassifier.ofEdge(reason, rateLimiter))))
                    .ifPresent(fault -> faults.put(backend.id(), fault));
        }
        return faults;
    }

    private static Cause cause(RedisDataLoss loss) {
        return Cause.ofService(
                CauseKind.DATA_LOSS,
                loss.service().value(),
                loss.service() + " lost data in a restart",
                loss.reason(),
                "Check that server's volume and its 'appendonly' setting, and restore a backup.",
                loss.at());
    }

    private List<OverviewInput.OfNode> nodes() {
        Set<NodeName> names = new LinkedHashSet<>(List.of(self));
        names.addAll(stages.services().nodes().keySet());
        stages.services().backends().forEach(backend -> names.add(backend.node()));
        stages.peers().fleet().all().forEach(peer -> names.add(peer.node()));
        return names.stream().map(this::node).toList();
    }

    private OverviewInput.OfNode node(NodeName name) {
        boolean away = planned.reason(name).isPresent();
        boolean slow = rateLimiters().of(name).responsiveness() == TraefikResponsiveness.SLOW;
        String dns =
                away || stages.health().isolation().isPresent() ? "" : new DeadNodeDnsRemedy(stages, self).of(name);
        if (name.equals(self)) {
            return new OverviewInput.OfNode(
                    name.value(),
                    OverviewInput.Contact.ANSWERS,
                    now,
                    "",
                    deadProxies,
                    away,
                    Optional.empty(),
                    slow,
                    dns);
        }
        // The peers refuse a removed node, which says nothing about them.
        Peers peers = stages.peers().membership().isRemoved()
                ? Peers.NONE
                : stages.peers().fleet();
        return peers.of(name)
                .map(peer -> new OverviewInput.OfNode(
                        name.value(),
                        contact(peer),
                        peer.since(),
                        peer.fault().orElse(""),
                        peer.up()
                                ? peer.lastReport().map(NodeReport::deadProxies).orElse(Map.of())
                                : Map.of(),
                        away,
                        link(peer),
                        slow,
                        dns))
                .orElseGet(() ->
                        new OverviewInput.OfNode(name.value(), OverviewInput.Contact.NONE, now, "", Map.of(), away));
    }

    /**
     * Returns the node through which a peer is reached or heard, if it is not directly. A detour through a node that is
     * itself silent rests on an old report, and is ignored.
     */
    private Optional<OverviewInput.MissingLink> link(Peer peer) {
        return stages.discovery()
                .view()
                .detour(peer.node())
                .filter(via -> stages.peers().fleet().of(via).filter(Peer::up).isPresent())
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

    private TraefikProbeRateLimiters rateLimiters() {
        return stages.discovery().links().reachability().rateLimiters();
    }
}
