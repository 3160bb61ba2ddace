package org.bolabaden.outrider.features.fleet;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteHealthReport;
import org.bolabaden.outrider.features.fleet.routing.ContainerNamesByService;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;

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
        String remedy = Stream.concat(named.stream().filter(_ -> !hasRemedy).map(Named::log), Stream.of(cause.next()))
                .collect(Collectors.joining(" "));
        return cause.worded(cause.title(), cause.effect(), why, remedy);
    }

    private List<Named> containers(Cause.About about) {
        return nodes.entrySet().stream()
                .filter(node -> about.node().map(node.getKey().value()::equals).orElse(true))
                .flatMap(node ->
                        about.service().map(node.getValue().containers().byService()::get).orElse(List.of()).stream()
                                .map(container -> new Named(
                                        node.getKey(),
                                        container.name(),
                                        node.getValue().report().containers().description(container.name()))))
                .sorted(Comparator.comparing((Named named) -> named.fault().isEmpty())
                        .thenComparing(Named::log))
                .limit(MAX_NAMED)
                .toList();
    }
}
