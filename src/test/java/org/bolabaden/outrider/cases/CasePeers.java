package org.bolabaden.outrider.cases;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeResult;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeLinkReport;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.PassthroughPortProber;
import org.bolabaden.outrider.features.fleet.holders.PeerHolderReports;
import org.bolabaden.outrider.features.fleet.reports.LatestPeerReports;
import org.bolabaden.outrider.features.fleet.reports.LocalRoutingReport;
import org.bolabaden.outrider.features.fleet.routing.FleetRoutingInput;
import org.bolabaden.outrider.support.names.Endpoint;

/** What a node of a case knows of the others. Every link works, and a dead node's last report stays. */
record CasePeers(List<CaseNode> all, Map<NodeName, Instant> dead) {
    private static final int HTTPS = 443;

    CasePeers {
        dead = Map.copyOf(dead);
    }

    LatestPeerReports reports() {
        Set<NodeName> answering = all.stream()
                .map(peer -> peer.name)
                .filter(name -> !dead.containsKey(name))
                .collect(Collectors.toSet());
        return new LatestPeerReports(
                        part(LocalRoutingReport::routes),
                        part(LocalRoutingReport::containers),
                        part(LocalRoutingReport::gone),
                        dead.keySet())
                .with(new PeerHolderReports(part(report -> Optional.of(report.holders())), answering, Set.of()))
                .withExposures(part(LocalRoutingReport::exposure));
    }

    private <T> Map<NodeName, T> part(Function<LocalRoutingReport, T> of) {
        Map<NodeName, T> parts = new TreeMap<>();
        all.forEach(peer -> parts.put(peer.name, of.apply(peer.routing().report())));
        return parts;
    }

    FleetRoutingInput.Connectivity links() {
        Map<NodeEntryPoint, HopProbeResult> tests = new HashMap<>();
        all.forEach(peer -> tests.put(
                new NodeEntryPoint(peer.name, EntryPointScheme.HTTPS),
                new HopProbeResult(edge(peer), true, true, true)));
        return new FleetRoutingInput.Connectivity(
                new HopProbeSnapshot("the-key-of-this-node", Map.of(), tests, "", tests.keySet(), Map.of()),
                NodeLinkReport.WHOLE,
                dead);
    }

    PassthroughPortProber.Results portTests() {
        return new PassthroughPortProber.Results(
                ports(all.stream()), ports(all.stream().filter(peer -> dead.containsKey(peer.name))));
    }

    private static Set<PassthroughPortProber.Port> ports(Stream<CaseNode> peers) {
        return peers.map(peer -> new PassthroughPortProber.Port(edge(peer), HTTPS))
                .collect(Collectors.toSet());
    }

    private static Endpoint edge(CaseNode peer) {
        return new Endpoint(peer.address(), HTTPS);
    }
}
