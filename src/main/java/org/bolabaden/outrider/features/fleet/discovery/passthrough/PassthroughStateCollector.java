package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.TraefikReachabilityMonitor;
import org.bolabaden.outrider.features.fleet.traefik.PassthroughRouters;
import org.bolabaden.outrider.features.fleet.traefik.TraefikApi;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.files.FailureReportingStateWriter;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.PeriodicWorker;

/**
 * The source of the {@link PassthroughObservedState}: it saves the leases, tests connections, and asks Traefik what it
 * has loaded.
 */
public final class PassthroughStateCollector implements AutoCloseable {

    private final List<NodeSettings.Template> templates;
    private final Runnable changed;
    private final PassthroughStateFile file;
    private final FailureReportingStateWriter stateWriter;
    private final PassthroughConnectivityProber prober;

    private volatile PassthroughStateFile.Content stored;
    private volatile OptionalLong loaded = OptionalLong.empty();
    private volatile OrphanedRouterStatus orphaned;
    private volatile List<LocalOnlyTcpRouter> udp = List.of();

    // Only the poller's thread uses this field.
    private Optional<TraefikConfig> unpolled = Optional.empty();

    // Only the thread that decides uses this field.
    private Optional<PassthroughPlan> tested = Optional.empty();

    /**
     * Starts with the leases of an earlier process. If they are lost while Traefik or its directory has routers for
     * them, those routers are purged first.
     *
     * @param changed is run when the state has changed
     */
    public PassthroughStateCollector(
            Path stateDirectory,
            List<NodeSettings.Template> templates,
            TraefikReachabilityMonitor reachability,
            Runnable changed,
            EventSink events) {
        this.templates = templates;
        this.changed = changed;
        this.file = PassthroughStateFile.in(stateDirectory);
        this.stateWriter = new FailureReportingStateWriter(
                events, "no new host name gets TLS passthrough, and none moves to another node");
        this.stored = file.read();
        this.prober = new PassthroughConnectivityProber(
                stored.proven(), relaysInUse(templates), reachability, changed, events);
        this.orphaned = OrphanedRouterStatus.atStart(stored.leases(), passesOn(templates));
    }

    /**
     * Returns true if Traefik's directory has routers that pass connections on. Traefik cannot load a file that
     * Outrider cannot read.
     */
    private static boolean passesOn(List<NodeSettings.Template> templates) {
        try {
            return PassthroughRouters.passesOn(templates);
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** The relays in Traefik's file count as tested, so that no connection goes round them when Outrider restarts. */
    private static Set<Endpoint> relaysInUse(List<NodeSettings.Template> templates) {
        try {
            return PassthroughRouters.relays(templates);
        } catch (IOException | IllegalArgumentException unreadable) {
            return Set.of();
        }
    }

    /** Returns the present state. Never blocks. */
    public PassthroughObservedState observed() {
        return new PassthroughObservedState(
                stored, loaded, orphaned, prober.portTests(), prober.down(), prober.listening(), udp);
    }

    /**
     * Has the decision's connections tested, and saves its leases. Returns true if other leases are on the disk now.
     */
    public boolean follow(PassthroughRouting routing) {
        if (!routing.plan().equals(tested)) {
            tested = routing.plan();
            tested.ifPresent(prober::follow);
        }
        PassthroughStateFile.Content next = routing.toStore();
        boolean other = !next.equals(stored);
        if ((other || stateWriter.fault().isPresent()) && stateWriter.write(() -> file.write(next))) {
            stored = next;
            return other;
        }
        return false;
    }

    /** Takes the lost leases back from their owners, so that the routers for them need not be purged. */
    public void recall(PassthroughRouting routing, Instant now) {
        if (orphaned == OrphanedRouterStatus.PRESENT) {
            routing.recalled(now)
                    .filter(content -> stateWriter.write(() -> file.write(content)))
                    .ifPresent(content -> {
                        stored = content;
                        orphaned = OrphanedRouterStatus.NONE;
                    });
        }
    }

    /** Notes a new reading of Traefik. Runs on the poller's thread. */
    public void read(TraefikConfig traefik) {
        unpolled = Optional.of(traefik);
    }

    /**
     * Asks Traefik which version of the router file it has loaded, and for its UDP routers, each only when needed. Runs
     * on the poller's thread.
     */
    public void poll(TraefikApi api) {
        try {
            if (orphaned == OrphanedRouterStatus.UNKNOWN) {
                orphaned = PassthroughRouters.passesOn(api) ? OrphanedRouterStatus.PRESENT : OrphanedRouterStatus.NONE;
                changed.run();
            }
            boolean purging = orphaned == OrphanedRouterStatus.PRESENT;
            if (purging || !stored.leases().ending().isEmpty()) {
                boolean inDirectory = purging && passesOn(templates);
                loaded = PassthroughRouters.loadedVersion(api);
                if (!inDirectory && loaded.isEmpty()) {
                    orphaned = OrphanedRouterStatus.NONE;
                }
                changed.run();
            }
            if (unpolled.isPresent()) {
                udp = unpolled.get().listensForUdp() ? udpRouters(api) : List.of();
                unpolled = Optional.empty();
            }
        } catch (IOException unanswered) {
            // Ignored: the poller of Traefik's API reports such failures itself, and calls this method again in a
            // second.
        }
    }

    private static List<LocalOnlyTcpRouter> udpRouters(TraefikApi api) throws IOException {
        return api.list("udp/routers").stream()
                .map(router -> new LocalOnlyTcpRouter(
                        router.path("name").asText(),
                        "UDP",
                        "it is a UDP router, and a datagram has no server name by which another node could pass it on",
                        false))
                .toList();
    }

    /** Returns the thread of the connection tests, which the caller starts. */
    public PeriodicWorker worker() {
        return prober.worker();
    }

    @Override
    public void close() {
        prober.worker().close();
    }
}
