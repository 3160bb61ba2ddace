package org.bolabaden.outrider.core.report.overview;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.FollowedServer;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.HopHeaders;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.core.plan.PassedSite;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServicePlan;

/** Joins the plan, the checks and what HAProxy has into the input for each service. Pure. */
record ServiceStateAssembler(NodeState state) {

    private static final Set<FailureReason.Kind> NO_HOST =
            Set.of(FailureReason.Kind.CONNECT_TIMEOUT, FailureReason.Kind.UNREACHABLE);
    private static final Set<Integer> OF_A_PROXY = Set.of(404, 502, 503, 504, HopHeaders.ABSENT);

    List<OverviewInput.OfService> all() {
        return only(_ -> true);
    }

    List<OverviewInput.OfService> only(Predicate<Service> wanted) {
        return Stream.concat(
                        state.plan().services().values().stream()
                                .filter(service -> wanted.test(service.service()) && !isSpare(service))
                                .map(service -> service(service, state.proxies().served(service))),
                        state.plan().fleet().passthrough().stream()
                                .filter(name -> wanted.test(name.service()))
                                .map(this::ofPassthrough))
                .toList();
    }

    /** A backend without clients and without a server that is up is no outage, and no maintenance either. */
    private boolean isSpare(ServicePlan plan) {
        return plan.service().isUnused()
                && plan.servers().stream().noneMatch(state.proxies().served(plan)::serving);
    }

    /** Returns true if the plan has one server for all clients, and the proxy sends clients to another. */
    static boolean servesBesidePrimary(ServicePlan service, BackendsReceivingTraffic proxies) {
        if (!service.singlePrimary() || service.servers().stream().noneMatch(ServerPlan::serving)) {
            return false;
        }
        BackendsReceivingTraffic.Served served = proxies.served(service);
        return service.servers().stream().anyMatch(server -> served.serving(server) && !server.serving());
    }

    private OverviewInput.OfService service(ServicePlan plan, BackendsReceivingTraffic.Served served) {
        Service service = plan.service();
        boolean site = service.section() == RegistrySection.HTTP;
        Optional<String> deadProxy = state.self().deadProxies().containsKey(OverviewInput.HAPROXY)
                        && !served.servers().isEmpty()
                ? Optional.of(OverviewInput.HAPROXY)
                : Optional.of(OverviewInput.TRAEFIK)
                        .filter(proxy -> site && state.self().deadProxies().containsKey(proxy));
        return new OverviewInput.OfService(
                service.name().value(),
                site,
                plan.servers().stream()
                        .filter(server -> isExpected(server.backend())
                                || (deadProxy.isPresent() ? server.serving() : served.serving(server)))
                        .map(server -> backend(
                                server, deadProxy.isPresent() ? BackendsReceivingTraffic.Served.AS_PLANNED : served))
                        .toList(),
                service.dependsOn().stream().map(ServiceName::value).toList(),
                plan.panic(),
                deadProxy);
    }

    /** An absent container is no backend. A standby is one, and so is a server in maintenance. */
    private boolean isExpected(Backend backend) {
        BackendHealth health = state.health().get(backend.id());
        return health == null
                || health.verdict().status() != BackendVerdict.Status.ABSENT
                || health.verdict().standsBy()
                || backend.isPaused();
    }

    private OverviewInput.OfService ofPassthrough(PassedSite passthrough) {
        List<OverviewInput.OfBackend> backends = passthrough.byBackend().entrySet().stream()
                .map(entry -> new OverviewInput.OfBackend(
                        entry.getKey().id().endpoint().toString(),
                        entry.getKey().node().value(),
                        entry.getValue().status(),
                        entry.getValue().serves(),
                        false,
                        entry.getValue().drained()
                                || state.planned().reason(entry.getKey().node()).isPresent(),
                        state.now(),
                        entry.getValue().why()))
                .toList();
        Optional<String> deadProxy =
                Optional.of(OverviewInput.TRAEFIK).filter(state.self().deadProxies()::containsKey);
        return new OverviewInput.OfService(
                passthrough.service().name().value(), false, backends, List.of(), Optional.empty(), deadProxy);
    }

    private OverviewInput.OfBackend backend(ServerPlan server, BackendsReceivingTraffic.Served served) {
        Backend backend = server.backend();
        BackendHealth health = Objects.requireNonNullElseGet(
                state.health().get(backend.id()), () -> BackendHealth.unverified(state.now()));
        BackendVerdict verdict = health.verdict();
        Optional<BackendsReceivingTraffic.Out> out = verdict.alive() ? served.out(server) : Optional.empty();
        Optional<FailureReason> failure = out.isEmpty() ? verdict.evidence().lastFailure() : Optional.empty();
        return new OverviewInput.OfBackend(
                backend.id().endpoint().toString(),
                backend.node().value(),
                status(verdict, served, server),
                served.serving(server),
                failure.filter(reason -> NO_HOST.contains(reason.kind())).isPresent(),
                state.planned().reason(backend).isPresent() || backend.isPaused(),
                out.isPresent() ? state.now() : state.downSince().getOrDefault(backend.id(), verdict.since()),
                out.map(BackendsReceivingTraffic.Out::reason)
                        .orElse(verdict.up() ? served.reason(server) : verdict.reason()),
                failure.map(_ -> state.diagnosed().checks().get(backend.id())),
                backend.followed().map(FollowedServer::fullName),
                failure.stream()
                        .filter(reason -> reason.kind().equals(FailureReason.Kind.STATUS)
                                && reason.detail().matches("[0-9]{3}"))
                        .mapToInt(reason -> Integer.parseInt(reason.detail()))
                        .filter(status -> backend.url().isEmpty() || !OF_A_PROXY.contains(status))
                        .findFirst(),
                served.doubts(server)
                        || health.last().filter(ProbeResult::passed).isPresent());
    }

    private static BackendVerdict.Status status(
            BackendVerdict verdict, BackendsReceivingTraffic.Served served, ServerPlan server) {
        if (verdict.alive() && served.out(server).isPresent()) {
            return BackendVerdict.Status.DOWN;
        }
        return verdict.alive() && served.isAheadOfThePlan(server) ? BackendVerdict.Status.UNVERIFIED : verdict.status();
    }
}
