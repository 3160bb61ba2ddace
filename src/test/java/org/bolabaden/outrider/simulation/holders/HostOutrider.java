package org.bolabaden.outrider.simulation.holders;

import com.fasterxml.jackson.databind.node.ArrayNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.HopSecret;
import org.bolabaden.outrider.core.config.settings.LoadBalancingSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.LocalDrains;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.plan.PlanInput;
import org.bolabaden.outrider.core.plan.Planner;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeLinkReport;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughObservedState;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.features.fleet.docker.SimulatedDocker;
import org.bolabaden.outrider.features.fleet.holders.HolderRecord;
import org.bolabaden.outrider.features.fleet.holders.HolderReport;
import org.bolabaden.outrider.features.fleet.holders.PeerHolderReports;
import org.bolabaden.outrider.features.fleet.holders.StoredHolders;
import org.bolabaden.outrider.features.fleet.holders.TurnEligibility;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.features.fleet.peers.NodeReport;
import org.bolabaden.outrider.features.fleet.peers.NodeReportJson;
import org.bolabaden.outrider.features.fleet.reports.LatestPeerReports;
import org.bolabaden.outrider.features.fleet.reports.LocalRoutingReport;
import org.bolabaden.outrider.features.fleet.routing.FleetRoutingCalculator;
import org.bolabaden.outrider.features.fleet.routing.FleetRoutingInput;
import org.bolabaden.outrider.features.fleet.routing.PreviousRoutingState;
import org.bolabaden.outrider.features.fleet.routing.RoutingDecision;
import org.bolabaden.outrider.features.fleet.routing.SimulatedDecisions;
import org.bolabaden.outrider.features.fleet.routing.TurnEligibilityEvaluator;
import org.bolabaden.outrider.features.fleet.routing.saved.SavedRouting;
import org.bolabaden.outrider.simulation.disk.Disk;
import org.bolabaden.outrider.support.json.JsonTrees;

/**
 * One run of a node's Outrider, with the product's routing, planner, reports and state files. Each step returns true if
 * it has changed something.
 */
final class HostOutrider {
    RoutingDecision last;

    private final DatabaseHost host;
    private final DatabaseFleet fleet;
    private final Instant started;
    private final Map<NodeName, NodeReport> heard = new TreeMap<>();
    private final Map<NodeName, Boolean> answers = new TreeMap<>();
    private final Map<NodeName, Instant> dead;
    private Optional<LocalPublishedServices> docker = Optional.empty();
    private Map<BackendId, BackendVerdict> verdicts = Map.of();
    private NodeReport report;
    private boolean due = true;

    HostOutrider(DatabaseHost host, DatabaseFleet fleet) {
        this.host = host;
        this.fleet = fleet;
        this.started = fleet.now;
        SavedRouting saved = SimulatedDecisions.reopened(
                host.saved, DatabaseHost.root(new Disk(new Random(0))).resolve("state"));
        if (fleet.planted == HolderFault.FORGETS_HOLDERS_AT_A_RESTART) {
            saved = withoutHolders(saved);
        }
        if (fleet.planted == HolderFault.FORGETS_REFUSALS_AT_A_RESTART) {
            saved = withHolders(saved, withoutRefusals(saved.holders()));
        }
        dead = new TreeMap<>(saved.owners().dead());
        decide(PreviousRoutingState.of(saved, host.files, new HopSecret("0".repeat(32)), host.now()), Map.of());
        host.lostState = false;
    }

    /** Returns the state as a release without holders has it. */
    static SavedRouting withoutHolders(SavedRouting saved) {
        return withHolders(saved, StoredHolders.UNSAVED);
    }

    private static StoredHolders withoutRefusals(StoredHolders stored) {
        Map<ClaimedPlace, HolderRecord> all = new TreeMap<>(stored.holders());
        all.replaceAll((place, one) -> new HolderRecord(
                place,
                one.term(),
                one.revision() + 1,
                one.id(),
                one.copyPolicy(),
                one.state(),
                Set.of(),
                one.names(),
                one.turn()));
        return new StoredHolders(
                stored.knowledge(), stored.waits(), all, List.of(), stored.ranks(), stored.addresses());
    }

    static SavedRouting withHolders(SavedRouting saved, StoredHolders holders) {
        return new SavedRouting(
                saved.routes(), saved.containers(), saved.owners(), saved.gone(), saved.labels(), holders);
    }

    List<BooleanSupplier> steps() {
        List<BooleanSupplier> steps =
                new ArrayList<>(List.of(() -> wakes(readDocker()), () -> wakes(check()), this::decide));
        fleet.hosts.stream().filter(peer -> peer != host).forEach(peer -> steps.add(() -> wakes(ask(peer))));
        return steps;
    }

    boolean wakes(boolean changed) {
        due |= changed;
        return changed;
    }

    void forget(String service) {
        decide(last.previous().forgetting(service, host.now()), checked());
    }

    private boolean readDocker() {
        ArrayNode list = JsonTrees.array();
        host.containers.stream()
                .filter(one -> one.runs || fleet.planted != HolderFault.TAKES_A_CRASH_FOR_A_REMOVAL)
                .forEach(one -> one.listIn(list));
        if (fleet.planted == HolderFault.TAKES_A_REMOVAL_FOR_A_CRASH) {
            fleet.removed.stream()
                    .filter(one -> one.host == host && !host.containers.contains(one))
                    .forEach(one -> {
                        one.runs = false;
                        one.listIn(list);
                    });
        }
        Optional<LocalPublishedServices> before = docker;
        try {
            docker = Optional.of(SimulatedDocker.listed(list));
        } catch (IOException noList) {
            throw new UncheckedIOException(noList);
        }
        return !docker.equals(before);
    }

