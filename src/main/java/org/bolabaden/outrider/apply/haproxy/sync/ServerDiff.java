package org.bolabaden.outrider.apply.haproxy.sync;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.apply.haproxy.desired.DesiredState;
import org.bolabaden.outrider.apply.haproxy.desired.ServiceToHaproxyMapping;
import org.bolabaden.outrider.apply.haproxy.desired.SinglePrimaryBackends;
import org.bolabaden.outrider.apply.haproxy.socket.ActualState;
import org.bolabaden.outrider.apply.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.apply.haproxy.socket.RuntimeApiCommand.AddServer;
import org.bolabaden.outrider.apply.haproxy.socket.RuntimeApiCommand.CountSessions;
import org.bolabaden.outrider.apply.haproxy.socket.RuntimeApiCommand.DeleteServer;
import org.bolabaden.outrider.apply.haproxy.socket.RuntimeApiCommand.DisableHealth;
import org.bolabaden.outrider.apply.haproxy.socket.RuntimeApiCommand.EnableHealth;
import org.bolabaden.outrider.apply.haproxy.socket.RuntimeApiCommand.HealthUp;
import org.bolabaden.outrider.apply.haproxy.socket.RuntimeApiCommand.SetAddress;
import org.bolabaden.outrider.apply.haproxy.socket.RuntimeApiCommand.SetFullWeight;
import org.bolabaden.outrider.apply.haproxy.socket.RuntimeApiCommand.SetState;
import org.bolabaden.outrider.apply.haproxy.socket.RuntimeApiCommand.SetWeight;
import org.bolabaden.outrider.apply.haproxy.socket.RuntimeApiCommand.ShutSessions;
import org.bolabaden.outrider.apply.haproxy.socket.ServerOptions;
import org.bolabaden.outrider.apply.haproxy.socket.ServerRef;
import org.bolabaden.outrider.apply.haproxy.socket.ServerState;
import org.bolabaden.outrider.config.registry.values.Weight;
import org.bolabaden.outrider.plan.ServerPlan.Admin;
import org.bolabaden.outrider.plan.ServerStateChangeOptions.Order;

/**
 * Computes the commands that bring HAProxy from its actual to its desired state; none if they are equal. Pure.
 *
 * <p>The order keeps every pool filled. Servers are added first. Then, pool by pool and in one line, servers come in
 * before others go out ({@code new ready; old maint}). Deletions are last. A server that is no longer listed is drained
 * first; {@link RemovedServerDrainTracker} says when it may be deleted. Single-primary pools come first, and a switch
 * is sent with nothing in between: count the sessions, {@code new ready; old maint}, shut the old primary's sessions.
 */
final class ServerDiff {
    private final ActualState actual;
    private final ServerChangeConstraints constraints;

    private final List<RuntimeApiCommand> add = new ArrayList<>();
    private final List<RuntimeApiCommand> change = new ArrayList<>();
    private final List<RuntimeApiCommand> delete = new ArrayList<>();

    private ServerDiff(ActualState actual, ServerChangeConstraints constraints) {
        this.actual = actual;
        this.constraints = constraints;
    }

    static List<RuntimeApiCommand> difference(
            DesiredState desired, ActualState actual, ServerChangeConstraints constraints) {
        ServerDiff diff = new ServerDiff(actual, constraints);
        desired.pools().stream().filter(DesiredState.Pool::exclusive).forEach(diff::exclusive);
        desired.pools().stream().filter(pool -> !pool.exclusive()).forEach(diff::pool);
        return Stream.of(diff.add, diff.change, diff.delete)
                .flatMap(List::stream)
                .toList();
    }

    /**
     * A pool's commands, by the phase in which they are sent.
     *
     * @param prepare the commands that must precede any change of state
     * @param in the commands that bring servers in
     * @param out the commands that take servers out
     * @param last the commands that can wait
     */
    private record Turns(
            List<RuntimeApiCommand> prepare,
            List<RuntimeApiCommand> in,
            List<RuntimeApiCommand> out,
            List<RuntimeApiCommand> last) {}

    private void pool(DesiredState.Pool pool) {
        Turns turns = new Turns(change, change, new ArrayList<>(), change);
        servers(pool, turns);
        change.addAll(turns.out);
    }

