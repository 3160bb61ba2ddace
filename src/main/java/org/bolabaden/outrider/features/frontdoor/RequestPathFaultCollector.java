package org.bolabaden.outrider.features.frontdoor;

import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.plan.EventMutingRules;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.core.report.overview.CheckFailureClassifier;
import org.bolabaden.outrider.core.report.overview.LocalProxyObservations;
import org.bolabaden.outrider.core.report.overview.NonBackendCheckFailure;
import org.bolabaden.outrider.core.report.overview.OverviewInput;
import org.bolabaden.outrider.core.report.overview.PathObservation;
import org.bolabaden.outrider.core.report.overview.ServiceHostNameIndex;
import org.bolabaden.outrider.core.report.stages.Findings;
import org.bolabaden.outrider.features.certificates.order.CertificateOrderingStage;
import org.bolabaden.outrider.features.certificates.served.ProxyCertificateInventory;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopToPeerEntryPoint;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.services.DiscoveredBackend;
import org.bolabaden.outrider.features.fleet.peers.NodeReport;
import org.bolabaden.outrider.features.fleet.peers.Peer;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.features.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.features.frontdoor.checks.FrontDoorStage;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;
import org.jspecify.annotations.Nullable;

/**
 * Collects the steps that fail on the request paths to the requested names, from this node's stages and from its peers'
 * reports. It asks nothing.
 */
@Singleton
final class RequestPathFaultCollector {

    private final RunningConfiguration configuration;
    private final CurrentRouting currentRouting;
    private final PeerReportTracker peerTracker;
    private final CertificateOrderingStage certificateOrders;
    private final ProxyCertificateInventory edgeCertificates;
    private final FrontDoorStage frontDoor;
    private final LocalContainerFaults containerFaults;

    RequestPathFaultCollector(
            RunningConfiguration configuration,
            CurrentRouting currentRouting,
            PeerReportTracker peerTracker,
            CertificateOrderingStage certificateOrders,
            ProxyCertificateInventory edgeCertificates,
            FrontDoorStage frontDoor,
            LocalContainerFaults containerFaults) {
        this.configuration = configuration;
        this.currentRouting = currentRouting;
        this.peerTracker = peerTracker;
        this.certificateOrders = certificateOrders;
        this.edgeCertificates = edgeCertificates;
        this.frontDoor = frontDoor;
        this.containerFaults = containerFaults;
    }

    /** Adds what was seen of this node's proxies, and what the finders have worked out. */
    void addTo(Findings findings) {
        Reading reading = new Reading(findings.plan(), findings.health(), findings.planned());
        findings.requestPaths(
                new LocalProxyObservations(
                        frontDoor.observations().stream()
                                .map(new ForwardAuthRemedy(currentRouting)::addedTo)
                                .toList(),
                        reading.seen(),
                        reading.failedAtOwners(),
                        frontDoor.routed(),
                        edgeCertificates.described(),
                        hops(),
                        currentRouting.labelledServices()),
                reading.found());
    }

    /** Says how requests are passed on to each other node, at the first of its entry points. */
    private Map<NodeName, String> hops() {
        return currentRouting.status().hops().stream()
                .filter(hop -> hop.kind() != HopToPeerEntryPoint.Kind.NONE)
                .sorted(Comparator.comparing(HopToPeerEntryPoint::scheme))
                .collect(Collectors.toMap(
                        HopToPeerEntryPoint::node,
                        hop -> (hop.kind() == HopToPeerEntryPoint.Kind.HEADERS ? "by headers" : "by the PROXY hop")
                                + hop.detour().map(via -> ", through " + via).orElse(""),
                        (first, _) -> first));
    }

    /** The faults of one moment. */
    private final class Reading {
        private final Plan plan;
        private final Map<BackendId, BackendHealth> health;
        private final EventMutingRules planned;
        private final NodeName self;
        private final List<OverviewInput.OfName> ofOwners;
        private @Nullable Map<String, List<Service>> servicesByHost;

        Reading(Plan plan, Map<BackendId, BackendHealth> health, EventMutingRules planned) {
            this.plan = plan;
            this.health = health;
            this.planned = planned;
            this.self = configuration.services().nameOf(configuration.settings().node());
            this.ofOwners = Stream.concat(
                            ofOwner(self, containerFaults.all()),
                            peers().flatMap(peer -> ofOwner(
                                    peer.node(),
                                    peer.lastReport().map(NodeReport::faults).orElse(List.of()))))
                    .toList();
        }

