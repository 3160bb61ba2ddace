package org.bolabaden.outrider.apply.haproxy;

import java.util.List;
import org.bolabaden.outrider.apply.haproxy.Command.DisableAgent;
import org.bolabaden.outrider.apply.haproxy.Command.DisableHealth;
import org.bolabaden.outrider.apply.haproxy.Command.EnableAgent;
import org.bolabaden.outrider.apply.haproxy.Command.EnableHealth;
import org.bolabaden.outrider.apply.haproxy.Command.HealthDown;
import org.bolabaden.outrider.apply.haproxy.Command.HealthUp;
import org.bolabaden.outrider.apply.haproxy.Command.SetState;
import org.bolabaden.outrider.apply.haproxy.DesiredState.Server;
import org.bolabaden.outrider.plan.ServerPlan.Admin;
import org.bolabaden.outrider.plan.ServerPlan.Caveat;

/**
 * Chooses the commands for the servers of a hand-written backend. There HAProxy's own check has the last word, because
 * it may ask for more than ours does, such as which server is the primary or whether a cluster is in sync. Pure.
 *
 * <p>A server that fails our checks is marked down, and HAProxy's check is paused so that it does not undo that. It is
 * not put into maintenance, from which a server comes back as up without a check. When our checks pass again, HAProxy's
 * check resumes and decides, unless it is known to only connect. So maintenance, and drains that Outrider did not set,
 * belong to the operator and stay until the operator ends them.
 */
record UserServerCommands(ObservedLimits quirks) {
    /** Adds the commands that bring a server in, or let HAProxy's own check bring it in. */
    void ready(Server server, ServerState now, List<Command> in) {
        ServerRef ref = server.ref();
        if (now.admin() != Admin.READY) {
            if (quirks.touched().mayMakeReady(now)) {
                end(now, in);
            }
            return;
        }
        if (!now.markedDown()) {
            return;
        }
        if (now.agentConfigured()) {
            in.add(new EnableAgent(ref));
        }
        if (now.checkConfigured()) {
            in.add(new EnableHealth(ref));
        }
        if (!now.checkConfigured() || quirks.onlyConnects().test(now)) {
            in.add(new HealthUp(ref));
        }
    }

    private void end(ServerState now, List<Command> in) {
        if (now.admin() == Admin.MAINT
                && now.checkEnabled()
                && !quirks.onlyConnects().test(now)) {
            comeIn(now.ref(), in);
        } else {
            in.add(new SetState(now.ref(), Admin.READY));
        }
    }

    /**
     * Adds the commands that end a server's maintenance but leave it down until HAProxy's check passes. Setting it
     * ready directly would bring it up unchecked.
     */
    static void comeIn(ServerRef server, List<Command> in) {
        in.add(new SetState(server, Admin.DRAIN));
        in.add(new HealthDown(server));
        in.add(new SetState(server, Admin.READY));
    }

    /** Adds the commands that drain a hand-written server or mark it down. */
    void out(Server server, ServerState now, List<Command> out) {
        boolean knownDown = now.operational() == 0 && !quirks.onlyConnects().test(now);
        if (server.is(Caveat.UNCHECKED) || now.admin() != Admin.READY || now.markedDown()) {
            return;
        }
        if (server.admin() == Admin.DRAIN) {
            out.add(new SetState(server.ref(), Admin.DRAIN));
            return;
        }
        if (knownDown) {
            // Send no command: HAProxy's own check already holds the server down. Left running, that check brings it
            // back as soon as it would without Outrider.
            return;
        }
        if (now.checkEnabled()) {
            out.add(new DisableHealth(server.ref()));
        }
        if (now.agentEnabled()) {
            out.add(new DisableAgent(server.ref()));
        }
        out.add(new HealthDown(server.ref()));
    }
}
