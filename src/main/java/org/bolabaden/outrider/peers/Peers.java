package org.bolabaden.outrider.peers;

import java.net.URI;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.bolabaden.outrider.discovery.NodeOffers;
import org.bolabaden.outrider.docker.PublishedService;
import org.bolabaden.outrider.drain.Drain;
import org.bolabaden.outrider.drain.DrainId;
import org.bolabaden.outrider.drain.DrainSource;
import org.bolabaden.outrider.drain.Drains;
import org.bolabaden.outrider.registry.NodeName;

/**
 * The other sidecars, as they are seen from here. Immutable and pure.
 *
 * <p>What a silent one said last still holds: a drain does not end because the node that made it is out of reach.
 */
public final class Peers implements DrainSource {
    /** There is no other node. */
    public static final Peers NONE = new Peers(Map.of(), false);

    private final Map<NodeName, Peer> members;
    private final boolean shared;
    private final Drains made;
    private final Set<DrainId> revoked;

    private Peers(Map<NodeName, Peer> members, boolean shared) {
        this.members = members;
        this.shared = shared;
        Drains drains = Drains.NONE;
        Set<DrainId> ended = new HashSet<>();
        for (Peer member : members.values()) {
            if (member.view().isPresent()) {
                for (Drain drain : member.view().get().drains().drains().all()) {
                    drains = drains.with(drain);
                }
                ended.addAll(member.view().get().drains().revoked());
            }
        }
        made = drains;
        revoked = Set.copyOf(ended);
    }

    /** All of them, in the order in which they are configured. */
    public Collection<Peer> members() {
        return members.values();
    }

    /** The one of that node. */
    public Optional<Peer> of(NodeName node) {
        return Optional.ofNullable(members.get(node));
    }

    /**
     * The same, with those members and no others.
     *
     * @param remembered what those that are new here said to an earlier process
     * @param byStore whether they are heard through a store, and not asked
     */
    public Peers following(
            Map<NodeName, URI> wanted, Map<NodeName, NodeReport> remembered, boolean byStore, Instant now) {
        Map<NodeName, Peer> next = new LinkedHashMap<>();
        wanted.forEach((node, url) -> next.put(
                node,
                of(node).map(known -> known.at(url))
                        .orElseGet(() -> Peer.first(node, url, now, Optional.ofNullable(remembered.get(node))))));
        return new Peers(next, byStore);
    }

    /** Whether they are heard through a store, and not asked. */
    public boolean isShared() {
        return shared;
    }

    /** Those that answer. */
    public Set<NodeName> alive() {
        return members.values().stream().filter(Peer::up).map(Peer::node).collect(Collectors.toUnmodifiableSet());
    }

    /** The same after the store was read; words of those that are no members are none. */
    public Peers heard(Map<NodeName, StoredPeerState> words, Instant now) {
        Map<NodeName, Peer> next = new LinkedHashMap<>(members);
        words.forEach((node, word) -> next.computeIfPresent(node, (same, member) -> switch (word) {
            case StoredPeerState.Same said -> member.answered(Optional.empty(), now);
            case StoredPeerState.News said -> member.answered(Optional.of(said.view()), now);
            case StoredPeerState.Absent gone -> member.absent(now);
        }));
        return new Peers(next, shared);
    }

    /** The same while the store is out of reach: of nobody is it known whether he is there. */
    public Peers blind(String why, Instant now) {
        Map<NodeName, Peer> next = new LinkedHashMap<>(members);
        next.replaceAll((node, member) -> member.unknown(why, now));
        return new Peers(next, shared);
    }

    /** The same after that one answered; empty: as before. */
    public Peers answered(NodeName node, Optional<NodeReport> news, Instant now) {
        return changed(node, member -> member.answered(news, now));
    }

    /** The same, with whether that one is sent the token of the peers itself. */
    public Peers sentToken(NodeName node, boolean itself) {
        return changed(node, member -> member.sentToken(itself));
    }

    /** The same after a question to that one had no answer. */
    public Peers failed(NodeName node, String why, Instant now) {
        return changed(node, member -> member.failed(why, false, now));
    }

    /** The same after that one, or what listens in its place, has given a wrong answer. */
    Peers mistaken(NodeName node, String why, Instant now) {
        return changed(node, member -> member.failed(why, true, now));
    }