        /** Returns what the own proxies and Docker's health checks were seen to hold against a name. */
        List<OverviewInput.OfName> seen() {
            return Stream.concat(here(frontDoor.faults().stream()), reported(LocalContainerFaults.UNHEALTHY::equals))
                    .toList();
        }

        /** Returns the requests that peers have sent to their own containers in vain. A silent peer keeps its last word. */
        List<OverviewInput.OfName> failedAtOwners() {
            return peerTracker.fleet().all().stream()
                    .flatMap(peer -> ofOwner(
                            peer.node(),
                            peer.lastReport().map(NodeReport::faults).orElse(List.of())))
                    .filter(name -> name.fault().kind().equals(PathObservation.KIND))
                    .toList();
        }

        /** Returns what the finders of this node and of its peers have worked out. */
        List<OverviewInput.OfName> found() {
            return Stream.of(
                            here(frontDoor.lookups().faults(this::isOfANode).stream()),
                            here(ofOrders()),
                            reported(kind ->
                                    !kind.equals(LocalContainerFaults.UNHEALTHY) && !kind.equals(PathObservation.KIND)),
                            peers().flatMap(this::ofPeer))
                    .flatMap(Function.identity())
                    .toList();
        }

        private boolean isOfANode(String address) {
            return frontDoor.ownAddresses().contains(address)
                    || peerTracker.fleet().all().stream()
                            .flatMap(peer -> peer.lastReport().stream())
                            .anyMatch(report -> report.addresses().contains(address));
        }

        private Stream<Peer> peers() {
            return peerTracker.fleet().all().stream().filter(Peer::up);
        }

        private Stream<OverviewInput.OfName> reported(Predicate<String> kind) {
            return ofOwners.stream().filter(name -> kind.test(name.fault().kind()));
        }

        private Stream<OverviewInput.OfName> here(Stream<SiteRequestPathFault> faults) {
            Set<String> ended = PlannedRouting.of(plan).gone().ended().values().stream()
                    .map(gone -> gone.name().host())
                    .collect(Collectors.toSet());
            return faults.filter(fault -> !hasEnded(fault, ended)).map(fault -> at(self, fault));
        }

        /**
         * The proxies keep a removed or forgotten host for a while, but its certificate and its router are no longer
         * wanted.
         */
        private boolean hasEnded(SiteRequestPathFault fault, Set<String> endedHosts) {
            return endedHosts.contains(fault.host())
                    && PlannedRouting.of(plan).names().forHost(fault.host()).isEmpty();
        }

        private Stream<SiteRequestPathFault> ofOrders() {
            Map<String, SiteRequestPathFault> refused = new TreeMap<>();
            frontDoor.faults().stream()
                    .filter(name -> name.fault().step() == RequestPathStep.CERTIFICATE)
                    .forEach(name -> refused.put(name.host(), name));
            Set<String> failing = new TreeSet<>();
            health.forEach((backend, health) -> {
                if (failsByCertificate(health.verdict())) {
                    configuration.services().service(backend.service()).stream()
                            .filter(service -> service.route().isPresent())
                            .flatMap(ServiceHostNameIndex::of)
                            .forEach(failing::add);
                }
            });
            List<SiteRequestPathFault> ordered = new MissingCertificates(
                            certificateOrders.orders(),
                            edgeCertificates::lacks,
                            () -> servicesByHost().keySet(),
                            frontDoor.lookups()::strayAddresses)
                    .faults(refused.keySet(), failing);
            return ordered.stream().map(fault -> asGraveAs(fault, refused.get(fault.host())));
        }

        private static SiteRequestPathFault asGraveAs(
                SiteRequestPathFault order, @Nullable SiteRequestPathFault handshake) {
            if (handshake == null || !handshake.fault().outage()) {
                return order;
            }
            RequestPathStepFault shown = handshake.fault();
            RequestPathStepFault why = order.fault();
            return new SiteRequestPathFault(
                    order.host(),
                    handshake.service(),
                    new RequestPathStepFault(shown.step(), shown.kind(), shown.title(), why.why(), why.next(), true));
        }

        private static boolean failsByCertificate(BackendVerdict verdict) {
            return verdict.status() == BackendVerdict.Status.DOWN
                    && verdict.evidence()
                            .lastFailure()
                            .flatMap(reason -> CheckFailureClassifier.of(reason, true))
                            .filter(NonBackendCheckFailure::isOfCertificate)
                            .isPresent();
        }

        private Stream<OverviewInput.OfName> ofPeer(Peer peer) {
            return peer.lastReport().stream()
                    .flatMap(report -> ofOwner(
                            peer.node(),
                            Stream.concat(ofHop(peer, report), ofPorts(peer, report))
                                    .toList()));
        }

