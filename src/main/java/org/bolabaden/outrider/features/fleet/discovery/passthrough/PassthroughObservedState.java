package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.PassthroughPortProber;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * What this node has found out, and saved, for passing connections through.
 *
 * @param stored what is on the disk; no lease is reported or used before it is there
 * @param loaded the version of the router file that Traefik has loaded; empty if none was seen
 * @param portTests the results of the connection tests to the owners
 * @param down this node's containers that have stopped taking connections
 * @param listening the relays' addresses at which HAProxy takes connections
 * @param udp this node's UDP routers
 */
public record PassthroughObservedState(
        PassthroughStateFile.Content stored,
        OptionalLong loaded,
        OrphanedRouterStatus orphaned,
        PassthroughPortProber.Results portTests,
        Set<Endpoint> down,
        Set<Endpoint> listening,
        List<LocalOnlyTcpRouter> udp) {

    /** The state of a node that has saved and tested nothing. */
    public static final PassthroughObservedState NONE = new PassthroughObservedState(
            PassthroughStateFile.Content.NOTHING,
            OptionalLong.empty(),
            OrphanedRouterStatus.NONE,
            new PassthroughPortProber.Results(Set.of(), Set.of()),
            Set.of(),
            Set.of(),
            List.of());
}
