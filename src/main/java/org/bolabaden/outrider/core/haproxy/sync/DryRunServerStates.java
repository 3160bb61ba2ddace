package org.bolabaden.outrider.core.haproxy.sync;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.core.plan.PlanEvidence;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServicePlan;

/**
 * Gives each server the state and weight that it has in HAProxy, and its plan as something that Outrider would do.
 * Pure.
 *
 * @param actual HAProxy's state as last read; empty if it does not answer
 */
public record DryRunServerStates(
        BackendsReceivingTraffic proxies,
        Optional<ActualState> actual,
        Map<BackendId, ServerRef> refs,
        DryRunChanges changes)
        implements BackendsReceivingTraffic {
    @Override
    public Served served(ServicePlan service) {
        Map<BackendId, DryRunServer> servers = new HashMap<>();
        service.servers().forEach(server -> servers.put(server.backend().id(), unchanged(server)));
        return new Served(proxies.served(service).servers(), servers);
    }

    private DryRunServer unchanged(ServerPlan server) {
        Optional<ServerRef> ref = Optional.ofNullable(refs.get(server.backend().id()));
        Optional<ServerState> state = ref.flatMap(known -> actual.flatMap(actual -> actual.server(known)));
        int written = server.backend().weight().value();
        return new DryRunServer(
                state.map(ServerState::admin).orElse(ServerPlan.Admin.READY),
                state.map(now -> new Weights(now.weight(), now.initialWeight()))
                        .orElseGet(() -> new Weights(written, written)),
                PlanEvidence.of(server),
                ref.map(known -> changes.byServer().get(known.toString())).map(WithheldChange::sentence));
    }
}
