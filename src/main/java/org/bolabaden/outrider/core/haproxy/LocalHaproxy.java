package org.bolabaden.outrider.core.haproxy;

import java.util.Optional;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.support.observe.Trigger;

/**
 * The HAProxy beside this sidecar, as it was last read.
 *
 * @param stage empty if this node drives no HAProxy
 * @param firstContact fires when it first answers
 */
public record LocalHaproxy(Optional<HaproxySyncStage> stage, Trigger firstContact) implements Trigger {
    @Override
    public void onChange(Runnable listener) {
        stage.ifPresent(haproxy -> haproxy.onChange(listener));
    }

    /** Returns which backends really get new sessions. */
    public BackendsReceivingTraffic proxies() {
        return stage.map(HaproxySyncStage::proxies).orElse(BackendsReceivingTraffic.SILENT);
    }

    /** Returns HAProxy's state; empty if it does not answer, or there is no HAProxy. */
    public Optional<ActualState> actual() {
        return stage.flatMap(HaproxySyncStage::actual);
    }
}
