package org.bolabaden.outrider.fleet.holder;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.support.observe.Worded;

/**
 * The holders that this node has stored. Immutable.
 *
 * @param ranks the order of the rivals for host names
 * @param addresses the addresses of the nodes, by the names that the records have for them
 */
public record HolderLedger(
        Knowledge knowledge, Map<Place, Holder> holders, List<Rank> ranks, Map<NodeName, String> addresses) {
    /** The ledger of a node that has no file of holders. */
    public static final HolderLedger UNSAVED = empty(Knowledge.UNSAVED);

    /** Whether a place without a record has no holder, or only one that this node has not heard of. */
    public enum Knowledge implements Worded {
        /** There is no file, and no decision was made yet. */
        UNSAVED,
        /** The state is that of a release without holders, whose choices the first decision takes over. */
        INHERITED,
        /** The node has never heard a peer. */
        NEW,
        /** The node has lost its records, and has heard no peer since. */
        LOST,
        /** The host was off, and has not heard most nodes since. Its copies may have been replaced meanwhile. */
        RETURNED,
        INFORMED
    }

    public HolderLedger {
        holders = Collections.unmodifiableMap(new TreeMap<>(holders));
    }

    public static HolderLedger empty(Knowledge knowledge) {
        return new HolderLedger(knowledge, Map.of(), List.of(), Map.of());
    }

    public static HolderLedger of(Knowledge knowledge, HolderReport stored) {
        return new HolderLedger(knowledge, byPlace(stored.holders().stream()), stored.ranks(), stored.addresses());
    }

    public HolderReport stored() {
        return new HolderReport(List.copyOf(holders.values()), ranks, addresses, Map.of());
    }

    /** Returns the ledger with the newest record that any peer has of each place. */
    HolderLedger hearing(FleetView fleet) {
        Stream<Holder> told = fleet.peers().stream()
                .flatMap(peer -> fleet.report(peer).stream())
                .flatMap(report -> report.holdersAmong(fleet.addresses()))
                .filter(Holder::isAgreed);
        return new HolderLedger(
                knowledgeIn(fleet),
                byPlace(Stream.concat(stored().holdersAmong(fleet.addresses()), told)),
                ranks,
                fleet.addresses());
    }

    private static Map<Place, Holder> byPlace(Stream<Holder> all) {
        return all.collect(Collectors.toMap(Holder::place, one -> one, Holder::merge));
    }

    private Knowledge knowledgeIn(FleetView fleet) {
        if (knowledge == Knowledge.RETURNED && !fleet.hasCaughtUp()) {
            return knowledge;
        }
        if (fleet.peers().isEmpty()
                || (fleet.hasAskedAll() && fleet.peers().stream().anyMatch(fleet::hears))) {
            return Knowledge.INFORMED;
        }
        return switch (knowledge) {
            case UNSAVED -> fleet.recovering() ? Knowledge.LOST : Knowledge.NEW;
            case INHERITED, RETURNED -> Knowledge.INFORMED;
            case NEW, LOST, INFORMED -> knowledge;
        };
    }

    /** Returns the stored ledger as it counts after the host has booted. */
    public HolderLedger afterBoot() {
        return knowledge == Knowledge.INFORMED ? new HolderLedger(Knowledge.RETURNED, holders, ranks, addresses) : this;
    }

    public HolderLedger with(List<Rank> next) {
        return new HolderLedger(knowledge, holders, next, addresses);
    }

    /** Returns the ledger in which these claims have moved up to these ranks. */
    public HolderLedger promoting(Map<Rank.Of, Instant> heirs) {
        Map<Rank.Of, Rank> all = new TreeMap<>(Rank.Of.ORDER);
        ranks.forEach(rank -> all.put(rank.claim(), rank));
        heirs.forEach((heir, since) -> all.merge(heir, Rank.first(heir, since), (last, _) -> last.at(since)));
        return with(List.copyOf(all.values()));
    }

    boolean hasReturned() {
        return knowledge == Knowledge.RETURNED;
    }

    /** Returns the ledger after {@code outrider forget} for these places. */
    public HolderLedger forgetting(Set<Place> places) {
        return changed(one -> places.contains(one.place()) ? one.forgotten() : one);
    }

    /** Returns the ledger of a node that starts under a new name. If it has no address, its peers can only learn that from a new term. */
    public HolderLedger renaming(NodeName former, NodeName self) {
        return former.equals(self) || addresses.containsKey(former)
                ? this
                : changed(one -> {
                    Holder renamed = one.renamed(node -> node.equals(former) ? self : node);
                    return renamed.equals(one) || !one.isAgreed() ? renamed : renamed.inNextTerm();
                });
    }

    private HolderLedger changed(UnaryOperator<Holder> change) {
        return new HolderLedger(knowledge, byPlace(holders.values().stream().map(change)), ranks, addresses);
    }
}
