package org.bolabaden.outrider.fleet.peers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.ownership.NodeExposure;

/**
 * What the state directory says about a peer that has ever answered.
 *
 * @param interfaces the addresses of its interfaces
 * @param exposure empty if it has not said whether it is public
 */
public record SavedPeer(Set<String> interfaces, Optional<NodeExposure> exposure) {
    /** Takes the addresses from the member list, since 0.7.0 saves a peer's report only for a drain. */
    public static Map<NodeName, SavedPeer> readAll(Path stateDirectory) throws IOException {
        Map<NodeName, NodeReport> reports = PeerReportsFile.in(stateDirectory).read();
        Map<NodeName, SavedPeer> all = new TreeMap<>();
        new MemberListFile(stateDirectory)
                .read()
                .addresses()
                .forEach((peer, addresses) -> all.put(
                        peer,
                        new SavedPeer(
                                addresses,
                                Optional.ofNullable(reports.get(peer)).flatMap(NodeReport::exposure))));
        return all;
    }
}
