package org.bolabaden.outrider.core.haproxy.sync;

import java.util.List;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState.Server;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.EnableAgent;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.EnableHealth;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.HealthDown;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.HealthUp;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.SetState;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;

/**
 * Chooses the commands for the servers of a hand-written backend. There HAProxy's own check has the last word, because
 * it may ask for more than ours does, such as which server is the primary or whether a cluster is in sync. Pure.
 *
 * <p>A server that fails our checks, or is not the primary, is {@linkplain Hold held down} while HAProxy's
 * check runs on. When our checks pass again, it waits for HAProxy's {@code rise}, but for
 * an {@link Outage} that HAProxy alone would have missed. A new primary is marked up once, so that a failover does not wait for that check.
 * Maintenance, and drains that Outrider did not set, belong to the operator and stay until the operator ends them.
 *
 * @param singlePrimary whether the backend has a single primary
 */
record HandWrittenBackendCommandPlanner(ServerChangeConstraints constraints, boolean singlePrimary) {
    /** Adds the commands that bring a server in, or let HAProxy's own check bring it in. */
    void ready(Server server, ServerState now, List<RuntimeApiCommand> in) {
        if (now.admin() != Admin.READY) {
            if (constraints.mayMakeReady(now) || waitsForPromotion(now)) {
                end(now, in);
            }
            return;
        }
        if ((now.markedDown() && !keepsOperatorsMark(server)) || (now.operational() == 0 && isHeld(now))) {
            resumeChecks(now, in);
            // The rise in a template is only the net beneath Outrider's checks.
            boolean passed = constraints.files().isRendered(now.ref())
                    && constraints.onlyConnects().test(now)
                    && !server.is(Order.SERVE_AS_IF_UP);
            if (singlePrimary || passed || !now.checkConfigured() || (now.markedDown() && isHeld(now))) {
                in.add(new HealthUp(now.ref()));
                return;
            }
        }
        if (constraints.of(now).maySkipItsRise() && !now.agentConfigured()) {
            in.add(new HealthUp(now.ref()));
        }
    }

    /**
     * Returns true if the file disables a possible primary, so that a reload gives it no writes before it is proven.
     */
    private boolean waitsForPromotion(ServerState now) {
        return singlePrimary && now.disabledInFile();
    }

    /** A mark that Outrider has no record of is the operator's, unless the server is one of Outrider's own. */
    private boolean keepsOperatorsMark(Server server) {
        return !singlePrimary && (server.followed() || !constraints.mayHaveMarked(server.ref()));
    }

    private boolean isHeld(ServerState now) {
        return constraints.of(now).override().down();
    }

    /** Resumes the checks that were paused when the server was marked down. */
    private void resumeChecks(ServerState now, List<RuntimeApiCommand> commands) {
        if (isHeld(now)) {
            // This hold has paused nothing, so the pause is the operator's.
            return;
        }
        if (now.markedDown() && now.agentConfigured()) {
            commands.add(new EnableAgent(now.ref()));
        }
        if (now.markedDown() && now.checkConfigured()) {
            commands.add(new EnableHealth(now.ref()));
        }
    }

    private void end(ServerState now, List<RuntimeApiCommand> in) {
        if (now.admin() == Admin.MAINT
                && !singlePrimary
                && now.checkEnabled()
                && !constraints.onlyConnects().test(now)) {
            in.addAll(comeIn(now.ref()));
        } else {
            in.add(new SetState(now.ref(), Admin.READY));
        }
    }

    /**
     * Returns the commands that end a server's maintenance but leave it down until HAProxy's check passes. Setting it
     * ready directly would bring it up unchecked.
     */
    static List<RuntimeApiCommand> comeIn(ServerRef server) {
        return List.of(new SetState(server, Admin.DRAIN), new HealthDown(server), new SetState(server, Admin.READY));
    }

    /** Adds the commands that drain a hand-written server or hold it down. */
    void out(Server server, ServerState now, List<RuntimeApiCommand> out) {
        if (server.is(Order.AWAIT_CHECK)) {
            return;
        }
        if (!keepsOperatorsMark(server)) {
            resumeChecks(now, out);
        }
        if (needsMaintenance(server, now)) {
            if (now.admin() != Admin.MAINT && (now.admin() == Admin.READY || constraints.mayMakeReady(now))) {
                out.add(new SetState(now.ref(), Admin.MAINT));
            }
        } else if (server.admin() == Admin.DRAIN || server.is(Order.KEEP_DRAINED) || needsDrain(server, now)) {
            if (now.admin() == Admin.READY) {
                out.add(new SetState(now.ref(), Admin.DRAIN));
            }
        } else if (waitsForPromotion(now)) {
            if (now.admin() != Admin.MAINT) {
                out.add(new SetState(now.ref(), Admin.MAINT));
            }
        } else if (now.admin() == Admin.READY) {
            if (!server.options().leftToHaproxy()) {
                hold(server, now, out);
            }
        } else if (wouldOutlastUs(now)) {
            out.addAll(comeIn(now.ref()));
        }
    }

    /** A drain would not do for a rival that cannot be held down, since {@code use-server} leads to a drained server. */
    private boolean needsMaintenance(Server server, ServerState now) {
        return singlePrimary
                && (server.is(Order.OMIT)
                        || ((server.is(Order.FENCE_RIVAL) || server.is(Order.HOLD_ALL))
                                && constraints.of(now).check().cannotHold()));
    }

    private boolean needsDrain(Server server, ServerState now) {
        return singlePrimary
                && !server.options().leftToHaproxy()
                && now.operational() != 0
                && constraints.of(now).check().cannotHold();
    }

    /** Returns true if a drain or maintenance of ours blocks a server that HAProxy alone could use. */
    private boolean wouldOutlastUs(ServerState now) {
        boolean added = !singlePrimary && constraints.files().ofUser().isOutriders(now.ref());
        return constraints.of(now).override().admin() == now.admin()
                && (now.admin() == Admin.DRAIN || !(added || now.disabledInFile()));
    }

    /**
     * Returns true if HAProxy's check, once it has the server down, is good enough to bring it back as it would without
     * us.
     */
    static boolean returnsByHaproxy(Server server, ServerState now, Predicate<ServerState> onlyConnects) {
        return now.checkEnabled() && (server.followed() || !onlyConnects.test(now));
    }

    private void hold(Server server, ServerState now, List<RuntimeApiCommand> out) {
        boolean leftToHaproxy = !singlePrimary && returnsByHaproxy(server, now, constraints.onlyConnects());
        // Repeating the operator's mark would make it ours, and the server's recovery would end it.
        boolean operators = now.markedDown() && keepsOperatorsMark(server);
        if (now.operational() != 0 || !(isHeld(now) || leftToHaproxy || operators)) {
            out.add(new HealthDown(now.ref()));
        }
    }
}
