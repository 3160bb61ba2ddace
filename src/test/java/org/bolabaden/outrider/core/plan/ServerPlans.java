package org.bolabaden.outrider.core.plan;

import java.net.InetAddress;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerPlan.Role;

/** Plans of servers for the tests of the appliers. */
public final class ServerPlans {
    private ServerPlans() {}

    public static ServerPlan of(
            Backend backend, Admin admin, Weight weight, Role role, Optional<InetAddress> address, String reason) {
        return of(backend, admin, weight, role, address, reason, ServerStateChangeOptions.PLAIN);
    }

    public static ServerPlan of(
            Backend backend,
            Admin admin,
            Weight weight,
            Role role,
            Optional<InetAddress> address,
            String reason,
            ServerStateChangeOptions options) {
        ServerStateRule rule = switch (admin) {
            case READY -> ServerStateRule.HEALTHY;
            case DRAIN -> ServerStateRule.DRAIN;
            case MAINT -> ServerStateRule.DOWN;
        };
        return new ServerPlan(backend, admin, weight, role, address, rule, reason, options, Optional.empty());
    }
}
