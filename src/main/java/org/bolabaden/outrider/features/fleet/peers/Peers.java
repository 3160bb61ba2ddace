package org.bolabaden.outrider.features.fleet.peers;

import java.net.URI;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainId;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.drain.LocalDrains;
import org.bolabaden.outrider.core.health.drain.PeerDrainSupplier;
import org.bolabaden.outrider.core.health.drain.SiteHold;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.RouteHealthReport;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.features.fleet.gone.GoneReport;
import org.bolabaden.outrider.features.fleet.holders.HolderReport;
import org.bolabaden.outrider.features.fleet.holders.PeerHolderReports;
import org.bolabaden.outrider.features.fleet.ownership.NodeExposure;
import org.bolabaden.outrider.features.fleet.reports.LatestPeerReports;

/**
 * The other sidecars, as this node sees them. Immutable and pure.
 *
 * <p>The last report of a silent peer still holds: a drain does not end because the node that made it is out of reach.
 */
public final class Peers implements PeerDrainSupplier {
    /** The peers of a node that is alone. */
    public static final Peers NONE = new Peers(Map.of(), false);

    private final Map<NodeName, Peer> byNode;
    private final boolean shared;
    private final Drains made;
    private final Set<DrainId> revoked;

    private Peers(Map<NodeName, Peer> byNode, boolean shared) {
        this.byNode = byNode;
        this.shared = shared;
        Drains drains = Drains.NONE;
        Set<DrainId> ended = new HashSet<>();
        for (Peer peer : byNode.values()) {
            if (peer.lastReport().isPresent()) {
                for (Drain drain : peer.lastReport().get().drains().drains().all()) {
                    drains = drains.with(drain);
                }
                ended.addAll(peer.lastReport().get().drains().revoked());
            }
        }
        made = drains.withHolds(byNode.values().stream().flatMap(Peers::holdsOf).toList());
        revoked = Set.copyOf(ended);
    }

    @Override
    public Drains asReported() {
        return union(LocalDrains::asReported);
    }

    @Override
    public Drains copies() {
        return union(drains -> drains.copies().ofOthers());
    }

    private Drains union(Function<LocalDrains, Drains> part) {
        return byNode.values().stream()
                .flatMap(peer -> peer.lastReport().stream())
                .map(report -> part.apply(report.drains()))
                .reduce(Drains.NONE, Drains::and);
    }

    @Override
    public boolean areAllHeard() {
        return byNode.values().stream().allMatch(peer -> peer.heard().isPresent());
    }

    /** Unlike a drain, a hold ends with the Outrider that has it. */
    private static Stream<SiteHold> holdsOf(Peer peer) {
        return peer.heardReport().filter(_ -> peer.up()).stream()
                .flatMap(report -> report.drains().drains().holds().stream())
                .map(hold -> SiteHold.locking(hold.id(), peer.node(), hold.locked(), hold.held()));
    }

    /** Returns the peers that answer, and have not confirmed this node's hold yet. */
    public List<NodeName> unawareOf(SiteHold hold) {
        return whoseKnownHolds(known -> !known.contains(hold.id()));
    }

    /** Returns the peers that answer, and would still refuse a redeploy because of this node's hold with that id. */
    public List<NodeName> lockedBy(String id) {
        return whoseKnownHolds(known -> known.contains(id));
    }

    private List<NodeName> whoseKnownHolds(Predicate<Set<String>> test) {
        return byNode.values().stream()
                .filter(Peer::up)
                .filter(peer -> peer.lastReport()
                        .flatMap(report -> report.drains().knownHolds())
                        .filter(test)
                        .isPresent())
                .map(Peer::node)
                .toList();
    }

    /** Returns all peers, in the order in which they are configured. */
    public Collection<Peer> all() {
        return byNode.values();
    }

    public Optional<Peer> of(NodeName node) {
        return Optional.ofNullable(byNode.get(node));
    }

    /**
     * Returns a copy that has exactly the desired peers.
     *
     * @param remembered the reports that an earlier process saved, which new peers start with
     * @param byStore true if the reports come through a store instead of direct requests
     */
    public Peers following(
            Map<NodeName, URI> desired, Map<NodeName, NodeReport> remembered, boolean byStore, Instant now) {
        Map<NodeName, Peer> next = new LinkedHashMap<>();
        desired.forEach((node, url) -> next.put(
                node,
                of(node).map(known -> known.at(url))
                        .orElseGet(() -> Peer.first(node, url, now, Optional.ofNullable(remembered.get(node))))));
        return new Peers(next, byStore);
    }

    /** Returns true if only the times of the last responses differ. */
    boolean areAsBefore(Peers before) {
        if (shared != before.shared || byNode.size() != before.byNode.size()) {
            return false;
        }
        Iterator<Peer> earlier = before.byNode.values().iterator();
        for (Peer peer : byNode.values()) {
            if (!peer.isAsBefore(earlier.next())) {
                return false;
            }
        }
        return true;
    }

