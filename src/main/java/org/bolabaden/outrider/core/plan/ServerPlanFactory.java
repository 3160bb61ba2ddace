package org.bolabaden.outrider.core.plan;

import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerPlan.Role;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;

/**
 * The outcomes of the {@link ServerStateRule}s: each makes a server's plan, at its full weight and with its reason.
 * Pure.
 */
record ServerPlanFactory(ServerStateRuleInput server, ServerStateRule rule) {

    ServerPlan block() {
        return plan(Admin.MAINT, ServerStateChangeOptions.out(server, Order.BLOCK), reason());
    }

    ServerPlan omit() {
        return plan(Admin.MAINT, ServerStateChangeOptions.out(server, Order.OMIT), reason());
    }

    ServerPlan drain() {
        String why =
                server.word() + ", takes no new sessions: " + server.drain().orElse("");
        return plan(Admin.DRAIN, ServerStateChangeOptions.out(server), why);
    }

    ServerPlan serve() {
        return ready(server.pool()
                .shared()
                .map(why -> "healthy, shares the load because " + why)
                .orElseGet(this::place));
    }

    ServerPlan serveOnEvidence() {
        return ready(server.evidence());
    }

    ServerPlan serveAsLastResort() {
        if (!server.isHeld()) {
            return ready("down, and stays in service: no other backend can serve, and Outrider's health check has"
                    + " never passed, so the check may be wrong; " + server.evidence());
        }
        String why = server.pool().heldServe()
                ? "serves because no other backend"
                : "kept as a backup because no other remote backend";
        return ready((server.isEjected() ? "ejected, " : "flapping, ") + why + " is up: " + server.evidence());
    }

    ServerPlan serveInPanic() {
        return ready("serves as if it were up, since " + server.pool().panic().orElse("") + "; " + reason());
    }

    /**
     * Maintenance, unlike weight 0, shuts the sessions that hang on a dead server ({@code on-marked-down
     * shutdown-sessions}).
     */
    ServerPlan takeOut() {
        PoolAvailability pool = server.pool();
        ServerPlan out = plan(Admin.MAINT, ServerStateChangeOptions.out(server), reason());
        if (pool.panic().isPresent() && server.backend().local() && pool.peerServes()) {
            out = out.because("stays out despite panic mode, because a healthy remote backend serves");
        }
        return pool.drains().isDrained(server.backend())
                ? out.because(server.drain().orElse(""))
                : out;
    }

    private ServerPlan ready(String why) {
        String refused = server.drain()
                .map(drain -> "; " + drain + ", but no other backend can serve")
                .orElse("");
        return plan(Admin.READY, ServerStateChangeOptions.ready(server, rule), why + refused);
    }

    private String reason() {
        return server.word() + ": " + server.evidence()
                + (server.isOnlyWatched()
                        ? "; Outrider does not take it out, so it has clients for as long as HAProxy keeps it"
                        : "");
    }

    private String place() {
        if (server.backend().followed().isPresent()) {
            return server.backend().isBackup() ? "healthy, and a backup in haproxy.cfg" : "healthy";
        }
        if (server.role() == Role.FALLBACK) {
            return "healthy, stands by while a local backend serves";
        }
        return server.backend().local()
                ? "healthy and local, serves first"
                : "healthy, serves because no local backend does";
    }

    private ServerPlan plan(Admin admin, ServerStateChangeOptions options, String reason) {
        Role role = admin == Admin.READY ? server.role() : Role.ACTIVE;
        Backend backend = server.backend();
        return ServerPlan.of(backend, admin, role, server.pool().input().address(backend), rule, reason, options);
    }
}
