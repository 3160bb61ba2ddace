package org.bolabaden.outrider.apply.haproxy;

import java.util.Optional;
import org.bolabaden.outrider.apply.haproxy.socket.ActualState;
import org.bolabaden.outrider.plan.BackendsReceivingTraffic;

/**
 * The HAProxy beside this sidecar, as it was last read.
 *
 * @param stage empty if this node drives no HAProxy
 */
public record LocalHaproxy(Optional<HaproxySyncStage> stage) {
    /** Returns which backends really get new sessions. */
    public BackendsReceivingTraffic proxies() {
        return stage.map(HaproxySyncStage::proxies).orElse(BackendsReceivingTraffic.SILENT);
    }

    /** Returns HAProxy's state; empty if it does not answer, or there is no HAProxy. */
    public Optional<ActualState> actual() {
        return stage.flatMap(HaproxySyncStage::actual);
    }
}
