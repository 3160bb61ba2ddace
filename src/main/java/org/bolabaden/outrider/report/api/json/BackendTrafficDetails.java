package org.bolabaden.outrider.report.api.json;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.fleet.peers.NodeReport;
import org.bolabaden.outrider.fleet.peers.Peer;
import org.bolabaden.outrider.fleet.peers.Peers;
import org.bolabaden.outrider.fleet.routing.ContainerNamesByService;
import org.bolabaden.outrider.report.overview.Overview;
import org.bolabaden.outrider.report.stages.Stages;
import org.bolabaden.outrider.support.cause.SiteRequestPathFault;

/**
 * What is known of a backend beyond its checks and its plan.
 *
 * @param responseMicros the mean time of its latest responses through this node
 * @param failing why requests fail there, whatever its checks say
 */
public record BackendTrafficDetails(
        Optional<List<ServiceJson.Container>> containers, Optional<Integer> responseMicros, Optional<String> failing) {
    /** Looks the details up. */
    public interface Source {
        /** Knows nothing, as without a sidecar. */
        Source NOTHING = (_, _) -> new BackendTrafficDetails(Optional.empty(), Optional.empty(), Optional.empty());

        /** Returns the details of a backend, which does or does not get this node's requests now. */
        BackendTrafficDetails of(Backend backend, boolean serving);
    }

    /** Returns the details of each backend by the latest overview, for one response of the API. */
    static Source of(Stages stages) {
        Peers peers = stages.peers().fleet();
        ContainerNamesByService own = stages.discovery().view().serviceContainers();
        BackendRequestFailures failing = new BackendRequestFailures(
                stages.overviewStage().latest().map(Overview::causes).orElse(List.of()));
        return (backend, serving) -> {
            Optional<NodeReport> report = peers.of(backend.node()).flatMap(Peer::lastReport);
            ContainerNamesByService runs = backend.local()
                    ? own
                    : report.map(NodeReport::containerNames).orElse(ContainerNamesByService.NONE);
            List<SiteRequestPathFault> faults = backend.local()
                    ? stages.frontDoor().failedContainers()
                    : report.map(NodeReport::faults).orElse(List.of());
            List<ServiceJson.Container> containers = runs.behind(backend.id().service()).stream()
                    .map(ServiceJson.Container::of)
                    .toList();
            return new BackendTrafficDetails(
                    Optional.of(containers).filter(all -> !all.isEmpty()),
                    stages.outliers().responseMicros(backend.id()),
                    failing.why(backend.id(), serving, faults)
                            .or(() -> report.flatMap(
                                    reported -> BackendRequestFailures.ejection(backend.id(), reported))));
        };
    }
}
