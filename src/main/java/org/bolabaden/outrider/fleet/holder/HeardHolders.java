package org.bolabaden.outrider.fleet.holder;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.config.registry.values.NodeName;

/**
 * What the peers have said about holders since this process began.
 *
 * @param reports empty for a peer of a release that keeps no holders
 * @param answering the peers that answer now, directly or by way of another node
 * @param pending the peers whose first request has not ended yet
 * @param overdue true once this process has asked for {@link HolderLedger#LONGEST_WAIT}
 */
public record HeardHolders(
        Map<NodeName, Optional<HolderReport>> reports,
        Set<NodeName> answering,
        Set<NodeName> pending,
        boolean overdue) {
    /** The facts of a command that asks no peer. */
    public static final HeardHolders NONE = new HeardHolders(Map.of(), Set.of(), Set.of());

    /** Creates the answers of a process that has not asked for long. */
    public HeardHolders(Map<NodeName, Optional<HolderReport>> reports, Set<NodeName> answering, Set<NodeName> pending) {
        this(reports, answering, pending, false);
    }

    public HeardHolders overdue(boolean over) {
        return new HeardHolders(reports, answering, pending, over);
    }
}
