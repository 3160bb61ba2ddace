package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.client.ApiJsonMapper;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.features.fleet.LocalCopies;
import org.bolabaden.outrider.features.redeploy.RedeployHolds;
import org.bolabaden.outrider.features.redeploy.RedeploysResource;

/**
 * A redeploy's lock and hold in the sidecar. A thread renews them until this is closed, so that they end if the program
 * is killed.
 */
final class RedeployLease implements AutoCloseable {
    private static final String PATH = "/api/v1/redeploys";
    private static final Duration RENEW_INTERVAL = RedeployHolds.LEASE.dividedBy(5);

    private final SidecarClient sidecar;
    private final RedeploysResource.RedeployLock lock;
    private final Thread renewals =
            Thread.ofPlatform().daemon().name("renewals").unstarted(this::renew);
    private boolean closed;

    private RedeployLease(SidecarClient sidecar, RedeploysResource.RedeployLock lock) {
        this.sidecar = sidecar;
        this.lock = lock;
    }

    /**
     * Locks the services on all nodes, and prepares the hold of some.
     *
     * @throws IOException if another redeploy has one of them
     */
    static RedeployLease take(SidecarClient sidecar, List<String> services, List<String> toHold) throws IOException {
        String query = Stream.concat(
                        services.stream().map(name -> "service=" + SidecarClient.encode(name)),
                        toHold.stream().map(name -> "hold=" + SidecarClient.encode(name)))
                .collect(Collectors.joining("&", "?", ""));
        RedeployLease lease = new RedeployLease(
                sidecar, ApiJsonMapper.read(sidecar.post(PATH + query), RedeploysResource.RedeployLock.class));
        lease.renewals.start();
        return lease;
    }

    private void renew() {
        try {
            while (true) {
                Thread.sleep(RENEW_INTERVAL);
                renewNow();
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Renews the lease. Returns false if the sidecar has forgotten the redeploy, as it does when it restarts. */
    boolean renewNow() {
        return tryCall(() -> sidecar.post(path("/renewals")));
    }

    private String path(String step) {
        return PATH + "/" + lock.id() + step;
    }

    /** Returns the services whose requests can be held. */
    List<String> held() {
        return lock.held();
    }

    /** Returns why the requests of each other service that has no second copy cannot be held. */
    Map<String, String> notHeld() {
        return lock.notHeld();
    }

    /** Returns the auth servers of each host of this node, as {@code HOST:PORT}. */
    Map<String, Set<String>> authServers() {
        return lock.authServers();
    }

    /** Returns the entry points of this node's Traefik at which requests can wait. */
    List<String> entryPoints() {
        return lock.entryPoints();
    }

    /** Has new requests wait, and returns how many running ones of each service have not finished in their time. */
    Map<String, Long> hold(Duration limit, Duration finish) throws IOException {
        String query = "?limit=" + limit.toMillis() + "ms&finish=" + finish.toMillis() + "ms";
        return ApiJsonMapper.read(sidecar.post(path("/hold" + query)), RedeploysResource.HoldStart.class)
                .running();
    }

    /** Has the container count as healthy before Docker says so, where the sidecar can tell Traefik that. */
    void passedEarly(String container) {
        tryCall(() -> sidecar.post(path("/healthy/" + SidecarClient.encode(container))));
    }

    /** Returns what Traefik has counted for each service with labels; none if that cannot be read. */
    Map<String, LocalCopies.Tally> tallies() {
        try {
            return ApiJsonMapper.read(sidecar.post(path("/tallies")), RedeploysResource.Tallies.class)
                    .services();
        } catch (IOException silent) {
            return Map.of();
        }
    }

    /** Lets requests go on as fast as their rate limit passes them, and returns how many still wait after some seconds. */
    long pace() throws IOException {
        return ApiJsonMapper.read(sidecar.post(path("/pace")), RedeploysResource.HoldQueue.class)
                .queued();
    }

    RedeploysResource.HoldResult release() throws IOException {
        return ApiJsonMapper.read(sidecar.post(path("/release")), RedeploysResource.HoldResult.class);
    }

    /** Releases what still waits, and gives the lock back. */
    @Override
    public void close() {
        if (!closed) {
            closed = true;
            renewals.interrupt();
            tryCall(() -> sidecar.delete(path("")));
        }
    }

    private interface Call {
        void make() throws IOException;
    }

    private static boolean tryCall(Call call) {
        try {
            call.make();
            return true;
        } catch (IOException endsByItself) {
            // A lease that the sidecar does not hear of runs out, and the redeploy's next step reports the fault.
            return false;
        }
    }
}