    private boolean check() {
        Map<BackendId, BackendVerdict> before = verdicts;
        verdicts = last.running().registry().backends().stream()
                .collect(Collectors.toMap(
                        Backend::id,
                        backend -> new BackendVerdict(
                                fleet.answering(host, backend.address()).isPresent()
                                        ? BackendVerdict.Status.UP
                                        : BackendVerdict.Status.DOWN,
                                Instant.EPOCH,
                                "",
                                Optional.empty())));
        return !verdicts.equals(before);
    }

    private boolean ask(DatabaseHost peer) {
        NodeName name = host.files.registry().nodes().values().stream()
                .filter(node -> node.address().orElseThrow().equals(peer.address))
                .findFirst()
                .orElseThrow()
                .name();
        List<Object> before = Arrays.asList(heard.get(name), answers.get(name), dead.get(name), host.drains());
        Optional<NodeReport> response = peer.outrider
                .map(other -> other.report)
                .filter(told -> fleet.reaches(host, peer) && told.node().equals(name));
        response.ifPresent(told -> heard.put(name, told));
        response.ifPresent(_ -> host.drainsBy.put(peer, peer.ownDrains()));
        answers.put(name, response.isPresent());
        dead.compute(
                name, (_, since) -> fleet.reaches(host, peer) ? null : Objects.requireNonNullElse(since, host.now()));
        return !before.equals(Arrays.asList(heard.get(name), answers.get(name), dead.get(name), host.drains()));
    }

    private Map<TurnEligibility.Of, TurnEligibility> checked() {
        return TurnEligibilityEvaluator.of(
                last, id -> Optional.ofNullable(verdicts.get(id)), host.drains(), host.now());
    }

    private boolean decide() {
        if (!due) {
            return false;
        }
        decide(last.previous(), checked());
        return true;
    }

    private void decide(PreviousRoutingState previous, Map<TurnEligibility.Of, TurnEligibility> checked) {
        RoutingDecision before = last;
        last = FleetRoutingCalculator.decide(
                new FleetRoutingInput(
                        host.files,
                        new FleetRoutingInput.OwnNode(
                                Optional.empty(), docker, Set.of(5432, 5433, 9187), "", true, OptionalInt.empty()),
                        peers(),
                        new FleetRoutingInput.Connectivity(
                                HopProbeSnapshot.NOTHING, NodeLinkReport.WHOLE, Map.copyOf(dead)),
                        PassthroughObservedState.NONE,
                        host.drains(),
                        host.now(),
                        host.lostState,
                        checked),
                previous);
        host.saved = last.discovered().orElseThrow().saved();
        due = before == null
                || !last.report().equals(before.report())
                || !last.running().equals(before.running());
        if (due) {
            report = told(last.report());
        }
        if (before != null) {
            host.events.addAll(SimulatedDecisions.events(before, last));
        }
        host.apply(Planner.plan(
                        0,
                        PlanInput.judged(
                                registry(),
                                LoadBalancingSettings.DEFAULT,
                                verdicts,
                                Map.of(),
                                host.drains(),
                                host.now()))
                .plan());
    }

    private Registry registry() {
        Registry running = last.running().registry();
        Map<ServiceName, Service> all = new LinkedHashMap<>(running.services());
        if (fleet.planted == HolderFault.IGNORES_THE_TURN) {
            all.replaceAll((_, service) -> service.with(service.copyPolicy(), Optional.empty(), service.backends()));
        }
        return running.with(all, "planned");
    }

    private LatestPeerReports peers() {
        return new LatestPeerReports(
                        part(NodeReport::routes),
                        part(NodeReport::containers),
                        part(NodeReport::gone),
                        those(Boolean.FALSE::equals))
                .withExposures(part(NodeReport::exposure))
                .with(new PeerHolderReports(
                                part(NodeReport::holders), those(Boolean.TRUE::equals), those(Objects::isNull))
                        .overdue(fleet.planted != HolderFault.WAITS_WITHOUT_END
                                && !fleet.now.isBefore(started.plus(StoredHolders.MAX_WAIT))));
    }

    private Set<NodeName> those(Predicate<Boolean> response) {
        return host.files.registry().nodes().keySet().stream()
                .filter(node -> response.test(answers.get(node)))
                .collect(Collectors.toSet());
    }

    private <T> Map<NodeName, T> part(Function<NodeReport, T> of) {
        return heard.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, node -> of.apply(node.getValue())));
    }

    private NodeReport told(LocalRoutingReport own) {
        HolderReport holders = new HolderReport(
                own.holders().holders().stream()
                        .filter(one -> fleet.planted != HolderFault.DOES_NOT_REPEAT_THE_PEERS
                                || one.node().equals(host.name))
                        .toList(),
                own.holders().ranks(),
                own.holders().addresses(),
                own.holders().states(),
                own.holders().notes(),
                own.holders().unsure());
        NodeReport bare = new NodeReport(
                host.files.settings().node(),
                "simulated",
                "1",
                Instant.EPOCH,
                Optional.empty(),
                0,
                Map.of(),
                LocalDrains.NONE,
                Map.of(),
                Map.of());
        return NodeReportJson.read(NodeReportJson.write(bare.withRoutes(own.routes(), own.containers(), Map.of())
                .withGone(own.gone())
                .withExposure(own.exposure())
                .withHolders(holders)));
    }
}
