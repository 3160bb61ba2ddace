package org.bolabaden.outrider.core.haproxy.sync;

import java.util.Optional;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState;
import org.bolabaden.outrider.core.haproxy.desired.RecognizableWeightScaler;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;

/**
 * What Outrider has changed at one of HAProxy's servers.
 *
 * @param owner the registry's backend that the server stands for; empty unless the user wrote the server's backend
 * @param admin the administrative state that Outrider set; ready if it set none
 * @param weight the weight that Outrider set last
 * @param down whether Outrider holds the server down
 */
record OutriderServerOverride(String owner, Admin admin, Optional<Integer> weight, boolean down) {
    static final OutriderServerOverride NONE = new OutriderServerOverride("", Admin.READY, Optional.empty(), false);

    OutriderServerOverride withOwner(String backend) {
        return new OutriderServerOverride(backend, admin, weight, down);
    }

    OutriderServerOverride withAdmin(Admin state) {
        return new OutriderServerOverride(owner, state, weight, down);
    }

    OutriderServerOverride withWeight(Optional<Integer> given) {
        return new OutriderServerOverride(owner, admin, given, down);
    }

    OutriderServerOverride withDown(boolean held) {
        return new OutriderServerOverride(owner, admin, weight, held);
    }

    /** Returns the change after a command that HAProxy has carried out. */
    OutriderServerOverride after(RuntimeApiCommand command) {
        return switch (command) {
            case RuntimeApiCommand.SetState set -> withAdmin(set.admin());
            // An added server is in maintenance until we make it ready.
            case RuntimeApiCommand.AddServer _ -> withAdmin(Admin.MAINT);
            case RuntimeApiCommand.SetWeight set ->
                withWeight(Optional.of(set.weight().value()));
            case RuntimeApiCommand.SetFullWeight set -> withWeight(set.full() ? Optional.empty() : Optional.of(0));
            case RuntimeApiCommand.HealthDown _ -> withDown(true);
            case RuntimeApiCommand.HealthUp _ -> withDown(false);
            case RuntimeApiCommand.DeleteServer _ -> NONE;
            default -> this;
        };
    }

    /**
     * Takes a drain or a weight that agrees with the plan for ours, since the process that set it may have died before it
     * saved its record.
     */
    OutriderServerOverride agreeingWith(DesiredState.Server server, ServerState now) {
        boolean sameWeight = server.ready()
                && !server.is(Order.SERVE_AS_IF_UP)
                && server.weight().value() == now.weight();
        return new OutriderServerOverride(
                server.backend().toString(),
                server.admin() == Admin.DRAIN && now.admin() == Admin.DRAIN ? Admin.DRAIN : admin,
                (sameWeight && now.weight() != now.initialWeight()) || RecognizableWeightScaler.isMarked(now)
                        ? Optional.of(now.weight())
                        : weight,
                down);
    }

    boolean isNothing() {
        return admin == Admin.READY && weight.isEmpty() && !down;
    }

    /** Returns the part of this change that neither a reload nor an operator has undone. */
    OutriderServerOverride stillIn(ServerState now) {
        return new OutriderServerOverride(
                owner,
                now.admin() == admin ? admin : Admin.READY,
                now.weight() == now.initialWeight() ? Optional.empty() : weight,
                down);
    }
}
