package org.bolabaden.outrider.haproxy;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.registry.BackendId;

/**
 * Counts the sessions that backends have in HAProxy, in workers that a reload left behind too, whenever it is asked.
 *
 * @param socket the present worker's
 * @param master knows the old workers; empty: theirs are not counted
 * @param applier knows which of HAProxy's servers is whose
 */
public record SessionCount(RuntimeSocket socket, Optional<MasterSocket> master, RuntimeApplier applier) {
    /**
     * What one backend's server has to do.
     *
     * @param sessions open now, in all workers
     * @param serving whether new ones may go to it
     */
    public record Busy(long sessions, boolean serving) {}

    /**
     * Asks HAProxy about these now; of a backend that has no server there nothing is told.
     *
     * @throws IOException when the present worker, the master or an old worker does not answer in time
     */
    public Map<BackendId, Busy> read(Set<BackendId> backends) throws IOException {
        Map<BackendId, ServerRef> bound =
                applier.statistics().map(last -> last.binding().servers()).orElse(Map.of());
        Map<ServerRef, BackendId> wanted = new HashMap<>();
        backends.stream().filter(bound::containsKey).forEach(backend -> wanted.put(bound.get(backend), backend));
        ActualState actual = ActualState.read(socket, wanted.keySet());
        Map<ServerRef, Long> left = master.isPresent()
                ? new OldWorkers(master.get()).count(actual.worker().pid())
                : Map.of();
        Map<BackendId, Busy> busy = new HashMap<>();
        wanted.forEach((ref, backend) -> actual.server(ref)
                .ifPresent(server -> busy.put(
                        backend, new Busy(actual.sessions(ref) + left.getOrDefault(ref, 0L), server.serving()))));
        return busy;
    }
}
