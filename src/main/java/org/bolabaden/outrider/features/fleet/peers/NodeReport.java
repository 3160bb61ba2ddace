package org.bolabaden.outrider.features.fleet.peers;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistryVersion;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.DrainId;
import org.bolabaden.outrider.core.health.drain.LocalDrains;
import org.bolabaden.outrider.core.health.drain.RemainingSessions;
import org.bolabaden.outrider.core.health.verdicts.AllBackendsHealthSummary;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.features.fleet.certificates.NodeCertificateInventory;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteHealthReport;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.features.fleet.gone.GoneReport;
import org.bolabaden.outrider.features.fleet.holders.HolderReport;
import org.bolabaden.outrider.features.fleet.ownership.NodeExposure;
import org.bolabaden.outrider.features.fleet.reports.ContainerNamesByService;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;

/**
 * What a node tells its peers about itself. Immutable.
 *
 * @param node the node's name
 * @param software its version of Outrider
 * @param registry the version of the registry that it serves
 * @param loaded when it loaded that registry
 * @param isolated why the node seems cut off from all others; empty if it does not
 * @param backends the number of backends that it checks
 * @param notUp the status of each backend that it does not judge up
 * @param drains the drains that operators made on this node
 * @param left the sessions that remain on this node for each drain in force, made here or elsewhere
 * @param sees whether it reaches each of its peers
 * @param routes the routes that its Traefik shares with the peers; empty if it sends none
 * @param containers the services that peers reach at ports which its containers publish
 * @param deadProxies for each of its proxies that it considers dead, the reason
 * @param healthyRoutes which of its routes are healthy, and what else only it can see of its copies
 * @param certificates the certificates that it holds; empty without {@code certificates:}
 * @param registryVersion the registry that it offers to its peers; empty unless distribution.yaml has {@code method:
 *     peers}
 * @param faults why names that it asks for have no working router or container there
 * @param gone the names that it has lost, and the forgotten ones that it knows
 * @param addresses the addresses of its machine, by which the peers recognise its DNS records when it is dead
 * @param interfaces the addresses of all its interfaces, against which an edit of its entry is checked
 * @param holders the holders that it has stored
 * @param receivers what it has delivered to the receivers that people read
 * @param containerNames the containers behind its copies
 * @param ejected the services whose copy it has taken out for failed requests. Its peers only show that
 * @param protectedSites the sites of services.yaml that its Traefik protects
 */