    /** Returns true if the peers' reports come through a store instead of direct requests. */
    public boolean isShared() {
        return shared;
    }

    /** Returns the names of the peers that are up. */
    public Set<NodeName> alive() {
        return byNode.values().stream().filter(Peer::up).map(Peer::node).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the peers after a reading of the store. States of nodes that are not peers are ignored. */
    public Peers heard(Map<NodeName, StoredPeerState> states, Instant now) {
        Map<NodeName, Peer> next = new LinkedHashMap<>(byNode);
        states.forEach((node, state) -> next.computeIfPresent(node, (same, peer) -> switch (state) {
            case StoredPeerState.Same stored -> peer.answered(Optional.empty(), now);
            case StoredPeerState.Changed stored -> peer.answered(Optional.of(stored.report()), now);
            case StoredPeerState.Absent gone -> peer.absent(now);
        }));
        return new Peers(next, shared);
    }

    /** Returns the peers with unknown contact, for the time in which the store is out of reach. */
    public Peers unknown(String why, Instant now) {
        Map<NodeName, Peer> next = new LinkedHashMap<>(byNode);
        next.replaceAll((node, peer) -> peer.unknown(why, now));
        return new Peers(next, shared);
    }

    /** Returns the peers after one of them answered. The report is empty if unchanged. */
    public Peers answered(NodeName node, Optional<NodeReport> report, Instant now) {
        return changed(node, peer -> peer.answered(report, now));
    }

    /** Returns the peers after a request to one of them had no response. */
    public Peers failed(NodeName node, String why, Instant now) {
        return changed(node, peer -> peer.failed(why, false, now));
    }

    /** Returns the peers after one of them, or a program that listens in its place, gave a wrong response. */
    Peers answeredWrongly(NodeName node, String why, Instant now) {
        return changed(node, peer -> peer.failed(why, true, now));
    }

    /** Returns the peers after {@code by} relayed the report of {@code node}. The report is empty if unchanged. */
    Peers relayed(NodeName node, NodeName by, Optional<NodeReport> report, Instant now) {
        return changed(node, peer -> peer.relayed(by, report, now));
    }

    /**
     * Stops relying on a third node for a peer's reports once that node no longer reaches the peer, which would
     * otherwise go on counting as up.
     */
    Peers withoutLostRelays(Instant now) {
        Peers next = this;
        for (Peer peer : byNode.values()) {
            if (peer.relay().filter(by -> !relaysTo(peer).contains(by)).isPresent()) {
                next = next.unrelayed(peer.node(), now);
            }
        }
        return next;
    }

    /** Returns the peers after the report of one of them could not be fetched through a relay. */
    Peers unrelayed(NodeName node, Instant now) {
        return changed(node, peer -> peer.unrelayed(now));
    }

    /**
     * Returns, for each peer that does not answer, the relay to ask for its report. The peers that claim to reach it
     * are tried in turn until one delivers.
     */
    Map<NodeName, NodeName> relays() {
        Map<NodeName, NodeName> relays = new LinkedHashMap<>();
        for (Peer peer : byNode.values()) {
            List<NodeName> candidates =
                    shared || peer.failures() == 0 || peer.wrongResponse() ? List.of() : relaysTo(peer);
            if (!candidates.isEmpty()) {
                relays.put(peer.node(), peer.relay().orElse(candidates.get(peer.failures() % candidates.size())));
            }
        }
        return relays;
    }

    private List<NodeName> relaysTo(Peer peer) {
        return byNode.values().stream()
                .filter(other -> !other.node().equals(peer.node())
                        && other.up()
                        && other.relay().isEmpty())
                .filter(other -> other.lastReport()
                        .filter(report -> Boolean.TRUE.equals(report.sees().get(peer.node())))
                        .isPresent())
                .map(Peer::node)
                .toList();
    }

    private Peers changed(NodeName node, UnaryOperator<Peer> change) {
        Peer before = byNode.get(node);
        if (before == null) {
            return this;
        }
        Map<NodeName, Peer> next = new LinkedHashMap<>(byNode);
        next.put(node, change.apply(before));
        return new Peers(next, shared);
    }

    /**
     * Returns the nodes whose sidecar is unreachable for this node and for a majority of all nodes, each with the time
     * at which this node lost it. A node that is only cut off from this one is not included, since the others still see
     * it. With a store all nodes see the same, so the live nodes must be the majority.
     *
     * <p>A peer that does not reach this node has no vote. Any two majorities share a node, so a node that has one is
     * never itself lost for another, and two nodes cannot remove each other's DNS records.
     *
     * @param self this node, as the peers call it
     */
    public Map<NodeName, Instant> lost(NodeName self) {
        Map<NodeName, Instant> lost = new LinkedHashMap<>();
        int nodes = byNode.size() + 1;
        for (Peer peer : byNode.values()) {
            if (peer.contact() == Peer.Contact.DOWN) {
                long others = byNode.values().stream()
                        .filter(Peer::up)
                        .flatMap(other -> other.lastReport().stream())
                        .filter(report -> shared || (misses(report, peer.node()) && !misses(report, self)))
                        .count();
                if (2 * (others + 1) > nodes) {
                    lost.put(peer.node(), peer.since());
                }
            }
        }
        return lost;
    }

    private static boolean misses(NodeReport report, NodeName node) {
        return Boolean.FALSE.equals(report.sees().get(node));
    }

    /** Returns the Traefik routes shared by each peer that was heard since this process began. */
    public Map<NodeName, Optional<NodeRoutes>> routesByNode() {
        Map<NodeName, Optional<NodeRoutes>> all = new LinkedHashMap<>();
        byNode.forEach((node, peer) -> peer.heardReport().ifPresent(report -> all.put(node, report.routes())));
        return all;
    }

    /**
     * Returns, for each peer, what it reports of its copies. A peer that has fallen silent is left
     * out.
     */
    public Map<NodeName, RouteHealthReport> healthyRoutes() {
        Map<NodeName, RouteHealthReport> all = new LinkedHashMap<>();
        byNode.forEach((node, peer) -> {
            if (peer.up()) {
                peer.lastReport().ifPresent(report -> all.put(node, report.healthyRoutes()));
            }
        });
        return all;
    }

    /** Returns true if that peer is up, and reports that its copy of the service has no room. */
    public boolean isFull(NodeName node, ServiceName service) {
        return Optional.ofNullable(byNode.get(node))
                .filter(Peer::up)
                .flatMap(Peer::lastReport)
                .filter(report -> report.healthyRoutes().full().contains(service))
                .isPresent();
    }

    /** Returns the sites that each peer protects, by its last report. */
    public Map<NodeName, ProtectedSites> protectedSites() {
        return ProtectedSites.of(byNode.values().stream().flatMap(peer -> peer.lastReport().stream()));
    }

    /** Returns what the routing needs of the peers' reports. */
    public LatestPeerReports latestReports() {
        Map<NodeName, GoneReport> gone = new LinkedHashMap<>();
        byNode.forEach((node, peer) -> peer.heardReport().ifPresent(report -> gone.put(node, report.gone())));
        return new LatestPeerReports(
                        routesByNode(),
                        containers(),
                        gone,
                        byNode.values().stream()
                                .filter(peer -> peer.failures() > 0
                                        && !peer.wrongResponse()
                                        && peer.relay().isEmpty())
                                .map(Peer::node)
                                .collect(Collectors.toSet()))
                .with(holders())
                .withExposures(exposures());
    }

    Map<NodeName, Optional<NodeExposure>> exposures() {
        Map<NodeName, Optional<NodeExposure>> exposures = new LinkedHashMap<>();
        byNode.forEach((node, peer) -> peer.lastReport().ifPresent(report -> exposures.put(node, report.exposure())));
        return exposures;
    }

    private PeerHolderReports holders() {
        Map<NodeName, Optional<HolderReport>> reports = new LinkedHashMap<>();
        byNode.forEach((node, peer) -> peer.heardReport().ifPresent(report -> reports.put(node, report.holders())));
        return new PeerHolderReports(
                reports,
                those(peer ->
                        peer.answersDirectly() || (peer.up() && peer.relay().isPresent())),
                those(peer -> peer.heard().isEmpty() && peer.fault().isEmpty()));
    }

    private Set<NodeName> those(Predicate<Peer> filter) {
        return byNode.values().stream().filter(filter).map(Peer::node).collect(Collectors.toSet());
    }

    /** Returns the published containers of each peer that was heard since this process began. */
    public Map<NodeName, List<PublishedPortService>> containers() {
        Map<NodeName, List<PublishedPortService>> all = new LinkedHashMap<>();
        byNode.forEach((node, peer) -> peer.heardReport().ifPresent(report -> all.put(node, report.containers())));
        return all;
    }

    /** Returns what each peer that answers says about that receiver, by the peer's name. */
    public Map<String, AlertDeliveryReport> reportsOn(String receiver) {
        Map<String, AlertDeliveryReport> all = new LinkedHashMap<>();
        byNode.forEach((node, peer) -> peer.heardReport().filter(_ -> peer.up()).stream()
                .flatMap(report -> report.receivers().stream())
                .filter(report -> report.receiver().equals(receiver))
                .forEach(report -> all.merge(node.value(), report, AlertDeliveryReport::and)));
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
