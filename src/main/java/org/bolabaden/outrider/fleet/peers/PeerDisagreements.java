package org.bolabaden.outrider.fleet.peers;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Event;

/**
 * Tracks in what this node and its peers disagree, and for how long. One node may see a backend down that the other
 * sees up, which points to a broken path, or they may serve different registries. A difference is reported when it
 * lasts, and again when it ends. Immutable and pure.
 *
 * @param open the present differences
 */
public record PeerDisagreements(Map<Topic, Since> open) {
    /** The state in which all nodes agree. */
    public static final PeerDisagreements NONE = new PeerDisagreements(Map.of());

    // Two nodes must disagree about a backend for this long before that is reported. With a check every two seconds,
    // their verdicts normally come a few seconds apart.
    private static final Duration VERDICTS_LAST = Duration.ofSeconds(10);
    // Two nodes must serve different registries for this long before that is reported, since a new registry needs one
    // interval of its distribution to reach all nodes.
    private static final Duration REGISTRIES_LAST = Duration.ofSeconds(90);
    // Between peers an edit travels within a few seconds.
    private static final Duration PEER_VERSIONS_LAST = Duration.ofSeconds(10);
    private static final int MAX_NAMED = 5;

    public PeerDisagreements {
        open = Map.copyOf(open);
    }

    /** Something in which this node and a peer differ. */
    public sealed interface Topic extends Comparable<Topic> {
        /** The peer that disagrees with this node. */
        NodeName peer();

        @Override
        default int compareTo(Topic other) {
            return toString().compareTo(other.toString());
        }
    }

    /**
     * A disagreement about the backends on one node.
     *
     * @param on the node that the backends run on
     * @param downThere true if the peer sees them down, false if this node does
     */
    public record Verdicts(NodeName peer, NodeName on, boolean downThere) implements Topic {}

    /** A disagreement about the version of the registry. */
    public record Registries(NodeName peer) implements Topic {}

    /**
     * The age and description of a disagreement between this node and a peer.
     *
     * @param at when it began
     * @param reported true if it was reported
     * @param description its description for the user
     */
    public record Since(Instant at, boolean reported, String description) {}

    /** The result of comparing this node's report with its peers': the open disagreements, and the events to emit. */
    public record Step(PeerDisagreements next, List<Event> events) {}

    /**
     * Compares this node's report with those of its peers.
     *
     * @param own this node's report
     * @param backends the backends of this node's registry
     * @param assignment a peer's verdicts are compared only for the backends that it observes
     */
    public Step after(
            NodeReport own, Collection<Backend> backends, Peers peers, HealthCheckAssignment assignment, Instant now) {
        Map<Topic, Since> next = new HashMap<>();
        List<Event> events = new ArrayList<>();
        present(own, backends, peers, assignment).forEach((topic, description) -> {
            Since known = open.getOrDefault(topic, new Since(now, false, description));
            boolean due = !known.reported() && !now.isBefore(known.at().plus(lasting(topic)));
            if (due) {
                events.add(begun(topic, description));
            }
            next.put(topic, new Since(known.at(), known.reported() || due, description));
        });
        open.forEach((topic, since) -> {
            if (since.reported() && !next.containsKey(topic)) {
                events.add(over(topic, Duration.between(since.at(), now)));
            }
        });
        return new Step(new PeerDisagreements(next), events);
    }

    /**
     * Returns the cause for peers that keep serving another registry, if there are any.
     *
     * @param byPeers whether the registry travels between the peers
     */
    Optional<Cause> causes(boolean byPeers, Instant now) {
        Duration lasting = byPeers ? PEER_VERSIONS_LAST : REGISTRIES_LAST;
        return open.entrySet().stream()
                .filter(one -> one.getKey() instanceof Registries
                        && !now.isBefore(one.getValue().at().plus(lasting)))
                .min(Map.Entry.comparingByKey())
                .map(one -> Cause.ofConfiguration(
                        CauseKind.SKEW,
                        "",
                        one.getKey().peer() + " uses a different services.yaml from this node",
                        one.getValue().description(),
                        "'outrider status' on the node with the older version says why it is not updated. 'outrider peers' lists all versions.",
                        one.getValue().at()));
    }

    private static Duration lasting(Topic topic) {
        return switch (topic) {
            case Verdicts verdicts -> VERDICTS_LAST;
            case Registries registries -> REGISTRIES_LAST;
        };
    }

    private static Map<Topic, String> present(
            NodeReport own, Collection<Backend> backends, Peers peers, HealthCheckAssignment assignment) {
        Map<Topic, String> found = new TreeMap<>();
        for (Peer peer : peers.all()) {
            // An isolated node is not compared: it sees every backend down, and reports its isolation itself.
            if (peer.up() && own.isolated().isEmpty()) {
                peer.lastReport()
                        .filter(report -> report.isolated().isEmpty())
                        .ifPresent(report -> compare(own, backends, assignment, report, found));
            }
        }
        return found;
    }

    private static void compare(
            NodeReport own,
            Collection<Backend> backends,
            HealthCheckAssignment assignment,
            NodeReport peer,
            Map<Topic, String> found) {
        if (!peer.registry().equals(own.registry())) {
            found.put(
                    new Registries(peer.node()),
                    "this node has used version " + own.registry() + " of services.yaml since " + own.loaded() + ", "
                            + peer.node() + " has used version " + peer.registry() + " since " + peer.loaded());
            return;
        }
        if (own.notUp().equals(peer.notUp())) {
            return;
        }
        Map<Topic, Set<String>> differing = new HashMap<>();
        for (Backend backend : backends) {
            if (!assignment.observes(peer.node(), backend.id())) {
                continue;
            }
            boolean downHere = own.notUp().get(backend.id()) == BackendVerdict.Status.DOWN;
            boolean downThere = peer.notUp().get(backend.id()) == BackendVerdict.Status.DOWN;
            boolean upHere = !own.notUp().containsKey(backend.id());
            boolean upThere = !peer.notUp().containsKey(backend.id());
            if ((downHere && upThere) || (upHere && downThere)) {
                differing
                        .computeIfAbsent(new Verdicts(peer.node(), backend.node(), downThere), none -> new TreeSet<>())
                        .add(backend.id().toString());
            }
        }
        differing.forEach((topic, names) -> found.put(topic, named(names)));
    }

    private static String named(Set<String> names) {
        String some = String.join(", ", names.stream().limit(MAX_NAMED).toList());
        return names.size() <= MAX_NAMED ? some : some + " and " + (names.size() - MAX_NAMED) + " more";
    }

    private static Event begun(Topic topic, String description) {
        return switch (topic) {
            case Verdicts verdicts -> Event.warn("peers_disagree").reason(describe(verdicts) + ": " + description);
            case Registries registries -> Event.warn("registry_skew").reason(description);
        };
    }

    private static String describe(Verdicts topic) {
        return topic.downThere()
                ? topic.peer() + " sees backends on " + topic.on() + " as down, but this node sees them as up"
                : topic.peer() + " sees backends on " + topic.on() + " as up, but this node sees them as down";
    }

    private static Event over(Topic topic, Duration lasted) {
        return switch (topic) {
            case Verdicts verdicts ->
                Event.info("peers_agree")
                        .reason(topic.peer() + " and this node no longer report different health for the"
                                + " backends on " + verdicts.on()
                                + " (they agree, or the peer has stopped answering)")
                        .took(lasted);
            case Registries registries ->
                Event.info("registry_in_step")
                        .reason(topic.peer()
                                + " and this node no longer report different versions of services.yaml"
                                + " (they match, or the peer has stopped answering)")
                        .took(lasted);
        };
    }
}
