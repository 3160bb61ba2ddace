package org.bolabaden.outrider.features.fleet;

import jakarta.inject.Singleton;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.core.report.overview.OverviewAmendment;
import org.bolabaden.outrider.features.fleet.discovery.RoutesReportedHealthyToPeers;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteHealthReport;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.peers.Peers;
import org.bolabaden.outrider.features.fleet.reports.ContainerNamesByService;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;

/** Adds a failing site's containers to its cause, on whichever node they run. */
@Singleton
record ContainerLogsAmendment(
        RoutesReportedHealthyToPeers healthyRoutes,
        RunningConfiguration configuration,
        CurrentRouting currentRouting,
        PeerReportTracker peerTracker)
        implements OverviewAmendment {
    @Override
    public Overview withRemedies(Overview overview) {
        Map<NodeName, ContainerLogsRemedy.OfNode> nodes = new HashMap<>();
        Peers peers = peerTracker.fleet();
        Map<NodeName, RouteHealthReport> reports = peers.healthyRoutes();
        peers.all()
                .forEach(peer -> peer.lastReport()
                        .ifPresent(report -> nodes.put(
                                peer.node(),
                                new ContainerLogsRemedy.OfNode(
                                        report.containerNames(),
                                        reports.getOrDefault(peer.node(), RouteHealthReport.NONE)))));
        nodes.put(
                configuration.self(),
                new ContainerLogsRemedy.OfNode(currentRouting.serviceContainers(), healthyRoutes.routes()));
        return overview.with(new ContainerLogsRemedy(nodes)::addedTo);
    }

    /**
     * Adds a failing site's containers to its cause, with the command for their logs. Pure.
     *
     * @param nodes by the name of each node
     */
    public record ContainerLogsRemedy(Map<NodeName, OfNode> nodes) {
        private static final Set<CauseKind> OF_A_CONTAINER = Set.of(
                CauseKind.SERVICE,
                CauseKind.BACKEND,
                CauseKind.VISIT,
                CauseKind.FAILING,
                CauseKind.OUTLIER,
                CauseKind.GONE,
                CauseKind.CRASHED,
                CauseKind.CRASH_LOOP,
                CauseKind.UPDATING);
        private static final int MAX_NAMED = 3;

        /** A node's containers, and what it reports of them. */
        public record OfNode(ContainerNamesByService containers, RouteHealthReport report) {}

        private record Named(NodeName node, String container, Optional<String> fault) {
            Stream<String> state() {
                return fault.map(words -> container + " on " + node + " " + words).stream();
            }

            String log() {
                return "On " + node + ", read 'docker logs " + container + "'.";
            }
        }

        public Cause addedTo(Cause cause) {
            List<Named> named = OF_A_CONTAINER.contains(cause.kind()) ? containers(cause.about()) : List.of();
            if (named.isEmpty() || cause.marks().contains(Cause.Mark.MIDDLEWARE)) {
                return cause;
            }
            // Messages cut long texts at their end, so the container comes first.
            String why = Stream.concat(named.stream().flatMap(Named::state), Stream.of(cause.why()))
                    .collect(Collectors.joining("; "));

            boolean hasRemedy = cause.marks().contains(Cause.Mark.OWNERS_REMEDY);
            String remedy = Stream.concat(
                            named.stream().filter(_ -> !hasRemedy).map(Named::log), Stream.of(cause.next()))
                    .collect(Collectors.joining(" "));
            return cause.worded(cause.title(), cause.effect(), why, remedy);
        }

        private List<Named> containers(Cause.About about) {
            return nodes.entrySet().stream()
                    .filter(node ->
                            about.node().map(node.getKey().value()::equals).orElse(true))
                    .flatMap(node ->
                            about
                                    .service()
                                    .map(node.getValue().containers().byService()::get)
                                    .orElse(List.of())
                                    .stream()
                                    .map(container -> new Named(
                                            node.getKey(),
                                            container.name(),
                                            node.getValue()
                                                    .report()
                                                    .containers()
                                                    .description(container.name()))))
                    .sorted(Comparator.comparing((Named named) -> named.fault().isEmpty())
                            .thenComparing(Named::log))
                    .limit(MAX_NAMED)
                    .toList();
        }
    }
}
