package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the monitor makes of real connections, and what its listeners in this package conclude. */
@Tag("slow")
class TraefikReachabilityMonitorTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration OFTEN = Duration.ofMillis(20);
    private static final TlsHelloProbe PATIENT = new TlsHelloProbe(Optional.empty(), SECOND, SECOND.multipliedBy(30));

    private final RunningReachabilityMonitor running = new RunningReachabilityMonitor();
    private final PlainPort edge = new PlainPort();
    private final TraefikReachabilityMonitor edges = running.edges;

    @AfterEach
    void stop() throws IOException {
        running.close();
        edge.close();
    }

    private static TraefikReachabilityListener counting(AtomicInteger results, Duration pause) {
        return (_, _) -> {
            results.incrementAndGet();
            return pause;
        };
    }

    @Test
    void listenersOfOneEdgeShareEachCheckAtThePaceOfTheMostDemanding() {
        AtomicInteger seldom = new AtomicInteger();
        edges.connectTo(counting(seldom, Duration.ofHours(1)), Set.of(edge.address));
        await().until(() -> seldom.get() == 1);

        edges.connectTo((_, _) -> OFTEN, Set.of(edge.address));
        await().until(() -> seldom.get() >= 5);
        running.freeze();

        assertThat(running.connections).hasValue(seldom.get());
    }

    @Test
    void aHelloProbeThatPassesStandsInForTheConnectionOfTheSameBatch() throws IOException {
        edge.open();
        AtomicInteger results = new AtomicInteger();
        edges.sendHellosTo((_, _) -> SECOND, Map.of(edge.address, PATIENT));
        edges.connectTo(counting(results, SECOND), Set.of(edge.address));

        await().until(() -> results.get() - running.connections.get() >= 2);

        assertThat(edges.state(edge.address).connection()).contains(ConnectOutcome.ACCEPTED);
    }

    @Test
    void aTraefikThatHangsFailsTheHelloProbeAfterTheShortestTimeoutAndKeepsItsLink() throws IOException {
        edge.hang();
        edges.sendHellosTo((_, _) -> OFTEN, Map.of(edge.address, new TlsHelloProbe(Optional.empty(), OFTEN, OFTEN)));
        edges.sendHellosTo((_, _) -> SECOND, Map.of(edge.address, PATIENT));
        edges.connectTo((_, _) -> OFTEN, Set.of(edge.address));

        await().until(() -> edges.state(edge.address).failures().failures() >= 3 && running.connections.get() >= 3);

        assertThat(edges.state(edge.address).connection()).contains(ConnectOutcome.ACCEPTED);
        assertThat(edges.state(edge.address).isDown()).isFalse();
    }

    @Test
    void aLinkThatIsRefusedGoesThroughTheNodeThatReachesTheEdge() throws IOException {
        NodeName far = new NodeName("far");
        NodeName vps = new NodeName("vps");
        edge.open();
        AtomicInteger changes = new AtomicInteger();
        BrokenPeerLinkDetector watch =
                new BrokenPeerLinkDetector(NodeLinkReport.WHOLE, edges, changes::incrementAndGet);
        // The second listener only quickens the attempts.
        Endpoint closed = new Endpoint("127.0.0.1", FreePorts.next());
        edges.connectTo((_, _) -> OFTEN, Set.of(closed));

        watch.follow(Map.of(
                far, new BrokenPeerLinkDetector.Other(closed, Optional.empty(), false),
                vps, new BrokenPeerLinkDetector.Other(edge.address, Optional.of(NodeLinkReport.WHOLE), false)));

        await().until(() -> changes.get() == 2);
        assertThat(watch.links()).isEqualTo(new NodeLinkReport(Set.of(far), Map.of(far, vps)));
    }

    @Test
    void aHopIsNotTestedWhileItsEdgeIsDownAndAtOnceWhenItIsBack() throws IOException {
        NodeEntryPoint entryPoint = new NodeEntryPoint(new NodeName("far"), EntryPointScheme.HTTPS);
        Map<NodeEntryPoint, PeerEntryPointProber.Request> desired =
                Map.of(entryPoint, new PeerEntryPointProber.Request(edge.address, "settings", false, true));
        PeerEntryPointProber hops = new PeerEntryPointProber(Map.of(), edges);
        TraefikReachabilityListener link = (_, _) -> OFTEN;
        edges.connectTo(link, Set.of(edge.address));
        await().until(() -> edges.state(edge.address).isDown());
        running.freeze();
        assertThat(hops.run(desired)).isEmpty();
        edge.open();

        await().until(() -> hops.pause().isZero());
        assertThat(hops.run(desired)).isEmpty();
        assertThat(edge.answered).hasValue(0);

        edges.connectTo(link, Set.of());
        assertThat(hops.run(desired)).containsKey(entryPoint);
    }

    @Test
    void aPassthroughPortWithACopyFallsSilentAndReturnsByTheMonitorsHelloProbes() throws IOException {
        PassthroughPortProber.Port port = new PassthroughPortProber.Port(edge.address, 443);
        Map<PassthroughPortProber.Port, PassthroughPortProber.Request> desired =
                Map.of(port, new PassthroughPortProber.Request("settings", true, true));
        Semaphore woken = new Semaphore(0);
        PassthroughPortProber ports = new PassthroughPortProber(Set.of(port), edges, woken::release);
        edges.sendHellosTo((_, _) -> OFTEN, Map.of(edge.address, PATIENT));
        edge.open();
        assertThat(ports.run(desired).silent()).isEmpty();

        edge.close();
        await().until(() -> woken.tryAcquire() && ports.run(desired).silent().contains(port));

        edge.open();
        await().until(() -> woken.tryAcquire() && ports.run(desired).silent().isEmpty());
    }
}
