package org.bolabaden.outrider.features.fleet.peers;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.names.HostName;

/** The causes and events about who is in the fleet. Pure. */
record MembershipDiagnostics(MemberList members, Peers peers, Instant now) {
    // A caller is reported after this time, in which a changed list has reached both nodes.
    private static final Duration SETTLING = Duration.ofSeconds(10);
    private static final String UNINSTALL = "'sudo outrider uninstall --force'";

    List<Cause> of(List<LastIncomingPolls.Call> calls) {
        return calls.stream()
                .filter(_ -> !members.isRemoved())
                .flatMap(call -> of(call).stream())
                .toList();
    }

    private Optional<Cause> of(LastIncomingPolls.Call call) {
        NodeName node = call.node();
        boolean lasting = !call.first().plus(SETTLING).isAfter(now);
        return switch (call.admission()) {
            case REMOVED ->
                cause(
                        CauseKind.RETURNED,
                        node,
                        "the removed node " + node + " still runs",
                        returns(node, call.sender()),
                        "On that node, run " + UNINSTALL + ". To add it again: 'sudo outrider node add'. If"
                                + " the machine"
                                + " is not yours any more, rotate the fleet's secrets.");
            case UNLISTED ->
                lasting && call.sender().version().isPresent()
                        ? cause(
                                CauseKind.UNLISTED,
                                node,
                                node + " treats this node as a peer, but is not in this node's list of nodes",
                                "its Outrider connects from " + call.sender().source()
                                        + ", and is denied certificate keys and services.yaml",
                                "Add it under nodes: in services.yaml on this node, or stop its Outrider.")
                        : Optional.empty();
            case LISTED -> lasting ? elsewhere(call) : Optional.empty();
        };
    }

    /** A call from before the node counted as down shows no move: a node with several addresses may have died since. */
    private Optional<Cause> elsewhere(LastIncomingPolls.Call call) {
        NodeName node = call.node();
        String source = call.sender().source();
        boolean silent = peers.of(node)
                .filter(peer -> peer.failures() >= Peer.FALL && !call.last().isBefore(peer.since()))
                .isPresent();
        String listed = members.listed().getOrDefault(node, source);
        return silent && HostName.isAddress(listed) && !listed.equals(source)
                ? cause(
                        CauseKind.ADDRESS,
                        node,
                        node + " is not at its address in services.yaml",
                        "it does not answer at " + listed + ", and its Outrider connects from " + source,
                        "Correct its address under nodes: in services.yaml.")
                : Optional.empty();
    }

    private Optional<Cause> cause(CauseKind kind, NodeName node, String title, String why, String remedy) {
        return Optional.of(Cause.of(kind, node.value(), title, why, remedy));
    }

    static Optional<Fault> removal(MemberList members) {
        String title = "this node was removed from the fleet";
        return Optional.of(members)
                .filter(MemberList::isRemoved)
                .map(MembershipDiagnostics::whyRemoved)
                .map(why -> Fault.of(Event.warn("node_removed").reason(title + ": " + why))
                        .shownAs(Cause.ofOutage(
                                CauseKind.REMOVED,
                                "",
                                title,
                                why,
                                "If that is intended, run here: " + UNINSTALL
                                        + ". If not, list it again on a node of the fleet, by 'sudo outrider node add' or in services.yaml.",
                                List.of())));
    }

    static Event returned(NodeName node, PeerRequestSender sender) {
        return Event.warn("removed_node_calls")
                .backend(node)
                .reason(node + " was removed from the fleet: " + returns(node, sender));
    }

    private static String returns(NodeName node, PeerRequestSender sender) {
        return "the Outrider of " + node + " connects from " + sender.source()
                + ", and is denied status reports, certificate keys and services.yaml";
    }

    private static String whyRemoved(MemberList members) {
        Stream<String> by = members.removedBy().stream().sorted().map(NodeName::value);
        return (members.dropped() ? "its services.yaml" : "services.yaml of " + by.collect(Collectors.joining(", ")))
                + " no longer lists it, so it serves only its own containers and publishes no DNS record";
    }
}
