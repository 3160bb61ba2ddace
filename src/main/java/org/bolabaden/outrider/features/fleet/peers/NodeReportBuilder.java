package org.bolabaden.outrider.features.fleet.peers;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.bolabaden.outrider.core.config.RegistryVersion;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.DrainId;
import org.bolabaden.outrider.core.health.drain.LocalDrains;
import org.bolabaden.outrider.core.health.drain.RemainingSessions;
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

/** The parts of a {@link NodeReport} that a copy may change. */
final class NodeReportBuilder {
    NodeName node;
    Map<BackendId, BackendVerdict.Status> notUp;
    LocalDrains drains;
    Map<DrainId, RemainingSessions> left;
    Map<NodeName, Boolean> sees;
    Optional<NodeRoutes> routes;
    List<PublishedPortService> containers;
    Map<String, String> deadProxies;
    RouteHealthReport healthyRoutes;
    Optional<NodeCertificateInventory> certificates;
    Optional<RegistryVersion> registryVersion;
    List<SiteRequestPathFault> faults;
    GoneReport gone;
    Optional<NodeExposure> exposure;
    List<String> addresses;
    Set<String> interfaces;
    Optional<HolderReport> holders;
    ContainerNamesByService containerNames;
    Set<String> ejected;
    ProtectedSites protectedSites;
    List<AlertDeliveryReport> receivers;

    private NodeReportBuilder(NodeReport original) {
        node = original.node();
        notUp = original.notUp();
        drains = original.drains();
        left = original.left();
        sees = original.sees();
        routes = original.routes();
        containers = original.containers();
        deadProxies = original.deadProxies();
        healthyRoutes = original.healthyRoutes();
        certificates = original.certificates();
        registryVersion = original.registryVersion();
        faults = original.faults();
        gone = original.gone();
        exposure = original.exposure();
        addresses = original.addresses();
        interfaces = original.interfaces();
        holders = original.holders();
        containerNames = original.containerNames();
        ejected = original.ejected();
        protectedSites = original.protectedSites();
        receivers = original.receivers();
    }

    /** Returns a copy of the report, with the parts that {@code change} assigns. */
    static NodeReport of(NodeReport original, Consumer<NodeReportBuilder> change) {
        NodeReportBuilder copy = new NodeReportBuilder(original);
        change.accept(copy);
        return new NodeReport(
                copy.node,
                original.software(),
                original.registry(),
                original.loaded(),
                original.isolated(),
                original.backends(),
                copy.notUp,
                copy.drains,
                copy.left,
                copy.sees,
                copy.routes,
                copy.containers,
                copy.deadProxies,
                copy.healthyRoutes,
                copy.certificates,
                copy.registryVersion,
                copy.faults,
                copy.gone,
                copy.addresses,
                copy.interfaces,
                copy.holders,
                copy.receivers,
                copy.containerNames,
                copy.ejected,
                copy.exposure,
                copy.protectedSites);
    }
}
