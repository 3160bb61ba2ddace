package org.bolabaden.outrider.features.fleet.peers;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.observe.NameListFormatter;

/**
 * Finds in what this node and its peers disagree. One node may see a backend down that the other sees up, which points
 * to a broken path, or they may serve different registries. Pure.
 *
 * @param own this node's report
 * @param assignment a peer's verdicts are compared only for the backends that it observes
 * @param byPeers whether the registry travels between the peers
 */
record PeerDisagreements(
        NodeReport own, Collection<Backend> backends, HealthCheckAssignment assignment, boolean byPeers) {

    // Two nodes must disagree about a backend for this long before that is reported. With a check every two seconds,
    // their verdicts normally come a few seconds apart.
    private static final Duration VERDICTS_LAST = Duration.ofSeconds(10);
    // Two nodes must serve different registries for this long before that is reported, since a new registry needs one
    // interval of its distribution to reach all nodes.
    private static final Duration REGISTRIES_LAST = Duration.ofSeconds(90);
    // Between peers an edit travels within a few seconds.
    private static final Duration PEER_VERSIONS_LAST = Duration.ofSeconds(10);
    private static final int MAX_NAMED = 5;

    /** The backends on one node, which the peer sees down and this node up, or the other way round. */
    private record Topic(NodeName on, boolean downThere) {}

    /** An isolated node is not compared: it sees every backend down, and reports its isolation itself. */
    List<Fault> with(Peer peer) {
        return peer.lastReport()
                .filter(report -> peer.up()
                        && own.isolated().isEmpty()
                        && report.isolated().isEmpty())
                .map(report -> report.registry().equals(own.registry()) ? ofVerdicts(report) : List.of(skew(report)))
                .orElse(List.of());
    }

    private Fault skew(NodeReport peer) {
        String why = "this node has used version " + own.registry() + " of services.yaml since " + own.loaded() + ", "
                + peer.node() + " has used version " + peer.registry() + " since " + peer.loaded();
        return Fault.of(Event.warn("registry_skew").about(peer.node()).reason(why))
                .shownAs(
                        Cause.of(
                                CauseKind.SKEW,
                                "",
                                peer.node() + " uses a different services.yaml from this node",
                                why,
                                "Run 'outrider status' on the node with the older version, which says why it is not updated. 'outrider peers' lists all versions."))
                .after(byPeers ? PEER_VERSIONS_LAST : REGISTRIES_LAST);
    }

    private List<Fault> ofVerdicts(NodeReport peer) {
        if (own.notUp().equals(peer.notUp())) {
            return List.of();
        }
        return backends.stream()
                .filter(backend -> assignment.observes(peer.node(), backend.id()))
                .filter(backend -> isDownOnlyFor(own, peer, backend.id()) || isDownOnlyFor(peer, own, backend.id()))
                .collect(Collectors.groupingBy(
                        backend -> new Topic(backend.node(), peer.notUp().containsKey(backend.id())),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .entrySet()
                .stream()
                .map(group -> fault(peer.node(), group.getKey(), group.getValue()))
                .toList();
    }

    private static boolean isDownOnlyFor(NodeReport one, NodeReport other, BackendId backend) {
        return one.notUp().get(backend) == BackendVerdict.Status.DOWN
                && !other.notUp().containsKey(backend);
    }

    private static Fault fault(NodeName peer, Topic topic, List<Backend> differing) {
        String view = " backends on " + topic.on() + (topic.downThere() ? " as down" : " as up");
        List<String> names = differing.stream()
                .map(backend -> backend.id().toString())
                .sorted()
                .toList();
        return Fault.of(Event.warn("peers_disagree")
                        .about(peer + " saw" + view)
                        .reason(peer + " sees" + view + ", but this node sees them as "
                                + (topic.downThere() ? "up: " : "down: ") + NameListFormatter.first(MAX_NAMED, names)))
                .after(VERDICTS_LAST);
    }
}
