package org.bolabaden.outrider.fleet.routing.reports;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.routes.HostNameOwnershipTimestamp;
import org.bolabaden.outrider.fleet.holders.ClaimRank;

/**
 * The part of a node's report by which a release without {@link ClaimRank}s keeps the order of rivals when a node loses
 * its state.
 *
 * @param begun when the node began without state; it says so for ten minutes
 * @param remembered the ages that it remembers for its peers
 */
public record HostOwnershipTimestampReport(Optional<Instant> begun, List<HostNameOwnershipTimestamp> remembered) {

    /** The report of a node that has nothing to say about ages, or of a release before ages. */
    public static final HostOwnershipTimestampReport NONE =
            new HostOwnershipTimestampReport(Optional.empty(), List.of());

    public HostOwnershipTimestampReport {
        remembered = List.copyOf(remembered);
    }

    public static HostOwnershipTimestampReport of(Optional<Instant> begun, List<ClaimRank> ranks, NodeName self) {
        return new HostOwnershipTimestampReport(
                begun,
                ranks.stream()
                        .filter(rank -> !rank.ended() && !rank.claim().node().equals(self))
                        .map(rank -> new HostNameOwnershipTimestamp(
                                rank.claim().node(), rank.claim().id(), rank.since()))
                        .toList());
    }

    public Stream<ClaimRank> ranksOf(NodeName node) {
        return remembered.stream()
                .filter(age -> age.node().equals(node))
                .map(age -> ClaimRank.first(new ClaimRank.Of(node, age.claim()), age.since()));
    }
}
