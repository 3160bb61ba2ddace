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
record OwnServerChange(String owner, Admin admin, Optional<Integer> weight, boolean down) {
    static final OwnServerChange NONE = new OwnServerChange("", Admin.READY, Optional.empty(), false);

    OwnServerChange withOwner(String backend) {
        return new OwnServerChange(backend, admin, weight, down);
    }

    OwnServerChange withAdmin(Admin state) {
        return new OwnServerChange(owner, state, weight, down);
    }

    OwnServerChange withWeight(Optional<Integer> given) {
        return new OwnServerChange(owner, admin, given, down);
    }

    OwnServerChange withDown(boolean held) {
        return new OwnServerChange(owner, admin, weight, held);
    }

    boolean isNothing() {
        return admin == Admin.READY && weight.isEmpty() && !down;
    }

    /** Returns the part of this change that neither a reload nor an operator has undone. */
    OwnServerChange stillIn(ServerState now) {
        return new OwnServerChange(
                owner,
                now.admin() == admin ? admin : Admin.READY,
                now.weight() == now.initialWeight() ? Optional.empty() : weight,
                down);
    }
}
