package org.bolabaden.outrider.features.fleet.holders;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * The holders that this node has stored. Immutable.
 *
 * @param waits true from a boot, or a start without records, until the peers have answered or {@link #MAX_WAIT} is over
 * @param ranks the order of the rivals for host names
 * @param addresses the addresses of the nodes, by the names that the records have for them
 */
public record StoredHolders(
        Knowledge knowledge,
        boolean waits,
        Map<ClaimedPlace, HolderRecord> holders,
        List<CandidateContainerStatus> notes,
        List<ClaimRank> ranks,
        Map<NodeName, String> addresses) {

    /** Long enough for a private network to come up after a boot. */
    public static final Duration MAX_WAIT = Duration.ofSeconds(30);
    /** The state of a node that has no file of holders. */
    public static final StoredHolders UNSAVED = empty(Knowledge.UNSAVED);

    /** Whether a place without a record has no holder, or only one that this node has not heard of. */
    public enum Knowledge implements LowerCaseEnum {
        /** There is no file, and no decision was made yet. */
        UNSAVED,
        /** The state is that of a release without holders, whose choices the first decision takes over. */
        INHERITED,
        /** The node has never heard a peer. */
        NEW,
        /** The node has lost its records, and has heard no peer since. */
        LOST,
        /** The host was off, and has not heard most nodes since. They may have passed a turn meanwhile. */
        RETURNED,
        INFORMED
    }

    public StoredHolders {
        holders = Collections.unmodifiableMap(new LinkedHashMap<>(new TreeMap<>(holders)));
    }

    public static StoredHolders empty(Knowledge knowledge) {
        return of(knowledge, knowledge != Knowledge.INHERITED, HolderReport.EMPTY);
    }

    public static StoredHolders of(Knowledge knowledge, boolean waits, HolderReport stored) {
        return new StoredHolders(
                knowledge,
                waits,
                byPlace(stored.holders().stream()),
                stored.notes(),
                stored.ranks(),
                stored.addresses());
    }

    public HolderReport stored() {
        return new HolderReport(List.copyOf(holders.values()), ranks, addresses, Map.of(), notes, false);
    }

    /** Returns a copy with the newest record that any peer has of each place. */
    public StoredHolders mergedWith(FleetView fleet) {
        Stream<HolderRecord> reported = fleet.peers().stream()
                .flatMap(peer -> fleet.report(peer).stream())
                .flatMap(report -> report.holdersAmong(fleet.addresses()))
                .filter(HolderRecord::isAgreed);
        Stream<CandidateContainerStatus> noted = Stream.concat(Stream.of(fleet.self()), fleet.peers().stream())
                .flatMap(node -> fleet.report(node)
                        .orElseGet(this::stored)
                        .notesAmong(fleet.addresses())
                        .filter(note -> note.id().node().equals(node)));
        Knowledge next = knowledgeIn(fleet);
        boolean joins = next == Knowledge.INFORMED && (knowledge == Knowledge.NEW || knowledge == Knowledge.UNSAVED);
        return new StoredHolders(
                next,
                waits && !joins && !fleet.endsTheWait(),
                byPlace(Stream.concat(stored().holdersAmong(fleet.addresses()), reported)),
                noted.toList(),
                ranks,
                fleet.addresses());
    }

    private static Map<ClaimedPlace, HolderRecord> byPlace(Stream<HolderRecord> all) {
        return all.collect(Collectors.toMap(HolderRecord::place, one -> one, HolderRecord::merge));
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
            case INHERITED -> Knowledge.NEW;
            case RETURNED -> Knowledge.INFORMED;
            case NEW, LOST, INFORMED -> knowledge;
        };
    }

    /** Returns true if the peers' answers end the wait, and give no stored place to another holder. */
    public boolean isConfirmedIn(FleetView fleet) {
        StoredHolders merged = mergedWith(fleet);
        return !merged.waits
                && holders.values().stream()
                        .allMatch(saved -> saved.isInTermOf(merged.holders.getOrDefault(saved.place(), saved)));
    }

    /**
     * Returns true if this is the earlier state with records of further places. A node that loses those in a crash has
     * given nothing away.
     */
    public boolean onlyAddsPlacesTo(StoredHolders earlier) {
        Map<ClaimedPlace, HolderRecord> known = new LinkedHashMap<>(holders);
        known.keySet().retainAll(earlier.holders.keySet());
        return earlier.equals(with(
                known,
                notes.stream()
                        .filter(note ->
                                note.kind() != CandidateContainerStatus.Kind.RUNS || known.containsKey(note.place()))
                        .toList()));
    }

    /** Returns the stored holders as they count after the host has booted. */
    public StoredHolders afterBoot() {
        return new StoredHolders(
                hasHeardAPeer() ? Knowledge.RETURNED : knowledge, true, holders, notes, ranks, addresses);
    }

    public StoredHolders with(List<ClaimRank> next) {
        return new StoredHolders(knowledge, waits, holders, notes, next, addresses);
    }

    StoredHolders with(Map<ClaimedPlace, HolderRecord> records, List<CandidateContainerStatus> noted) {
        return new StoredHolders(knowledge, waits, records, noted, ranks, addresses);
    }

    /** Returns a copy in which these claims have moved up to these ranks. */
    public StoredHolders promoting(Map<ClaimRank.Of, Instant> heirs) {
        Map<ClaimRank.Of, ClaimRank> all = new TreeMap<>(ClaimRank.Of.ORDER);
        ranks.forEach(rank -> all.put(rank.claim(), rank));
        heirs.forEach((heir, since) -> all.merge(heir, ClaimRank.first(heir, since), (last, _) -> last.at(since)));
        return with(List.copyOf(all.values()));
    }

    /** Returns the Compose project of the holder on that node, unless its copies share. */
    public Optional<String> projectOn(NodeName node, ClaimedPlace place) {
        return Optional.ofNullable(holders.get(place))
                .filter(holder ->
                        holder.copyPolicy().isSingle() && holder.node().equals(node))
                .flatMap(holder -> holder.id().application().project());
    }

    boolean hasNote(CandidateContainerStatus.Kind kind, ClaimedPlace place, HolderCandidate candidate) {
        return notes.stream().anyMatch(note -> note.says(kind, place, candidate));
    }

    /** Returns true if the container's project has run beside the holder. */
    boolean hasRefused(HolderRecord holder, HolderCandidate candidate) {
        return holder.refuses(candidate) || hasNote(CandidateContainerStatus.Kind.REFUSED, holder.place(), candidate);
    }

    /** Returns true if the container gets the place by starting now. */
    boolean passesOn(HolderRecord holder, HolderCandidate candidate) {
        return holder.state() == HolderRecord.State.REMOVED && !waits && !hasRefused(holder, candidate);
    }

    /** Returns true if the peers may have newer records. */
    boolean isUnsure() {
        return waits || knowledge != Knowledge.INFORMED;
    }

    /**
     * Returns true while the node waits for the records that it has lost, or missed while it was off. A node that is
     * new to the fleet, or whose Outrider alone has restarted, has served its containers until now.
     */
    boolean mayHaveMissedAHolder() {
        return waits && knowledge != Knowledge.NEW;
    }

    boolean hasHeardAPeer() {
        return knowledge == Knowledge.INFORMED || hasReturned();
    }

    boolean hasReturned() {
        return knowledge == Knowledge.RETURNED;
    }

    /** Returns the holders after {@code outrider forget} for these places. */
    public StoredHolders forgetting(Set<ClaimedPlace> places) {
        return changed(one -> places.contains(one.place()) ? one.forgotten() : one);
    }

    /**
     * Returns the holders of a node that starts under a new name. If it has no address, its peers can only learn that
     * from a new term.
     */
    public StoredHolders renaming(NodeName former, NodeName self) {
        return former.equals(self) || addresses.containsKey(former)
                ? this
                : changed(one -> {
                    HolderRecord renamed = one.renamed(node -> node.equals(former) ? self : node);
                    return renamed.equals(one) || !one.isAgreed() ? renamed : renamed.inNextTerm();
                });
    }

    private StoredHolders changed(UnaryOperator<HolderRecord> change) {
        return with(byPlace(holders.values().stream().map(change)), notes);
    }
}
