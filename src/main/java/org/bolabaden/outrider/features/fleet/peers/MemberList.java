package org.bolabaden.outrider.features.fleet.peers;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Who belongs to the fleet, and who has left it. Immutable and pure.
 *
 * @param self this node's name in the registry; empty until one was read
 * @param listed the address or host name of each other node that the files list
 * @param ownEntry the address or host name of this node's entry in {@code nodes:}; empty if it has none
 * @param addresses the addresses of each listed node that has ever answered, as it has told them
 * @param former the entries that have left the list, the oldest first
 * @param dropped true if this node's registry has listed it in a fleet, and no longer does
 * @param removedBy the peers whose last response was that this node is removed
 */
record MemberList(
        Optional<NodeName> self,
        Map<NodeName, String> listed,
        Optional<String> ownEntry,
        Map<NodeName, Set<String>> addresses,
        List<Former> former,
        boolean dropped,
        Set<NodeName> removedBy) {
    static final MemberList NONE =
            new MemberList(Optional.empty(), Map.of(), Optional.empty(), Map.of(), List.of(), false, Set.of());

    /**
     * A removed node's address is kept from protected names no longer than this, because another machine may get it.
     */
    static final Duration MAX_CLOSED = Duration.ofDays(30);

    private static final int MAX_FORMER = 200;

    /**
     * A node that was removed, or the address that a node has left.
     *
     * @param withdrawn true if no proxy at that address can still pass connections to this node
     */
    record Former(NodeName node, String host, Instant since, boolean withdrawn) {}

    /**
     * Returns the member list for another list. A node whose address stays under a new name is renamed, and has not
     * left.
     */
    MemberList following(NodeName name, Map<NodeName, String> next, Optional<String> nextOwn, Instant now) {
        List<Former> left = new ArrayList<>(former);
        listed.forEach((node, host) -> {
            Set<String> had = addresses.get(node);
            boolean stays = among(next.keySet(), node).isPresent();
            if (!stays || (had != null && had.contains(host))) {
                left.add(new Former(node, host, now, had == null));
            }
        });
        left.removeIf(one -> next.containsValue(one.host()) || nextOwn.equals(Optional.of(one.host())));
        left.replaceAll(one -> new Former(renamed(one.node(), next), one.host(), one.since(), one.withdrawn()));
        Map<NodeName, Set<String>> known = new TreeMap<>(addresses);
        known.keySet().retainAll(next.keySet());
        boolean out =
                nextOwn.isEmpty() && !next.isEmpty() && (dropped || (ownEntry.isPresent() && !addresses.isEmpty()));
        return new MemberList(
                Optional.of(name),
                Map.copyOf(next),
                nextOwn,
                known,
                List.copyOf(left.subList(Math.max(0, left.size() - MAX_FORMER), left.size())),
                out,
                removedBy.stream().filter(next::containsKey).collect(Collectors.toSet()));
    }

    /** Returns the name under which the next list has this node's address, if that has replaced its present name. */
    private NodeName renamed(NodeName node, Map<NodeName, String> next) {
        if (among(next.keySet(), node).isPresent()) {
            return node;
        }
        return next.entrySet().stream()
                .filter(entry -> entry.getValue().equals(listed.get(node)) && !listed.containsKey(entry.getKey()))
                .map(Map.Entry::getKey)
                .sorted()
                .findFirst()
                .orElse(node);
    }

    /**
     * Returns the member list after a peer has answered with its report.
     *
     * @param listsThisNode whether that report has this node among its peers
     */
    MemberList answered(NodeName peer, Set<String> itsAddresses, boolean listsThisNode) {
        if (!listed.containsKey(peer) || (itsAddresses.equals(addresses.get(peer)) && removedBy.isEmpty())) {
            return this;
        }
        Map<NodeName, Set<String>> known = new TreeMap<>(addresses);
        known.put(peer, itsAddresses);
        // A peer that has lost its state knows of no removal, so its response alone does not show that this node is
        // back.
        Set<NodeName> by = new HashSet<>(listsThisNode ? Set.of() : removedBy);
        by.remove(peer);
        return new MemberList(self, listed, ownEntry, known, former, dropped, by);
    }

    /** Returns the member list after a peer has said that this node is removed. */
    MemberList reportedRemoved(NodeName peer) {
        Set<NodeName> by = new HashSet<>(removedBy);
        by.add(peer);
        return listed.containsKey(peer) ? new MemberList(self, listed, ownEntry, addresses, former, dropped, by) : this;
    }

    /** Returns the member list after the node at that address has said that it passes no more connections on. */
    MemberList withdrawn(String source) {
        List<Former> next = former.stream()
                .map(one -> one.host().equals(source) ? new Former(one.node(), one.host(), one.since(), true) : one)
                .toList();
        return new MemberList(self, listed, ownEntry, addresses, next, dropped, removedBy);
    }

    boolean isRemoved() {
        return dropped || !removedBy.isEmpty();
    }

    /** Returns the name as the list spells it, if it is there. */
    NodeName nameOf(NodeName name) {
        return among(listed.keySet(), name).orElse(name);
    }

    /** Returns the listed node that a call comes from, by its name or else by its address. */
    Optional<NodeName> listedAs(PeerRequestSender sender) {
        return sender.node()
                .flatMap(name -> among(listed.keySet(), name))
                .or(() -> new TreeMap<>(listed)
                        .entrySet().stream()
                                .filter(entry -> entry.getValue().equals(sender.source()))
                                .map(Map.Entry::getKey)
                                .findFirst());
    }

    /**
     * Returns the former node that a call comes from. A machine under a listed name is one only if it is at that node's
     * former address while another machine answers at the present one, as when a host was replaced and the old one
     * boots.
     *
     * @param answers whether a listed node answers now
     */
    Optional<Former> formerAs(PeerRequestSender sender, Predicate<NodeName> answers) {
        if (listed.containsValue(sender.source())) {
            return Optional.empty();
        }
        return former.reversed().stream()
                .filter(one -> sender.node()
                        .map(one.node()::couldBe)
                        .orElseGet(() -> one.host().equals(sender.source())))
                .filter(one -> among(listed.keySet(), one.node())
                        .map(heir -> one.host().equals(sender.source()) && answers.test(heir) && isReplaced(one, heir))
                        .orElse(true))
                .findFirst();
    }

    private boolean isReplaced(Former one, NodeName heir) {
        Set<String> its = addresses.getOrDefault(heir, Set.of());
        return !its.isEmpty() && !its.contains(one.host());
    }

    /** Returns the names that have left the list. */
    Set<NodeName> removed() {
        return former.stream()
                .map(Former::node)
                .filter(node -> among(listed.keySet(), node).isEmpty())
                .collect(Collectors.toSet());
    }

    /** Returns the addresses of former nodes whose Traefik may still pass strangers' connections to this node. */
    Set<String> closedAddresses(Instant now) {
        return former.stream()
                .filter(one ->
                        !one.withdrawn() && one.since().plus(MAX_CLOSED).isAfter(now) && HostName.isAddress(one.host()))
                .filter(one -> among(listed.keySet(), one.node())
                        .map(heir -> isReplaced(one, heir))
                        .orElse(true))
                .map(Former::host)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Optional<NodeName> among(Collection<NodeName> names, NodeName name) {
        return names.contains(name)
                ? Optional.of(name)
                : names.stream().filter(name::couldBe).sorted().findFirst();
    }
}
