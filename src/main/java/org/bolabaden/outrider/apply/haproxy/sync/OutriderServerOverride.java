package org.bolabaden.outrider.apply.haproxy.sync;

import java.util.Optional;
import org.bolabaden.outrider.apply.haproxy.socket.ServerState;
import org.bolabaden.outrider.plan.ServerPlan.Admin;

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
