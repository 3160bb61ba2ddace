package org.bolabaden.outrider.features.fleet;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.quarkus.runtime.annotations.RegisterForReflection;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.peers.NodeReport;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;

/** The sidecars of the other nodes as JSON. This is public API: change it only on purpose. */
@RegisterForReflection
@Singleton
public final class PeerJson {
    private final RunningConfiguration configuration;
    private final PeerReportTracker peerTracker;

    PeerJson(RunningConfiguration configuration, PeerReportTracker peerTracker) {
        this.configuration = configuration;
        this.peerTracker = peerTracker;
    }

    /**
     * Another node's sidecar, as this node sees it. Its last report is kept while it does not answer.
     *
     * @param state {@code up}, {@code down}: three polls in a row had no good response, or {@code unknown}: not polled
     *     often enough yet
     * @param since since when it is in that state
     * @param lastSeen when its last good response came
     * @param reason why the last poll had no good response
     * @param registry the version of the registry that it serves
     * @param inStep whether that is the one that this node serves
     * @param isolated why it seems to be cut off from all others
     * @param sees whether it reaches each of its own peers
     * @param notUp the backends that it does not judge up, the first hundred
     * @param heardBy the peer that passes its reports on, where it does not answer this node
     */
    public record Peer(
            String node,
            String url,
            String state,
            boolean up,
            Instant since,
            Optional<Instant> lastSeen,
            Optional<String> reason,
            Optional<String> version,
            Optional<String> registry,
            Optional<Boolean> inStep,
            @JsonProperty("isolated") Optional<String> isolated,
            int drains,
            Map<String, Boolean> sees,
            List<String> notUp,
            Optional<String> heardBy) {}

    private static final int MAX_NOT_UP = 100;

    public List<Peer> peers() {
        String registry = configuration.services().files();
        return peerTracker.fleet().all().stream()
                .map(peer -> peer(peer, registry))
                .toList();
    }

    private static Peer peer(org.bolabaden.outrider.features.fleet.peers.Peer peer, String registry) {
        Optional<NodeReport> report = peer.lastReport();
        Map<String, Boolean> sees = new TreeMap<>();
        report.ifPresent(reported -> reported.sees().forEach((node, up) -> sees.put(node.value(), up)));
        return new Peer(
                peer.node().value(),
                peer.url().toString(),
                peer.contact().word(),
                peer.up(),
                peer.since(),
                peer.heard(),
                peer.fault(),
                report.map(NodeReport::software),
                report.map(NodeReport::registry),
                report.map(reported -> reported.registry().equals(registry)),
                report.flatMap(NodeReport::isolated),
                report.map(reported -> reported.drains().drains().all().size()).orElse(0),
                sees,
                report.map(PeerJson::notUp).orElse(List.of()),
                peer.heardOnlyBy().map(NodeName::value));
    }

    private static List<String> notUp(NodeReport report) {
        return report.notUp().entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue().word())
                .sorted()
                .limit(MAX_NOT_UP)
                .toList();
    }
}
