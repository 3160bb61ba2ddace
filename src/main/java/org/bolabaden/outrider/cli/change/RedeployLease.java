package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.client.ApiJsonMapper;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.report.api.RedeploysResource;
import org.bolabaden.outrider.report.stages.RedeployHolds;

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
        try {
            RedeployLease lease = new RedeployLease(
                    sidecar, ApiJsonMapper.read(sidecar.post(PATH + query), RedeploysResource.RedeployLock.class));
            lease.renewals.start();
            return lease;
        } catch (SidecarClient.RefusedException refused) {
            if (!refused.isUnknown()) {
                throw refused;
            }
            return ofEarlierRelease(sidecar, toHold);
        }
    }

    private static RedeployLease ofEarlierRelease(SidecarClient sidecar, List<String> toHold) {
        Map<String, String> notHeld = new TreeMap<>();
        toHold.forEach(service -> notHeld.put(service, "the running sidecar is of an earlier release; restart it"));
        RedeployLease none =
                new RedeployLease(sidecar, new RedeploysResource.RedeployLock("", List.of(), notHeld, false));
        none.closed = true;
        return none;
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

    void renewNow() {
        tryCall(() -> sidecar.post(path("/renewals")));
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

    /** Returns the held services, unless closing them would close another container's path too. */
    List<String> closable() {
        return lock.closable() ? lock.held() : List.of();
    }

    /** Has new requests wait, and returns how many running ones have not finished in their time. */
    long hold(Duration limit) throws IOException {
        return ApiJsonMapper.read(
                        sidecar.post(path("/hold?limit=" + limit.toMillis() + "ms")), RedeploysResource.HoldStart.class)
                .running();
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

    private static void tryCall(Call call) {
        try {
            call.make();
        } catch (IOException endsByItself) {
            // A lease that the sidecar does not hear of runs out, and the redeploy's next step reports the fault.
            return;
        }
    }
}
