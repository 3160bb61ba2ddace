package org.bolabaden.outrider.features.distribution.replication;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.RegistryVersion;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.peers.ReplicationPeers;

/**
 * Fetches the peers' greater versions, and carries out the {@link PeerRegistryAcceptanceDecision} for each. It blocks,
 * and is not thread-safe.
 */
final class RegistryVersionFetcher {
    // An unlisted node's version that was of no use is fetched again after this many rounds.
    private static final int ROUNDS_IGNORED = 20;

    private final LocalRegistryVersion localVersion;
    private final ReplicationPeers peers;
    private final Map<Map.Entry<NodeName, RegistryVersion>, Integer> ignored = new HashMap<>();
    private final Set<String> outbid = new HashSet<>();
    private long passedOver;

    RegistryVersionFetcher(LocalRegistryVersion localVersion, ReplicationPeers peers) {
        this.localVersion = localVersion;
        this.peers = peers;
    }

    /**
     * Returns the greatest generation that was reported and not taken. The next edit exceeds it, so that a correction
     * wins.
     */
    long passedOver() {
        return passedOver;
    }

    /** Returns true while a version waits to be fetched again. */
    boolean ignoresAny() {
        return !ignored.isEmpty();
    }

    /**
     * Tries the greater versions, the greatest first, until one is accepted or outbid.
     *
     * @throws IOException if a listed node has a greater version, and none could be taken
     */
    void catchUp(Configuration running) throws IOException, InterruptedException {
        ignored.replaceAll((_, rounds) -> rounds - 1);
        ignored.values().removeIf(rounds -> rounds == 0);
        Optional<IOException> first = Optional.empty();
        for (Map.Entry<NodeName, RegistryVersion> reported : greater()) {
            boolean listed = peers.isListed(reported.getKey());
            try {
                if ((listed || !ignored.containsKey(reported)) && settle(reported.getKey(), listed, running)) {
                    return;
                }
            } catch (IOException refused) {
                String why = "services.yaml " + reported.getValue().hash() + " of " + reported.getKey()
                        + " is rejected: " + refused.getMessage();
                if (listed && first.isEmpty()) {
                    first = Optional.of(new IOException(why, refused));
                }
            }
            if (!listed) {
                ignored.putIfAbsent(reported, ROUNDS_IGNORED);
            }
        }
        if (first.isPresent()) {
            throw first.get();
        }
    }

    private List<Map.Entry<NodeName, RegistryVersion>> greater() {
        return peers.versions().entrySet().stream()
                .filter(reported -> localVersion
                        .current()
                        .filter(reported.getValue()::replaces)
                        .isPresent())
                .map(reported -> Map.entry(reported.getKey(), reported.getValue()))
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .toList();
    }

    private boolean settle(NodeName peer, boolean listed, Configuration running)
            throws IOException, InterruptedException {
        Optional<LocalRegistryVersion.Candidate> tried =
                localVersion.validate(peers.fetchVersion(peer), running.settings());
        if (tried.isEmpty()) {
            return false;
        }
        LocalRegistryVersion.Candidate candidate = tried.get();
        RegistryVersion version = candidate.bundle().version();
        switch (PeerRegistryAcceptanceDecision.of(
                localVersion.own(),
                running.registry(),
                candidate,
                peers.known(),
                listed,
                !outbid.contains(version.hash()))) {
            case PeerRegistryAcceptanceDecision.Take _ -> localVersion.accept(candidate);
            case PeerRegistryAcceptanceDecision.Outbid _ -> {
                outbid.add(version.hash());
                localVersion.outbid(version);
            }
            case PeerRegistryAcceptanceDecision.Ignore _ -> {
                passedOver = Math.max(passedOver, version.generation());
                return false;
            }
            case PeerRegistryAcceptanceDecision.Refuse(String why) -> {
                passedOver = Math.max(passedOver, version.generation());
                throw new IOException(
                        why + "; correct the file on that peer, or if the change is intended, make it on this node");
            }
        }
        return true;
    }
}
