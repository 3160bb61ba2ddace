package org.bolabaden.outrider.fleet.discovery.hops;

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
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.settings.DiscoverySettings;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.connectivity.HaproxyHopProber;
import org.bolabaden.outrider.fleet.discovery.connectivity.HopProbeResult;
import org.bolabaden.outrider.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.fleet.discovery.connectivity.HopProbeSnapshotFile;
import org.bolabaden.outrider.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.fleet.discovery.connectivity.NodeNameResolver;
import org.bolabaden.outrider.fleet.discovery.connectivity.PeerEntryPointProber;
import org.bolabaden.outrider.fleet.discovery.connectivity.TraefikReachabilityMonitor;
import org.bolabaden.outrider.fleet.discovery.routes.NodeRoutes;
import org.bolabaden.outrider.fleet.discovery.routes.PeerTraefikUrlValidator;
import org.bolabaden.outrider.health.ratelimit.TraefikProbeRateLimiters;
import org.bolabaden.outrider.support.files.FailureReportingStateWriter;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.TimerCoalescer;

/**
 * Tests this node's connections to the other nodes, and saves the results as {@link HopProbeSnapshot}. It has its own
 * thread, because a test may wait for a dead node.
 */
final class HopProber implements AutoCloseable {
    private static final Duration PACE = Duration.ofSeconds(1);
    // The worker counts as stuck if one round takes longer. Testing a node or resolving a name may take seconds each.
    private static final Duration MAX_TURN = Duration.ofMinutes(10);
    private static final int KEY_BYTES = 16;

    private final Supplier<Configuration> files;
    private final Supplier<Map<NodeName, NodeRoutes>> offers;
    private final Runnable changed;
    private final HopProbeSnapshotFile disk;
    private final FailureReportingStateWriter stateWriter;
    private final PeriodicWorker worker;
    private volatile HopProbeSnapshot known;

    // The fields below are used only by the worker's thread.
    private final String key;
    private final NodeNameResolver names;
    private final TraefikProbeRateLimiters budgets;
    private final PeerEntryPointProber owners;
    // These two take a time that grows with the square of the number of nodes.
    private final MemoizedResult<Set<String>> hosts = new MemoizedResult<>();
    private final MemoizedResult<Requests> requests = new MemoizedResult<>();
    private final MemoizedResult<HaproxyHopProber.Request> listenerRequest = new MemoizedResult<>();
    private HaproxyHopProber listener;

    private record Requests(HopProbeTargets all, Map<NodeEntryPoint, PeerEntryPointProber.Request> ofOwners) {}

    /**
     * Restores the saved results of the connection tests to other nodes. Runs no test until it is started.
     *
     * @param offers supplies the last routes of each node, including this one
     * @param renderedKey the key that the proxies use now, which is kept if none was saved
     * @param changed is run on the testing thread when the results have changed
     */
    HopProber(
            Supplier<Configuration> files,
            Supplier<Map<NodeName, NodeRoutes>> offers,
            Path stateDirectory,
            Optional<String> renderedKey,
            TraefikReachabilityMonitor reachability,
            Runnable changed,
            EventSink events) {
        this.files = files;
        this.offers = offers;
        this.changed = changed;
        this.disk = HopProbeSnapshotFile.in(stateDirectory);
        this.stateWriter = new FailureReportingStateWriter(
                events, "after a restart, forwarding to the other nodes would have to be probed" + " again");
        this.known = disk.read();
        this.key = known.key().isEmpty() ? renderedKey.orElseGet(HopProber::newKey) : known.key();
        this.names = new NodeNameResolver(known.resolved());
        this.owners = new PeerEntryPointProber(known.results(), reachability);
        this.budgets = reachability.budgets();
        this.listener = new HaproxyHopProber(known.through(), budgets);
        this.worker = new PeriodicWorker(
                "discovery-hops",
                MAX_TURN,
                PACE,
                Duration.ZERO,
                this::turn,
                bug -> events.emit(Event.error("discovery_fault").reason(bug.toString())));
    }

    private static String newKey() {
        byte[] random = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    HopProbeSnapshot known() {
        return known;
    }

    PeriodicWorker worker() {
        return worker;
    }

    private Duration turn() {
        Configuration now = files.get();
        Optional<DiscoverySettings> desired = now.settings().discovery();
        if (desired.isEmpty()) {
            return PACE;
        }
        Map<NodeName, NodeRoutes> offersByNode = offers.get();
        Map<String, List<InetAddress>> resolved = names.resolve(hosts.of(
                List.of(now, offersByNode),
                () -> PeerTraefikUrlValidator.names(now.settings(), now.registry(), offersByNode)));
        publish(new HopProbeSnapshot(
                key, resolved, known.results(), known.listener(), known.through(), known.faults()));
        Requests asked = requests.of(List.of(now, offersByNode, known), () -> {
            HopProbeTargets all =
                    new HopProbeTargets(HopChoices.of(now.settings(), now.registry(), offersByNode, known));
            return new Requests(all, all.ownerRequests());
        });
        Map<NodeEntryPoint, HopProbeResult> results = owners.run(asked.ofOwners());
        Endpoint bind = desired.get().hopBind();
        if (!bind.toString().equals(known.listener())) {
            listener = new HaproxyHopProber(Set.of(), budgets);
        }
        listener.run(listenerRequest.of(
                List.of(asked, bind, results), () -> asked.all().listenerRequest(bind, results)));
        publish(new HopProbeSnapshot(key, resolved, results, bind.toString(), listener.through(), listener.faults()));
        // An event tells of a HAProxy that has ended, if its socket is known.
        if (owners.allPass()
                && listener.answers()
                && (known.through().isEmpty()
                        || now.settings().haproxy().socket().isPresent())) {
            worker.mayRest(Collections.min(List.of(owners.pause(), listener.pause())));
        }
        return Collections.min(List.of(TimerCoalescer.pause(PACE), owners.pause(), listener.pause()));
    }

    private void publish(HopProbeSnapshot next) {
        boolean other = !next.equals(known);
        known = next;
        if (other) {
            changed.run();
        }
        if (other || stateWriter.isBehind()) {
            stateWriter.write(() -> disk.write(next));
        }
    }

    @Override
    public void close() {
        worker.close();
    }
}