        /** A node's containers may be stopped while it is drained, so their faults count only afterwards. */
        private Stream<OverviewInput.OfName> ofOwner(NodeName node, List<SiteRequestPathFault> faults) {
            if (planned.reason(node).isPresent()) {
                return Stream.empty();
            }
            return faults.stream().filter(fault -> !isOutAsPlanned(node, fault)).map(fault -> at(node, fault));
        }

        private boolean isOutAsPlanned(NodeName node, SiteRequestPathFault fault) {
            return concerned(fault).stream()
                    .flatMap(service -> service.backends().stream())
                    .anyMatch(backend -> backend.node().equals(node)
                            && planned.reason(backend).isPresent());
        }

        private Stream<SiteRequestPathFault> ofPorts(Peer peer, NodeReport report) {
            return peer.answersDirectly() && !report.containers().isEmpty()
                    ? PublishedPortFaults.of(currentRouting, configuration.services(), () -> health)
                            .behindFirewall(peer.node(), report, Instant.now())
                    : Stream.empty();
        }

        /**
         * Finds the containers that a peer reports as healthy, while this node gets no connection to that peer's Traefik.
         */
        private Stream<SiteRequestPathFault> ofHop(Peer peer, NodeReport report) {
            if (!peer.answersDirectly()
                    || peer.heardOnlyBy().isPresent()
                    || !report.deadProxies().isEmpty()
                    || currentRouting.detour(peer.node()).isPresent()) {
                return Stream.empty();
            }
            return currentRouting.watched().stream()
                    .filter(backend -> backend.backend().node().equals(peer.node())
                            && report.healthyRoutes().healthy().contains(backend.route()))
                    .flatMap(backend -> Stream.ofNullable(
                                    health.get(backend.backend().id()))
                            .map(BackendHealth::verdict)
                            .filter(verdict -> verdict.status() == BackendVerdict.Status.DOWN)
                            .flatMap(verdict -> verdict.evidence().lastFailure().stream())
                            .filter(reason -> CheckFailureClassifier.NO_CONNECTION.contains(reason.kind()))
                            .map(reason -> noConnection(backend, reason)));
        }

        private static SiteRequestPathFault noConnection(DiscoveredBackend discovered, FailureReason reason) {
            Backend backend = discovered.backend();
            return new SiteRequestPathFault(
                    NodeRoute.hostOf(discovered.route()),
                    Optional.of(backend.id().service().value()),
                    new RequestPathStepFault(
                            RequestPathStep.HOP,
                            "no_connection",
                            "a container on " + backend.node() + " that this node does not reach",
                            backend.node()
                                    + " finds the container healthy, but this node gets no connection to its Traefik at "
                                    + backend.address() + ": " + reason,
                            "Let the firewall of " + backend.node() + " accept port "
                                    + backend.address().port() + " from the other nodes, and let its Traefik listen at "
                                    + backend.address().host() + ".",
                            false));
        }

        private OverviewInput.OfName at(NodeName node, SiteRequestPathFault fault) {
            return new OverviewInput.OfName(
                    fault,
                    node.value(),
                    concerned(fault).stream()
                            .map(service -> service.name().value())
                            .toList());
        }

        private List<Service> concerned(SiteRequestPathFault fault) {
            // A tcp service has no host name, so its own name stands in the fault.
            Stream<Service> atPort = fault.service().equals(Optional.of(fault.host()))
                    ? plan.services().values().stream()
                            .map(ServicePlan::service)
                            .filter(service -> service.section() == RegistrySection.TCP)
                    : Stream.empty();
            // A request for a pattern has one of its names.
            Stream<Service> byPattern = servicesByHost().containsKey(fault.host())
                    ? Stream.empty()
                    : servicesByHost().values().stream()
                            .flatMap(List::stream)
                            .filter(service -> service.route()
                                    .filter(route -> route.askedName().equals(fault.host()))
                                    .isPresent());
            return Stream.of(servicesByHost().getOrDefault(fault.host(), List.of()).stream(), atPort, byPattern)
                    .flatMap(Function.identity())
                    .filter(service ->
                            fault.service().map(service.name().value()::equals).orElse(true))
                    .toList();
        }

        /** Computed only if a step fails. */
        private Map<String, List<Service>> servicesByHost() {
            if (servicesByHost == null) {
                servicesByHost = ServiceHostNameIndex.of(plan);
            }
            return servicesByHost;
        }
    }
}
