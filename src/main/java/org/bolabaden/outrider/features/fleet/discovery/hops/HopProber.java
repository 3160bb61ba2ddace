package org.bolabaden.outrider.features.fleet.discovery.hops;

import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.settings.DiscoverySettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HaproxyHopProber;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeResult;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshotFile;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeNameResolver;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.PeerEntryPointProber;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.TraefikReachabilityMonitor;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.PeerTraefikUrlValidator;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.files.FailureReportingStateWriter;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.TimerCoalescer;

/**
 * Tests this node's connections to the other nodes, and saves the results as {@link HopProbeSnapshot}. It has its own
 * thread, because a test may wait for a dead node.
 */
final class HopProber implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    // The worker counts as stuck if one round takes longer. Testing a node or resolving a name may take seconds each.
    private static final Duration MAX_ITERATION = Duration.ofMinutes(10);
    private static final int KEY_BYTES = 16;

    private final Supplier<Configuration> configured;
    private final Supplier<Map<NodeName, NodeRoutes>> reportedRoutes;
    private final Runnable changed;
    private final HopProbeSnapshotFile file;
    private final FailureReportingStateWriter stateWriter;
    private final PeriodicWorker worker;
    private volatile HopProbeSnapshot snapshot;

    // The fields below are used only by the worker's thread.
    private final String key;
    private final NodeNameResolver resolver;
    private final TraefikProbeRateLimiter rateLimiter;
    private final PeerEntryPointProber owners;
    // These two take a time that grows with the square of the number of nodes.
    private final MemoizedResult<Set<String>> hosts = new MemoizedResult<>();
    private final MemoizedResult<Requests> requests = new MemoizedResult<>();

    private HaproxyHopProber listener;

    private record Requests(
            Map<NodeEntryPoint, PeerEntryPointProber.Request> ofOwners, HaproxyHopProber.Request ofListener) {}

    /**
     * Restores the saved results of the connection tests to other nodes. Runs no test until it is started.
     *
     * @param reportedRoutes supplies the last routes of each node, including this one
     * @param keyInOutput the key that the proxies use now, which is kept if none was saved
     * @param changed is run on the testing thread when the results have changed
     */
    HopProber(
            Supplier<Configuration> configured,
            Supplier<Map<NodeName, NodeRoutes>> reportedRoutes,
            Path stateDirectory,
            Optional<String> keyInOutput,
            TraefikReachabilityMonitor reachability,
            Runnable changed,
            EventSink events) {
        this.configured = configured;
        this.reportedRoutes = reportedRoutes;
        this.changed = changed;
        this.file = HopProbeSnapshotFile.in(stateDirectory);
        this.stateWriter = new FailureReportingStateWriter(
                events, "after a restart, forwarding to the other nodes would have to be probed" + " again");
        this.snapshot = file.read();
        this.key = snapshot.key().isEmpty() ? keyInOutput.orElseGet(HopProber::newKey) : snapshot.key();
        this.resolver = new NodeNameResolver(snapshot.resolved());
        this.owners = new PeerEntryPointProber(snapshot.results(), reachability);
        this.rateLimiter = reachability.rateLimiters().own();
        this.listener = new HaproxyHopProber(snapshot.through(), rateLimiter);
        this.worker = new PeriodicWorker(
                "discovery-hops",
                MAX_ITERATION,
                INTERVAL,
                Duration.ZERO,
                this::iterate,
                bug -> events.emit(Event.error("discovery_fault").reason(bug.toString())));
    }

    private static String newKey() {
        byte[] random = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    HopProbeSnapshot snapshot() {
        return snapshot;
    }

    PeriodicWorker worker() {
        return worker;
    }

    private Duration iterate() {
        Configuration config = configured.get();
        Optional<DiscoverySettings> settings = config.settings().discovery();
        if (settings.isEmpty()) {
            return INTERVAL;
        }
        Map<NodeName, NodeRoutes> routesByNode = reportedRoutes.get();
        Map<String, List<InetAddress>> resolved = resolver.resolve(hosts.of(
                List.of(config, routesByNode),
                () -> PeerTraefikUrlValidator.names(config.settings(), config.registry(), routesByNode)));
        publish(new HopProbeSnapshot(
                key, resolved, snapshot.results(), snapshot.listener(), snapshot.through(), snapshot.faults()));
        Endpoint bind = settings.get().hopBind();
        Supplier<Requests> current = () -> requests.of(List.of(config, routesByNode, snapshot), () -> {
            HopProbeTargets all =
                    new HopProbeTargets(HopChoices.of(config.settings(), config.registry(), routesByNode, snapshot));
            return new Requests(all.ownerRequests(), all.listenerRequest(bind));
        });
        Map<NodeEntryPoint, HopProbeResult> results = owners.run(current.get().ofOwners());
        if (!bind.toString().equals(snapshot.listener())) {
            listener = new HaproxyHopProber(Set.of(), rateLimiter);
        }
        publish(new HopProbeSnapshot(key, resolved, results, bind.toString(), listener.through(), listener.faults()));
        listener.run(current.get().ofListener());
        publish(new HopProbeSnapshot(key, resolved, results, bind.toString(), listener.through(), listener.faults()));
        // An event tells of a HAProxy that has ended.
        if (owners.allPass() && listener.retryPause().isEmpty()) {
            worker.mayRest(owners.pause());
        }
        return Collections.min(List.of(
                TimerCoalescer.pause(INTERVAL),
                owners.pause(),
                listener.retryPause().orElse(MAX_ITERATION)));
    }

    private void publish(HopProbeSnapshot next) {
        boolean other = !next.equals(snapshot);
        snapshot = next;
        if (other) {
            changed.run();
            stateWriter.keep(() -> file.write(next));
        }
    }

    @Override
    public void close() {
        worker.close();
    }
}
