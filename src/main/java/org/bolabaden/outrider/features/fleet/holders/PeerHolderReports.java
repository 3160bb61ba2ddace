package org.bolabaden.outrider.features.fleet.holders;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * What the peers have said about holders since this process began.
 *
 * @param reports empty for a peer whose report is not proven to be its own
 * @param answering the peers that answer now, directly or by way of another node
 * @param pending the peers whose first request has not ended yet
 * @param overdue true once this process has asked for {@link StoredHolders#MAX_WAIT}
 */
public record PeerHolderReports(
        Map<NodeName, Optional<HolderReport>> reports,
        Set<NodeName> answering,
        Set<NodeName> pending,
        boolean overdue) {
    /** The reports of a command that asks no peer. */
    public static final PeerHolderReports NONE = new PeerHolderReports(Map.of(), Set.of(), Set.of());

    /** Creates the reports of a process that has not asked for long. */
    public PeerHolderReports(
            Map<NodeName, Optional<HolderReport>> reports, Set<NodeName> answering, Set<NodeName> pending) {
        this(reports, answering, pending, false);
    }

    public PeerHolderReports overdue(boolean over) {
        return new PeerHolderReports(reports, answering, pending, over);
    }
}
