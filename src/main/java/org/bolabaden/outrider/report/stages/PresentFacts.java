package org.bolabaden.outrider.report.stages;

import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.BackendId;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.config.registry.Section;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.ServiceName;
import org.bolabaden.outrider.fleet.peers.NodeReport;
import org.bolabaden.outrider.fleet.peers.Peer;
import org.bolabaden.outrider.fleet.peers.Peers;
import org.bolabaden.outrider.fleet.routing.PassedService;
import org.bolabaden.outrider.health.budget.EdgeBudgets;
import org.bolabaden.outrider.health.budget.EdgeSpeed;
import org.bolabaden.outrider.health.probe.FailureReason;
import org.bolabaden.outrider.health.probe.ProbeResult;
import org.bolabaden.outrider.health.replicas.ReplicaWatch;
import org.bolabaden.outrider.health.sentinel.DataLoss;
import org.bolabaden.outrider.health.verdicts.BackendHealth;
import org.bolabaden.outrider.health.verdicts.Verdict;
import org.bolabaden.outrider.plan.EventSilences;
import org.bolabaden.outrider.plan.Plan;
import org.bolabaden.outrider.plan.Proxies;
import org.bolabaden.outrider.plan.ServerPlan;
import org.bolabaden.outrider.plan.ServicePlan;
import org.bolabaden.outrider.report.history.HistoryStage;
import org.bolabaden.outrider.report.overview.Facts;
import org.bolabaden.outrider.report.overview.Overview;
import org.bolabaden.outrider.support.cause.Cause;

/** Collects the facts for an overview from the stages. It asks no proxy and no peer. */
final class PresentFacts {
    private static final Set<FailureReason.Kind> NO_HOST =
            Set.of(FailureReason.Kind.CONNECT_TIMEOUT, FailureReason.Kind.UNREACHABLE);

    private final Stages stages;
    private final Instant now = Instant.now();
    private final Plan plan;
    private final Map<BackendId, BackendHealth> health;
    private final Map<String, String> deadProxies;
    private final EventSilences planned;
    private final NodeName self;

    PresentFacts(Stages stages) {
        this.stages = stages;
        plan = stages.plan();
        health = stages.health().snapshot();
        deadProxies = stages.deadProxies();
        planned = EventSilences.planned(stages.services(), stages.drains().inForce(), now);
        self = stages.services().nameOf(stages.settings().node());
    }

    Overview overview() {
        Proxies proxies = stages.proxies();
        return Overview.of(new Facts(
                now,
                nodes(),
                Stream.concat(
                                plan.services().values().stream()
                                        .map(service -> service(service, proxies.served(service))),
                                plan.routing().passed().stream().map(this::passed))
                        .toList(),
                planned.drains().all(),
                stages.health().isolation(),
                Stream.of(
                                stages.primaries().dataLosses().stream().map(PresentFacts::cause),
                                ConfigurationCauses.of(stages, now).stream(),
                                stages.noted().causes(now).stream()
                                        .filter(cause -> !isAvertedByHaproxy(cause, proxies)))
                        .flatMap(causes -> causes)
                        .toList(),
                names()));
    }

    /** Returns true for a replica in a pool of which HAProxy's own check has chosen one server, as a check for the role does. */
    private boolean isAvertedByHaproxy(Cause cause, Proxies proxies) {
        ServicePlan service =
                cause.kind().equals(ReplicaWatch.KIND) ? plan.services().get(new ServiceName(cause.subject())) : null;
        if (service == null) {
            return false;
        }
        Collection<Proxies.Server> servers = proxies.served(service).servers().values();
        return servers.stream().filter(Proxies.Server::serving).count() == 1
                && servers.stream()
                        .flatMap(server -> server.out().stream())
                        .anyMatch(out -> out.state().equals("down"));
    }

    /** Returns the steps that fail on the way to the wanted names. */
    List<Facts.OfName> names() {
        return new NameFaults(stages, plan, health, planned).all();
    }

    private static Cause cause(DataLoss loss) {
        return Cause.ofService(
                "data_loss",
                loss.service().value(),
                loss.service() + " lost data in a restart",
                loss.reason(),
                "Check that server's volume and its 'appendonly' setting, and restore a backup.",
                loss.at());
    }

    HistoryStage.Sample sample() {
        Map<String, Optional<Instant>> unproven = new HashMap<>();
        health.forEach((backend, known) -> {
            Verdict verdict = known.verdict();
            if (verdict.status() == Verdict.Status.DOWN) {
                unproven.put(backend.toString(), Optional.of(verdict.since()));
            } else if (verdict.status() == Verdict.Status.UNVERIFIED || verdict.adopted()) {
                unproven.put(backend.toString(), Optional.empty());
            }
        });
        Map<String, Integer> micros = new HashMap<>();
        plan.services().forEach((name, service) -> micros.put(name.value(), micros(service)));
        return new HistoryStage.Sample(
                stages.overview(), name -> micros.getOrDefault(name, 0), unproven, health.size());
    }

    private int micros(ServicePlan service) {
        LongSummaryStatistics nanos = new LongSummaryStatistics();
        for (ServerPlan server : service.servers()) {
            Optional.ofNullable(server.serving() ? health.get(server.backend().id()) : null)
                    .flatMap(BackendHealth::last)
                    .filter(ProbeResult::passed)
                    .ifPresent(result -> nanos.accept(result.timings().total()));
        }
        return (int) (nanos.getAverage() / 1_000);
    }