    /** The same after {@code by} has passed on the report of that one; empty: as before. */
    Peers relayed(NodeName node, NodeName by, Optional<NodeReport> news, Instant now) {
        return changed(node, member -> member.relayed(by, news, now));
    }

    /** The same, in which a peer that is no way to another any more does not keep that one up. */
    Peers withoutLostRelays(Instant now) {
        Peers next = this;
        for (Peer member : members.values()) {
            if (member.relay().filter(by -> !waysTo(member).contains(by)).isPresent()) {
                next = next.unrelayed(member.node(), now);
            }
        }
        return next;
    }

    /** The same after the report of that one could not be had from another peer. */
    Peers unrelayed(NodeName node, Instant now) {
        return changed(node, member -> member.unrelayed(now));
    }

    /** For each peer that does not answer, the peer to ask for its report. Those that say they reach it take turns until one has it. */
    Map<NodeName, NodeName> relays() {
        Map<NodeName, NodeName> relays = new LinkedHashMap<>();
        for (Peer member : members.values()) {
            List<NodeName> ways = shared || member.failures() == 0 || member.mistaken() ? List.of() : waysTo(member);
            if (!ways.isEmpty()) {
                relays.put(member.node(), member.relay().orElse(ways.get(member.failures() % ways.size())));
            }
        }
        return relays;
    }

    private List<NodeName> waysTo(Peer member) {
        return members.values().stream()
                .filter(other -> !other.node().equals(member.node())
                        && other.up()
                        && other.relay().isEmpty())
                .filter(other -> other.view()
                        .filter(view -> Boolean.TRUE.equals(view.sees().get(member.node())))
                        .isPresent())
                .map(Peer::node)
                .toList();
    }

    private Peers changed(NodeName node, UnaryOperator<Peer> change) {
        Peer before = members.get(node);
        if (before == null) {
            return this;
        }
        Map<NodeName, Peer> next = new LinkedHashMap<>(members);
        next.put(node, change.apply(before));
        return new Peers(next, shared);
    }

    /**
     * The nodes whose sidecar neither this node nor a majority of all nodes reaches, and since when this one does not. One
     * that is merely cut off from us is not among them: then the others see it. Through a store all see the same: there the
     * living have to be the majority.
     */
    public Map<NodeName, Instant> lost() {
        Map<NodeName, Instant> lost = new LinkedHashMap<>();
        int nodes = members.size() + 1;
        for (Peer member : members.values()) {
            if (member.contact() == Peer.Contact.DOWN) {
                long others = members.values().stream()
                        .filter(Peer::up)
                        .flatMap(other -> other.view().stream())
                        .filter(view ->
                                shared || Boolean.FALSE.equals(view.sees().get(member.node())))
                        .count();
                if (2 * (others + 1) > nodes) {
                    lost.put(member.node(), member.since());
                }
            }
        }
        return lost;
    }

    /** What those say of their Traefiks that were heard since this process began. */
    public Map<NodeName, Optional<NodeOffers>> offers() {
        Map<NodeName, Optional<NodeOffers>> all = new LinkedHashMap<>();
        members.forEach((node, member) -> member.view()
                .filter(view -> member.heard().isPresent())
                .ifPresent(view -> all.put(node, view.offers())));
        return all;
    }

    /** The routes that each peer vouches for. A peer that has fallen silent vouches for none. */
    public Map<NodeName, Set<String>> vouched() {
        Map<NodeName, Set<String>> all = new LinkedHashMap<>();
        members.forEach((node, member) ->
                member.view().filter(view -> member.up()).ifPresent(view -> all.put(node, view.vouched())));
        return all;
    }

    /** What those say of their containers that were heard since this process began. */
    public Map<NodeName, List<PublishedService>> containers() {
        Map<NodeName, List<PublishedService>> all = new LinkedHashMap<>();
        members.forEach((node, member) -> member.view()
                .filter(view -> member.heard().isPresent())
                .ifPresent(view -> all.put(node, view.containers())));
        return all;
    }

    @Override
    public Drains made() {
        return made;
    }

    @Override
    public Set<DrainId> revoked() {
        return revoked;
    }

    @Override
    public boolean isKnown(NodeName node) {
        return of(node).flatMap(Peer::heard).isPresent();
    }
}