public record NodeReport(
        NodeName node,
        String software,
        String registry,
        Instant loaded,
        Optional<String> isolated,
        int backends,
        Map<BackendId, BackendVerdict.Status> notUp,
        LocalDrains drains,
        Map<DrainId, RemainingSessions> left,
        Map<NodeName, Boolean> sees,
        Optional<NodeRoutes> routes,
        List<PublishedPortService> containers,
        Map<String, String> deadProxies,
        RouteHealthReport healthyRoutes,
        Optional<NodeCertificateInventory> certificates,
        Optional<RegistryVersion> registryVersion,
        List<SiteRequestPathFault> faults,
        GoneReport gone,
        List<String> addresses,
        Set<String> interfaces,
        Optional<HolderReport> holders,
        List<AlertDeliveryReport> receivers,
        ContainerNamesByService containerNames,
        Set<String> ejected,
        Optional<NodeExposure> exposure,
        ProtectedSites protectedSites) {
    public NodeReport {
        containers = List.copyOf(containers);
        notUp = Map.copyOf(notUp);
        left = Map.copyOf(left);
        sees = Map.copyOf(sees);
    }

    /**
     * Creates a node's report without routes, containers, dead proxies, certificates or a registry for the
     * peers.
     */
    public NodeReport(
            NodeName node,
            String software,
            String registry,
            Instant loaded,
            Optional<String> isolated,
            int backends,
            Map<BackendId, BackendVerdict.Status> notUp,
            LocalDrains drains,
            Map<DrainId, RemainingSessions> left,
            Map<NodeName, Boolean> sees) {
        this(
                node,
                software,
                registry,
                loaded,
                isolated,
                backends,
                notUp,
                drains,
                left,
                sees,
                Optional.empty(),
                List.of(),
                Map.of(),
                RouteHealthReport.NONE,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                GoneReport.NONE,
                List.of(),
                Set.of(),
                Optional.empty(),
                List.of(),
                ContainerNamesByService.NONE,
                Set.of(),
                Optional.empty(),
                ProtectedSites.NONE);
    }

    /**
     * Returns true if the node serves the given registry. With another registry it may not know a backend at all. A
     * node can also have the same files and lack a discovered backend, so the numbers of backends are compared too.
     */
    boolean isOf(Registry other) {
        return registry.equals(other.files())
                && (!other.isDiscovered() || backends == other.backends().size());
    }

    /** Returns a copy with these routes, published services and dead proxies. */
    public NodeReport withRoutes(
            Optional<NodeRoutes> nodeRoutes, List<PublishedPortService> published, Map<String, String> dead) {
        return NodeReportBuilder.of(this, copy -> {
            copy.routes = nodeRoutes;
            copy.containers = published;
            copy.deadProxies = dead;
        });
    }

    /** Returns a copy with these faults of names. */
    public NodeReport withFaults(List<SiteRequestPathFault> found) {
        return NodeReportBuilder.of(this, copy -> copy.faults = found);
    }

    /** Returns a copy with these containers behind the node's copies. */
    public NodeReport withContainerNames(ContainerNamesByService own) {
        return NodeReportBuilder.of(this, copy -> copy.containerNames = own);
    }

    /** Returns a copy in which the node has ejected its copies of these services. */
    public NodeReport withEjected(Set<String> services) {
        return NodeReportBuilder.of(this, copy -> copy.ejected = services);
    }

    /** Returns a copy with these protected sites. */
    public NodeReport withProtectedSites(ProtectedSites sites) {
        return NodeReportBuilder.of(this, copy -> copy.protectedSites = sites);
    }

    /** Returns a copy with these holders. */
    public NodeReport withHolders(HolderReport stored) {
        return NodeReportBuilder.of(this, copy -> copy.holders = Optional.of(stored));
    }

    /** Returns a copy with these reports on receivers. */
    public NodeReport withReceivers(List<AlertDeliveryReport> own) {
        return NodeReportBuilder.of(this, copy -> copy.receivers = own);
    }

    /** Returns a copy with these gone names. */
    public NodeReport withGone(GoneReport names) {
        return NodeReportBuilder.of(this, copy -> copy.gone = names);
    }

    public NodeReport withExposure(Optional<NodeExposure> own) {
        return NodeReportBuilder.of(this, copy -> copy.exposure = own);
    }

    /** Returns a copy with these addresses of the machine. */
    public NodeReport at(List<String> own) {
        return NodeReportBuilder.of(this, copy -> copy.addresses = own);
    }

    /** Returns a copy with these addresses of the machine's interfaces. */
    public NodeReport withInterfaces(Set<String> own) {
        return NodeReportBuilder.of(this, copy -> copy.interfaces = own);
    }

    /** Returns a copy with these certificates. */
    public NodeReport withCertificates(Optional<NodeCertificateInventory> held) {
        return NodeReportBuilder.of(this, copy -> copy.certificates = held);
    }

    /** Returns a copy of the report that offers this version of the registry to the peers. */
    public NodeReport withRegistryVersion(Optional<RegistryVersion> version) {
        return NodeReportBuilder.of(this, copy -> copy.registryVersion = version);
    }

    /** Returns a copy that reports the containers of these routes as healthy. */
    public NodeReport withHealthyRoutes(RouteHealthReport routes) {
        return NodeReportBuilder.of(this, copy -> copy.healthyRoutes = routes);
    }

    /**
     * Makes this node's report.
     *
     * @param loaded when the node loaded the registry
     * @param health the verdicts on the registry's backends
     */
    public static NodeReport of(
            NodeName node,
            String software,
            Registry registry,
            Instant loaded,
            Optional<String> isolated,
            AllBackendsHealthSummary health,
            LocalDrains drains,
            Map<DrainId, RemainingSessions> left,
            Peers peers) {
        Map<NodeName, Boolean> sees = new HashMap<>();
        peers.all().stream()
                .filter(peer -> peer.contact() != Peer.Contact.UNKNOWN)
                .forEach(peer ->
                        sees.put(peer.node(), peer.up() && peer.heardOnlyBy().isEmpty()));
        return new NodeReport(
                node,
                software,
                registry.files(),
                loaded,
                isolated,
                health.backends(),
                health.notUp(),
                drains,
                left,
                sees);
    }

    /**
     * Returns this report reduced for the peers' store (Redis or etcd), so that it changes seldom. It has only the
     * backends that this node is assigned to check, and rounded numbers of sessions. It omits which peers are reached,
     * since the store shows that itself.
     */
    public NodeReport forStore(HealthCheckAssignment assignment) {
        Map<BackendId, BackendVerdict.Status> observed = new HashMap<>(notUp);
        observed.keySet().removeIf(backend -> !assignment.observes(backend));
        Map<DrainId, RemainingSessions> rounded = new HashMap<>();
        left.forEach((drain, one) -> rounded.put(drain, one.rounded()));
        return NodeReportBuilder.of(this, copy -> {
            copy.notUp = observed;
            copy.left = rounded;
            copy.sees = Map.of();
        });
    }

    /**
     * Returns a copy of a peer's report in which the drains end by this node's clock.
     *
     * @param earlier this method's result for the peer's previous report
     */
    NodeReport heardAt(Instant now, Optional<NodeReport> earlier) {
        return with(drains.receivedAt(now, earlier.map(NodeReport::drains).orElse(LocalDrains.NONE)));
    }

    /**
     * Returns a copy to send on. It carries this node's time, so that the receiver can convert the ends of the drains.
     */
    public NodeReport sentAt(Instant now) {
        return with(drains.sharedAt(now));
    }

    /** Returns true if the reports are equal apart from their drains, which carry the time at which they were sent. */
    boolean saysTheSameAs(NodeReport other) {
        return with(other.drains).equals(other);
    }

    private NodeReport with(LocalDrains other) {
        return NodeReportBuilder.of(this, copy -> copy.drains = other);
    }

    /** Returns what counts of a report that any program may have sent: nothing that drains, or claims a name. */
    NodeReport unproven() {
        return NodeReportBuilder.of(this, copy -> {
            copy.drains = LocalDrains.NONE;
            copy.routes = Optional.empty();
            copy.containers = List.of();
            copy.gone = GoneReport.NONE;
            copy.holders = Optional.empty();
        });
    }

    /** Returns a copy under the name that this node's registry gives the peer. */
    NodeReport of(NodeName known) {
        return NodeReportBuilder.of(this, copy -> copy.node = known);
    }
}
