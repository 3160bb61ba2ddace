package org.bolabaden.outrider.cli.nodes;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;

/**
 * The causes of a node's status that an edit of its settings may have brought about. Pure.
 *
 * @param nodesOfServices the nodes of each service's backends
 * @param lost the other nodes that do not answer
 */
record NodeFaults(List<Cause> causes, Map<String, Set<String>> nodesOfServices, Set<String> lost) {
    // These warnings come from a node's own files. Others, such as drift, are expected while only some nodes have a
    // change.
    private static final Set<CauseKind> OF_OWN_FILES = Set.of(
            CauseKind.NAME,
            CauseKind.FRONT_DOOR,
            CauseKind.LISTEN,
            CauseKind.PART,
            CauseKind.RELOAD,
            CauseKind.ROUTERS);
    // The loss of another node causes none of these.
    private static final Set<CauseKind> OF_OWN_PROGRAMS = Set.of(
            CauseKind.PROXY,
            CauseKind.SOCKET,
            CauseKind.DISCOVERY,
            CauseKind.OUTPUT,
            CauseKind.REGISTRY,
            CauseKind.HELD_PORT,
            CauseKind.LISTEN,
            CauseKind.RELOAD,
            CauseKind.ROUTERS);

    /** Returns a line for each fault, with its key, its description and its start, separated by tabs. */
    List<String> lines() {
        Set<String> excused = servicesOfLostNodes();
        return causes.stream()
                .filter(cause -> !isAboutLostNode(cause))
                .flatMap(cause -> keysOf(cause, excused)
                        .map(key -> key + "\t" + cause.title() + ": " + cause.why() + "\t"
                                + cause.since().getEpochSecond()))
                .toList();
    }

    /** A service that was down before is no new fault, whichever cause explains it now. */
    private Stream<String> keysOf(Cause cause, Set<String> excused) {
        if (!cause.down().isEmpty()) {
            return cause.down().stream().filter(service -> !excused.contains(service));
        }
        CauseKind kind = cause.kind();
        boolean serious = cause.condition() == Condition.DOWN
                || kind.degrades()
                || kind.failsClients()
                || OF_OWN_FILES.contains(kind);
        boolean own = lost.isEmpty()
                || OF_OWN_PROGRAMS.contains(kind)
                || cause.about()
                        .service()
                        .filter(name -> !excused.contains(name))
                        .isPresent();
        return cause.condition().isBad() && serious && own ? Stream.of(cause.key()) : Stream.empty();
    }

    private boolean isAboutLostNode(Cause cause) {
        return cause.about().node().filter(lost::contains).isPresent();
    }

    /** A node's cause also lists the services that depend on its own, as on an auth server. */
    private Set<String> servicesOfLostNodes() {
        return Stream.concat(
                        causes.stream()
                                .filter(this::isAboutLostNode)
                                .map(Cause::down)
                                .flatMap(Collection::stream),
                        nodesOfServices.entrySet().stream()
                                .filter(service -> service.getValue().stream().anyMatch(lost::contains))
                                .map(Map.Entry::getKey))
                .collect(Collectors.toSet());
    }
}
