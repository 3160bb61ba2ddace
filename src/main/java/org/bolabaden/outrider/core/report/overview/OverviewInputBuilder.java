package org.bolabaden.outrider.core.report.overview;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.verdicts.SuspectedPartition;
import org.bolabaden.outrider.core.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;

/** Turns a node's state into the input that the evaluator reads. Pure. */
final class OverviewInputBuilder {
    private final NodeState state;
    private final List<OverviewInput.OfService> services;

    OverviewInputBuilder(NodeState state) {
        this.state = state;
        this.services = new ServiceStateAssembler(state).all();
    }

    OverviewInput input() {
        List<Cause> noted = Stream.concat(state.failures().stream(), state.diagnosed().causes().stream())
                .filter(cause -> !isAvertedByHaproxy(cause))
                .filter(cause -> !SentinelFaultDeduplicator.includes(cause, services, state.now()))
                .map(cause -> withLostWrites(cause).began(state.now()))
                .toList();
        return new OverviewInput(
                state.now(),
                state.nodes(),
                services,
                state.planned().drains().all(),
                state.isolation().or(() -> withoutAddress(noted)),
                noted,
                state.faults());
    }

    /** A node without its private address may still reach its gateway, and so not look isolated. */
    private Optional<SuspectedPartition> withoutAddress(List<Cause> noted) {
        return OverviewInput.lostAddress(noted)
                .filter(_ -> state.nodes().stream()
                        .skip(1)
                        .noneMatch(node -> node.contact() == OverviewInput.Contact.ANSWERS))
                .map(cause -> new SuspectedPartition(cause.since(), cause.why()));
    }

    SiteHealthEvidence evidence(Set<String> updating) {
        return new SiteHealthEvidence(
                new SiteHealthEvaluator(state, services).all(),
                state.proxyObservations().faults().stream()
                        .flatMap(fault -> fault.services().stream())
                        .collect(Collectors.toSet()),
                updating,
                onDrainedNodes(),
                ofContainers());
    }

    /** A container that has stopped may have no backend, so the gone names count too. */
    private Set<String> onDrainedNodes() {
        Set<String> away = state.nodes().stream()
                .filter(OverviewInput.OfNode::planned)
                .map(OverviewInput.OfNode::name)
                .collect(Collectors.toSet());
        if (away.isEmpty()) {
            return Set.of();
        }
        Map<String, Boolean> drained = new HashMap<>();
        BiConsumer<String, String> copy = (name, node) -> drained.merge(name, away.contains(node), Boolean::logicalAnd);
        services.forEach(service -> service.backends().forEach(backend -> copy.accept(service.name(), backend.node())));
        state.plan()
                .fleet()
                .goneCopies()
                .forEach(gone -> copy.accept(gone.service().value(), gone.node().value()));
        drained.values().removeIf(all -> !all);
        return drained.keySet();
    }

    private Set<String> ofContainers() {
        return Stream.of(
                        state.proxyObservations().labelled().stream(),
                        state.plan().services().values().stream()
                                .map(ServicePlan::service)
                                .filter(service -> service.route().isPresent())
                                .map(service -> service.name().value()),
                        state.plan().fleet().passthrough().stream()
                                .map(passthrough -> passthrough.service().name().value()))
                .flatMap(Function.identity())
                .collect(Collectors.toSet());
    }

    /**
     * Returns true for a replica in a pool of which HAProxy's own check has chosen one server, as a check for the role
     * does.
     */
    private boolean isAvertedByHaproxy(Cause cause) {
        ServicePlan service = cause.kind() == CauseKind.REPLICA
                ? state.plan().services().get(new ServiceName(cause.subject()))
                : null;
        if (service == null) {
            return false;
        }
        Collection<BackendsReceivingTraffic.Server> servers =
                state.proxies().served(service).servers().values();
        return servers.stream().filter(BackendsReceivingTraffic.Server::serving).count() == 1
                && servers.stream()
                        .flatMap(server -> server.out().stream())
                        .anyMatch(out -> out.state().equals("down"));
    }

    /** A socket that takes no command is an outage of the services whose writes HAProxy sends to replicas meanwhile. */
    private Cause withLostWrites(Cause cause) {
        if (cause.kind() != CauseKind.SOCKET) {
            return cause;
        }
        List<String> split = state.plan().services().values().stream()
                .filter(service -> ServiceStateAssembler.servesBesidePrimary(service, state.proxies()))
                .map(service -> service.service().name().value())
                .toList();
        return split.isEmpty()
                ? cause
                : cause.why(cause.why() + ". Clients reach servers that are not the primary")
                        .asOutageOf(split);
    }
}