    private void exclusive(DesiredState.Pool pool) {
        Turns turns = new Turns(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        servers(pool, turns);
        Set<ServerRef> offered = SinglePrimaryBackends.offered(pool.servers());
        List<ServerRef> leaving = turns.out.stream()
                .map(RuntimeApiCommand::server)
                .filter(ref -> !offered.contains(ref))
                .distinct()
                .toList();
        leaving.stream()
                .map(ServerRef::backend)
                .distinct()
                .forEach(backend -> change.add(new CountSessions(first(leaving, backend))));
        change.addAll(turns.prepare);
        change.addAll(turns.in);
        change.addAll(turns.out);
        leaving.forEach(ref -> change.add(new ShutSessions(ref)));
        change.addAll(turns.last);
    }

    private static ServerRef first(List<ServerRef> servers, String backend) {
        return servers.stream()
                .filter(ref -> ref.backend().equals(backend))
                .findFirst()
                .orElseThrow();
    }

    private void servers(DesiredState.Pool pool, Turns turns) {
        for (DesiredState.Server server : pool.servers()) {
            Optional<ServerState> now = actual.server(server.ref());
            if (now.isPresent()) {
                change(server, now.get(), turns, pool);
            } else {
                server.address().ifPresent(address -> add(server, address, turns, pool));
            }
        }
        pool.unlisted().forEach((ref, weight) -> actual.server(ref).ifPresent(now -> weigh(weight, now, turns)));
        for (ServerRef ref : pool.surplus()) {
            actual.server(ref).ifPresent(now -> remove(now, turns.out, pool));
        }
    }

    private void add(DesiredState.Server server, InetAddress address, Turns turns, DesiredState.Pool pool) {
        add.add(new AddServer(
                server.ref(), address, server.port(), server.initialWeight(), server.backup(), ServerOptions.PLAIN));
        turns.prepare.add(new EnableHealth(server.ref()));
        if (server.ready()) {
            if (!server.weight().equals(server.initialWeight())) {
                turns.prepare.add(new SetWeight(server.ref(), server.weight()));
            }
            if (pool.handWritten()) {
                HandWrittenBackendCommandPlanner.comeIn(server.ref(), turns.in);
            } else {
                turns.in.add(new SetState(server.ref(), Admin.READY));
            }
        } else if (server.admin() == Admin.DRAIN) {
            turns.in.add(new SetState(server.ref(), Admin.DRAIN));
        }
    }

    private void change(DesiredState.Server server, ServerState now, Turns turns, DesiredState.Pool pool) {
        if (isListedAgain(server, now) && !pool.exclusive()) {
            return;
        }
        if (!pool.handWritten() || mayMove(server, now)) {
            server.address()
                    .filter(address -> !now.address().equals(Optional.of(address)) || now.port() != server.port())
                    .ifPresent(address -> turns.prepare.add(new SetAddress(server.ref(), address, server.port())));
        }
        // Checks are enabled only on servers that we added; an operator's "disable health" on other servers stands.
        if (now.checkConfigured()
                && !now.checkEnabled()
                && ServiceToHaproxyMapping.isOurs(server.ref().server())
                && !pool.handWritten()) {
            turns.prepare.add(new EnableHealth(server.ref()));
        }
        if (pool.handWritten() && !isRenderedPrimary(pool, now)) {
            handWritten(server, now, turns, pool.exclusive());
        } else if (server.ready()) {
            ready(server, now, turns, pool);
        } else if (now.admin() != server.admin()) {
            turns.out.add(new SetState(server.ref(), server.admin()));
        }
    }

    /**
     * Returns true if a server that {@link #drain} drained for removal is back in the registry but not checked yet. It
     * stays drained until its first check.
     */
    private static boolean isListedAgain(DesiredState.Server server, ServerState now) {
        return server.is(Order.AWAIT_CHECK)
                && now.admin() == Admin.DRAIN
                && now.checkConfigured()
                && !now.checkEnabled();
    }

    /**
     * Returns true if a hand-written server may get the registry's address. A server at another port takes its own
     * path, such as a tunnel. An address that passes HAProxy's check stays, and none gives way to one that fails ours.
     */
    private boolean mayMove(DesiredState.Server server, ServerState now) {
        if (now.port() != server.port()) {
            return false;
        }
        if (constraints.touched().isRendered(now.ref())
                || constraints.touched().userFiles().isOutriders(now.ref())) {
            return true;
        }
        boolean passes = server.ready() && !server.options().servesUnproven();
        return passes && (!now.checkEnabled() || now.operational() == 0);
    }

    /** Returns true if a user's template leaves it to Outrider alone to tell the primary from its replicas. */
    private boolean isRenderedPrimary(DesiredState.Pool pool, ServerState now) {
        return pool.exclusive()
                && constraints.touched().isRendered(now.ref())
                && (!now.checkConfigured() || constraints.onlyConnects().test(now));
    }

    private void handWritten(DesiredState.Server server, ServerState now, Turns turns, boolean exclusive) {
        HandWrittenBackendCommandPlanner handWritten = new HandWrittenBackendCommandPlanner(constraints, exclusive);
        if (server.ready()) {
            handWritten.ready(server, now, turns.in);
            weigh(server.weight(), now, turns);
            return;
        }
        handWritten.out(server, now, turns.out);
        if (!exclusive && server.weight().value() > 0) {
            // HAProxy's own check may bring it back at any time.
            weigh(server.weight(), now, new Turns(turns.out, turns.out, turns.out, turns.out));
        } else if (exclusive
                && server.admin() == Admin.MAINT
                && constraints.touched().hasOurWeight(now)) {
            turns.last.add(new SetFullWeight(now.ref(), true));
        }
    }

    private void weigh(Weight desired, ServerState now, Turns turns) {
        if (!constraints.touched().hasForeignWeight(now)) {
            weight(desired, now).ifPresent(desired.value() < now.weight() ? turns.out::add : turns.prepare::add);
        }
    }

    private void ready(DesiredState.Server server, ServerState now, Turns turns, DesiredState.Pool pool) {
        boolean comesIn = now.admin() != Admin.READY;
        boolean goesOut = server.weight().value() < now.weight() && !comesIn && !pool.exclusive();
        weight(server.weight(), now).ifPresent(goesOut ? turns.out::add : turns.prepare::add);
        if (comesIn) {
            turns.in.add(new SetState(server.ref(), Admin.READY));
        }
        // Find out whether HAProxy's own check keeps the server down, so that it may need forcing up. That applies to
        // ready and drained servers only: one that leaves maintenance starts as up.
        boolean checkedDown =
                now.checkedDown() || (now.admin() == Admin.DRAIN && now.operational() == 0 && now.checkConfigured());
        if (checkedDown
                && !pool.handWritten()
                && !server.is(Order.SERVE_AS_IF_UP)
                && constraints.mayForceUp().test(server.ref())) {
            turns.last.add(new HealthUp(server.ref()));
        }
    }

    private Optional<RuntimeApiCommand> weight(Weight desired, ServerState now) {
        if (constraints.fixedWeights().contains(now.ref().backend())) {
            boolean full = desired.value() > 0;
            return now.weight() == (full ? now.initialWeight() : 0)
                    ? Optional.empty()
                    : Optional.of(new SetFullWeight(now.ref(), full));
        }
        return now.weight() == desired.value() ? Optional.empty() : Optional.of(new SetWeight(now.ref(), desired));
    }

    private void remove(ServerState now, List<RuntimeApiCommand> out, DesiredState.Pool pool) {
        if (now.admin() == Admin.MAINT) {
            delete.add(new DeleteServer(now.ref()));
        } else if (pool.exclusive() || constraints.drained().test(now.ref())) {
            out.add(new SetState(now.ref(), Admin.MAINT));
            if (!pool.exclusive()) {
                out.add(new ShutSessions(now.ref()));
            }
            delete.add(new DeleteServer(now.ref()));
        } else {
            drain(now, out, pool);
        }
    }

    private static void drain(ServerState now, List<RuntimeApiCommand> out, DesiredState.Pool pool) {
        if (now.admin() != Admin.DRAIN) {
            out.add(new SetState(now.ref(), Admin.DRAIN));
        }
        // Pause HAProxy's check of the draining server. A program that stops gracefully closes its port first, so the
        // check would fail and HAProxy would cut the remaining sessions.
        if (now.checkEnabled() && !pool.handWritten()) {
            out.add(new DisableHealth(now.ref()));
        }
    }
}
