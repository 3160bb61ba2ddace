package org.bolabaden.outrider.core.haproxy.sessions;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.MasterSocket;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.sync.HaproxyReconcileLoop;

/**
 * Counts on demand the sessions that backends have in HAProxy, including the workers that a reload left behind.
 *
 * @param socket the current worker's runtime API
 * @param masters finds the master, which knows the old workers; without one, their sessions are not counted
 * @param reconcileLoop knows which backend each of HAProxy's servers stands for
 */
public record BackendSessionCounter(
        RuntimeSocket socket, MasterSocketLocator masters, HaproxyReconcileLoop reconcileLoop) {
    /**
     * The load of one backend's server.
     *
     * @param sessions the sessions that are open now, in all workers
     * @param serving whether the server can get new sessions
     */
    public record Busy(long sessions, boolean serving) {
        /** Combines two counts of one backend. They are not added, since both may include the same session. */
        public Busy orMore(Busy other) {
            return new Busy(Math.max(sessions, other.sessions), serving || other.serving);
        }
    }

    /**
     * Asks HAProxy for the load of these backends. A backend without a server in HAProxy is left out.
     *
     * @throws IOException when the present worker, the master or an old worker does not answer in time
     */
    public Map<BackendId, Busy> read(Set<BackendId> backends) throws IOException {
        Map<BackendId, ServerRef> bound = reconcileLoop
                .reading()
                .statistics()
                .map(last -> last.mapping().servers())
                .orElse(Map.of());
        Map<ServerRef, BackendId> desired = new HashMap<>();
        backends.stream().filter(bound::containsKey).forEach(backend -> desired.put(bound.get(backend), backend));
        ActualState actual = ActualState.read(socket, desired.keySet());
        Map<ServerRef, Long> left = inOldWorkers(actual.worker().pid());
        Map<BackendId, Busy> busy = new HashMap<>();
        desired.forEach((ref, backend) -> actual.server(ref)
                .ifPresent(server -> busy.put(
                        backend, new Busy(actual.sessions(ref) + left.getOrDefault(ref, 0L), server.serving()))));
        return busy;
    }

    private Map<ServerRef, Long> inOldWorkers(long worker) throws IOException {
        try {
            Optional<MasterSocket> master = masters.of(worker);
            return master.isPresent() ? new OldWorkerClient(master.get()).count(worker) : Map.of();
        } catch (IOException failure) {
            if (masters.hasWorked(worker)) {
                throw failure;
            }
            // A socket that is closed to Outrider, as Debian's is to all but root, must not hold up each drain.
            return Map.of();
        }
    }
}
