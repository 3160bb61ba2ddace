package org.bolabaden.outrider.cli.nodes;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.nodes.ChangedDefault.Finding;
import org.bolabaden.outrider.config.registry.routes.CopyPolicy;
import org.bolabaden.outrider.fleet.docker.Container;
import org.bolabaden.outrider.fleet.docker.OutriderLabels;

/** Finds a node's containers that have data and no label, and share their clients with a copy that has other data. Pure. */
final class PoolsWithData {
    private static final String FIX = "Label each copy 'outrider.copies: pool' to keep the pool, and recreate it."
            + " Or merge their data, since each may have taken writes, and take all but one copy down.";

    private PoolsWithData() {}

    static Stream<Finding> of(ChangedDefault.Node node) {
        List<Container> withData = node.containers().stream()
                .filter(container -> OutriderLabels.copies(container) == CopyPolicy.ONE_PROJECT)
                .toList();
        return withData.stream().flatMap(container -> firstPool(container, node).stream());
    }

    /** One label settles all names of a container, so one finding is enough. */
    private static Optional<Finding> firstPool(Container container, ChangedDefault.Node node) {
        return node.names().stream()
                .filter(name -> name.leadsTo(container))
                .flatMap(name -> copies(container, name, node).findFirst().stream()
                        .map(copy -> new Finding(
                                "%s shares its clients between %s on %s, and %s. The new version pools no copies with data of their own."
                                        .formatted(name.name(), container.place(), node.name(), copy),
                                FIX)))
                .findFirst();
    }

    private static Stream<String> copies(Container container, SharedName name, ChangedDefault.Node node) {
        Stream<String> here = node.containers().stream()
                .filter(other -> !other.isOneOff() && !other.project().equals(container.project()))
                .filter(name::leadsTo)
                .map(other -> other.place() + " on the same node");
        return Stream.concat(name.pooledWith().stream().map(other -> "the copy on " + other), here);
    }
}
