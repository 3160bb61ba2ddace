package org.bolabaden.outrider.features.frontdoor;

import jakarta.inject.Singleton;
import jakarta.ws.rs.NotFoundException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.DrainId;
import org.bolabaden.outrider.core.health.drain.DrainTargetParser;
import org.bolabaden.outrider.core.health.drain.RemainingSessions;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.report.api.json.DrainsJson;
import org.bolabaden.outrider.core.report.api.json.ServiceDetails;
import org.bolabaden.outrider.core.report.api.json.ServiceJson;
import org.bolabaden.outrider.features.fleet.MaintenanceBypassRemedy;
import org.bolabaden.outrider.features.fleet.discovery.RequestDestination;
import org.bolabaden.outrider.features.fleet.gone.GoneReason;
import org.bolabaden.outrider.features.fleet.gone.GoneService;
import org.bolabaden.outrider.features.fleet.peers.NodeReport;
import org.bolabaden.outrider.features.fleet.peers.Peer;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.peers.Peers;
import org.bolabaden.outrider.features.fleet.reports.ContainerNamesByService;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.features.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.features.frontdoor.checks.FrontDoorStage;
import org.bolabaden.outrider.support.observe.PrintableText;

/** Adds to the API's services and drains what Docker, Traefik and the other nodes know of them. */
@Singleton
record FleetServiceDetails(
        RunningConfiguration configuration,
        LatestPlan latestPlan,
        CurrentRouting currentRouting,
        PeerReportTracker peerTracker,
        FrontDoorStage frontDoor,
        MaintenanceBypassRemedy maintenance)
        implements ServiceDetails {
    private static final int MAX_REFUSALS = 3;
    private static final int MAX_REFUSAL = 500;

    @Override
    public Function<Backend, OfOwner> owners() {
        Peers peers = peerTracker.fleet();
        ContainerNamesByService own = currentRouting.serviceContainers();
        return backend -> {
            Optional<NodeReport> report = peers.of(backend.node()).flatMap(Peer::lastReport);
            ContainerNamesByService runs = backend.local()
                    ? own
                    : report.map(NodeReport::containerNames).orElse(ContainerNamesByService.NONE);
            return new OfOwner(
                    runs.behind(backend.id().service()).stream()
                            .map(container -> ServiceJson.Container.of(container.name(), container.image()))
                            .toList(),
                    backend.local()
                            ? frontDoor.failedContainers()
                            : report.map(NodeReport::faults).orElse(List.of()),
                    report.flatMap(reported -> ejection(backend.id(), reported)));
        };
    }

    /** A node that has ejected its copy passes the clients on, so the other nodes' checks of that copy pass. */
    private static Optional<String> ejection(BackendId backend, NodeReport owner) {
        return owner.ejected().contains(backend.service().value())
                ? Optional.of(owner.node() + " has ejected this copy, because requests fail there but"
                        + " succeed at another copy")
                : Optional.empty();
    }

    @Override
    public boolean servesItsNode(Backend backend) {
        return peerTracker
                .fleet()
                .of(backend.node())
                .filter(Peer::up)
                .flatMap(Peer::lastReport)
                .filter(report ->
                        report.deadProxies().isEmpty() && !report.notUp().containsKey(backend.id()))
                .isPresent();
    }

    @Override
    public Map<ServiceName, Map<String, String>> crashedCopies(Plan plan) {
        return PlannedRouting.of(plan).gone().all().stream()
                .filter(gone -> gone.note().reason() == GoneReason.CRASHED && !gone.isEnded() && !gone.drained())
                .collect(Collectors.groupingBy(
                        GoneService::service,
                        Collectors.toMap(
                                gone -> gone.node().value(), gone -> gone.note().why(), (first, _) -> first)));
    }

    @Override
    public Optional<ServiceName> taker(String requested) {
        return currentRouting.destination(requested).map(taker -> switch (taker) {
            case RequestDestination.OfService service -> service.name();
            case RequestDestination.OtherRouter router -> throw notServed(requested, router);
        });
    }

    @Override
    public String refusals(String requested) {
        String refusals =
                PlannedRouting.of(latestPlan.expected()).names().forHost(requested.replaceFirst("[:/].*", "")).stream()
                        .flatMap(row ->
                                row
                                        .refusal()
                                        .map(why -> "; " + row.description() + " asks for it, but " + why)
                                        .stream())
                        .distinct()
                        .limit(MAX_REFUSALS)
                        .map(text -> PrintableText.line(text, MAX_REFUSAL))
                        .collect(Collectors.joining());
        return refusals.isEmpty() && configuration.settings().discovery().isPresent()
                ? "; Outrider knows no container that claims this host name either"
                : refusals;
    }

    /**
     * Returns the 404 error for a request that goes to a router without a service of Outrider's. A text without a path
     * may also be a misspelt service name that a catch-all matched, so the message then covers both cases.
     */
    private NotFoundException notServed(String requested, RequestDestination.OtherRouter router) {
        return new NotFoundException(
                requested.contains("/")
                        ? "no service gets this request: it " + router.description()
                        : DrainTargetParser.noService(requested, configuration.services())
                                + "; a request for that host " + router.description());
    }

    @Override
    public List<DrainsJson.DrainThere> onPeers(DrainId drain, Optional<Service> closed) {
        return peerTracker.fleet().all().stream()
                .map(peer -> there(drain, peer, closed))
                .toList();
    }

    private DrainsJson.DrainThere there(DrainId drain, Peer peer, Optional<Service> closed) {
        Optional<RemainingSessions> left = peer.lastReport()
                .flatMap(report -> Optional.ofNullable(report.left().get(drain)));
        return new DrainsJson.DrainThere(
                peer.node().value(),
                peer.up(),
                left.isPresent(),
                left.flatMap(RemainingSessions::sessions),
                left.map(RemainingSessions::serving)
                        .orElseGet(() -> closed.filter(site -> maintenance.isReachedBy(site, peer.node()))
                                .isPresent()));
    }

    @Override
    public Optional<String> bypass(Service closed) {
        return maintenance.bypass(closed);
    }
}
