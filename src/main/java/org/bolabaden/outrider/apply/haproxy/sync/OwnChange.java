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
record OwnChange(String owner, Admin admin, Optional<Integer> weight, boolean down) {
    static final OwnChange NONE = new OwnChange("", Admin.READY, Optional.empty(), false);

    OwnChange withOwner(String backend) {
        return new OwnChange(backend, admin, weight, down);
    }

    OwnChange withAdmin(Admin state) {
        return new OwnChange(owner, state, weight, down);
    }

    OwnChange withWeight(Optional<Integer> given) {
        return new OwnChange(owner, admin, given, down);
    }

    OwnChange withDown(boolean held) {
        return new OwnChange(owner, admin, weight, held);
    }

    boolean isNothing() {
        return admin == Admin.READY && weight.isEmpty() && !down;
    }

    /** Returns the part of this change that neither a reload nor an operator has undone. */
    OwnChange stillIn(ServerState now) {
        return new OwnChange(
                owner,
                now.admin() == admin ? admin : Admin.READY,
                now.weight() == now.initialWeight() ? Optional.empty() : weight,
                down);
    }
}