    private List<Facts.OfNode> nodes() {
        Set<NodeName> names = new LinkedHashSet<>(List.of(self));
        names.addAll(stages.services().nodes().keySet());
        stages.services().backends().forEach(backend -> names.add(backend.node()));
        stages.peers().fleet().members().forEach(peer -> names.add(peer.node()));
        return names.stream().map(this::node).toList();
    }

    private Facts.OfNode node(NodeName name) {
        boolean away = planned.reason(name).isPresent();
        boolean slow = budgets().of(name).speed() == EdgeSpeed.SLOW;
        String dns = away || stages.health().isolation().isPresent() ? "" : new DnsRemedies(stages, self).of(name);
        if (name.equals(self)) {
            return new Facts.OfNode(
                    name.value(), Facts.Contact.ANSWERS, now, "", deadProxies, away, Optional.empty(), slow, dns);
        }
        // The peers refuse a removed node, which says nothing about them.
        Peers fleet = stages.peers().membership().isRemoved()
                ? Peers.NONE
                : stages.peers().fleet();
        return fleet.of(name)
                .map(peer -> new Facts.OfNode(
                        name.value(),
                        contact(peer),
                        peer.since(),
                        peer.fault().orElse(""),
                        peer.up() ? peer.view().map(NodeReport::deadProxies).orElse(Map.of()) : Map.of(),
                        away,
                        link(peer),
                        slow,
                        dns))
                .orElseGet(() -> new Facts.OfNode(name.value(), Facts.Contact.NONE, now, "", Map.of(), away));
    }

    /**
     * Returns the node through which a peer is reached or heard, if it is not directly. A detour through a node that is
     * itself silent rests on an old report, and is ignored.
     */
    private Optional<Facts.MissingLink> link(Peer peer) {
        return stages.discovery()
                .detour(peer.node())
                .filter(via -> stages.peers().fleet().of(via).filter(Peer::up).isPresent())
                .map(via -> new Facts.MissingLink(via.value(), true))
                .or(() -> peer.heardOnlyBy().map(via -> new Facts.MissingLink(via.value(), false)));
    }

    private static Facts.Contact contact(Peer peer) {
        if (peer.contact() == Peer.Contact.DOWN) {
            return Facts.Contact.SILENT;
        }
        return peer.answersDirectly() || peer.heardOnlyBy().isPresent()
                ? Facts.Contact.ANSWERS
                : Facts.Contact.DOUBTFUL;
    }

    private Facts.OfService service(ServicePlan one, Proxies.Served served) {
        Service service = one.service();
        boolean site = service.section() == Section.HTTP;
        Optional<String> deadProxy =
                deadProxies.containsKey(Facts.HAPROXY) && !served.servers().isEmpty()
                        ? Optional.of(Facts.HAPROXY)
                        : Optional.of(Facts.TRAEFIK).filter(proxy -> site && deadProxies.containsKey(proxy));
        return new Facts.OfService(
                service.name().value(),
                site,
                one.servers().stream()
                        .map(server -> backend(server, deadProxy.isPresent() ? Proxies.Served.AS_PLANNED : served))
                        .filter(backend -> backend.status() != Verdict.Status.ABSENT || backend.serving())
                        .toList(),
                service.dependsOn().stream().map(ServiceName::value).toList(),
                one.panic(),
                deadProxy);
    }

    private Facts.OfService passed(PassedService passed) {
        List<Facts.OfBackend> backends = passed.byBackend().entrySet().stream()
                .map(one -> new Facts.OfBackend(
                        one.getKey().id().endpoint().toString(),
                        one.getKey().node().value(),
                        one.getValue().status(),
                        one.getValue().serves(),
                        false,
                        one.getValue().drained()
                                || planned.reason(one.getKey().node()).isPresent(),
                        now,
                        one.getValue().why()))
                .toList();
        Optional<String> deadProxy = Optional.of(Facts.TRAEFIK).filter(deadProxies::containsKey);
        return new Facts.OfService(
                passed.service().name().value(), false, backends, List.of(), Optional.empty(), deadProxy);
    }

    private EdgeBudgets budgets() {
        return stages.discovery().links().edges().budgets();
    }

    private Facts.OfBackend backend(ServerPlan server, Proxies.Served served) {
        Backend backend = server.backend();
        Verdict verdict = Objects.requireNonNullElseGet(health.get(backend.id()), () -> BackendHealth.unverified(now))
                .verdict();
        Optional<Proxies.Out> out = verdict.alive() ? served.out(server) : Optional.empty();
        Optional<FailureReason> failure = out.isEmpty() ? verdict.evidence().lastFailure() : Optional.empty();
        return new Facts.OfBackend(
                backend.id().endpoint().toString(),
                backend.node().value(),
                out.isPresent() ? Verdict.Status.DOWN : verdict.status(),
                served.serving(server),
                failure.filter(why -> NO_HOST.contains(why.kind())).isPresent(),
                planned.reason(backend).isPresent(),
                out.isPresent() ? now : stages.history().since(backend.id(), verdict),
                out.map(Proxies.Out::reason).orElse(verdict.up() ? server.reason() : verdict.reason()),
                failure.flatMap(why -> CheckFaults.of(
                                why, stages.services().nodes().containsKey(backend.node()))
                        .or(() -> budgets().at(backend.address()).flatMap(edge -> CheckFaults.ofEdge(why, edge)))));
    }
}
