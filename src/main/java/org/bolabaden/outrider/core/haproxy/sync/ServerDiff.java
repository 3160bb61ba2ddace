package org.bolabaden.outrider.core.haproxy.sync;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState;
import org.bolabaden.outrider.core.haproxy.desired.ServiceToHaproxyMapping;
import org.bolabaden.outrider.core.haproxy.desired.SinglePrimaryBackends;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.AddServer;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.CountSessions;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.DeleteServer;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.DisableHealth;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.EnableHealth;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.HealthUp;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.SetAddress;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.SetFullWeight;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.SetState;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.SetWeight;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.ShutSessions;
import org.bolabaden.outrider.core.haproxy.socket.ServerOptions;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;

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
        desired.pools().stream().filter(DesiredState.Pool::singlePrimary).forEach(diff::singlePrimary);
        desired.pools().stream().filter(pool -> !pool.singlePrimary()).forEach(diff::pool);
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
    private record Phases(
            List<RuntimeApiCommand> prepare,
            List<RuntimeApiCommand> in,
            List<RuntimeApiCommand> out,
            List<RuntimeApiCommand> last) {}

    private void pool(DesiredState.Pool pool) {
        Phases phases = new Phases(change, change, new ArrayList<>(), change);
        servers(pool, phases);
        change.addAll(phases.out);
    }

    private void singlePrimary(DesiredState.Pool pool) {
        Phases phases = new Phases(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        servers(pool, phases);
        Set<ServerRef> offered = SinglePrimaryBackends.offered(pool.servers());
        List<ServerRef> leaving = phases.out.stream()
                .map(RuntimeApiCommand::server)
                .filter(ref -> !offered.contains(ref))
                .distinct()
                .toList();
        leaving.stream()
                .map(ServerRef::backend)
                .distinct()
                .forEach(backend -> change.add(new CountSessions(first(leaving, backend))));
        change.addAll(phases.prepare);
        change.addAll(phases.in);
        change.addAll(phases.out);
        leaving.forEach(ref -> change.add(new ShutSessions(ref)));
        change.addAll(phases.last);
    }

    private static ServerRef first(List<ServerRef> servers, String backend) {
        return servers.stream()
                .filter(ref -> ref.backend().equals(backend))
                .findFirst()
                .orElseThrow();
    }

    private void servers(DesiredState.Pool pool, Phases phases) {
        for (DesiredState.Server server : pool.servers()) {
            Optional<ServerState> now = actual.server(server.ref());
            if (now.isPresent()) {
                change(server, now.get(), phases, pool);
            } else {
                server.address().ifPresent(address -> add(server, address, phases, pool));
            }
        }
        pool.unlisted().forEach((ref, weight) -> actual.server(ref).ifPresent(now -> weigh(weight, now, phases)));
        for (ServerRef ref : pool.surplus()) {
            actual.server(ref).ifPresent(now -> remove(now, phases.out, pool));
        }
    }

    private void add(DesiredState.Server server, InetAddress address, Phases phases, DesiredState.Pool pool) {
        add.add(new AddServer(
                server.ref(), address, server.port(), server.initialWeight(), server.backup(), ServerOptions.PLAIN));
        phases.prepare.add(new EnableHealth(server.ref()));
        if (server.ready()) {
            if (!server.weight().equals(server.initialWeight())) {
                phases.prepare.add(new SetWeight(server.ref(), server.weight()));
            }
            if (pool.handWritten()) {
                phases.in.addAll(HandWrittenBackendCommandPlanner.comeIn(server.ref()));
            } else {
                phases.in.add(new SetState(server.ref(), Admin.READY));
            }
        } else if (server.admin() == Admin.DRAIN) {
            phases.in.add(new SetState(server.ref(), Admin.DRAIN));
        }
    }

    private void change(DesiredState.Server server, ServerState now, Phases phases, DesiredState.Pool pool) {
        if (isListedAgain(server, now) && !pool.singlePrimary()) {
            return;
        }
        if (!pool.handWritten() || mayMove(server, now)) {
            server.address()
                    .filter(address -> !now.address().equals(Optional.of(address)) || now.port() != server.port())
                    .ifPresent(address -> phases.prepare.add(new SetAddress(server.ref(), address, server.port())));
        }
        // Checks are enabled only on servers that we added; an operator's "disable health" on other servers stands.
        if (now.checkConfigured()
                && !now.checkEnabled()
                && ServiceToHaproxyMapping.isOurs(server.ref().server())
                && !pool.handWritten()) {
            phases.prepare.add(new EnableHealth(server.ref()));
        }
        if (pool.handWritten() && !isRenderedPrimary(pool, now)) {
            handWritten(server, now, phases, pool.singlePrimary());
        } else if (server.ready()) {
            ready(server, now, phases, pool);
        } else if (now.admin() != server.admin()) {
            phases.out.add(new SetState(server.ref(), server.admin()));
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
        if (constraints.files().isRendered(now.ref())
                || constraints.files().ofUser().isOutriders(now.ref())) {
            return true;
        }
        boolean passes = server.ready() && !server.options().servesUnproven();
        return passes && (!now.checkEnabled() || now.operational() == 0);
    }

    /** Returns true if a user's template leaves it to Outrider alone to tell the primary from its replicas. */
    private boolean isRenderedPrimary(DesiredState.Pool pool, ServerState now) {
        return pool.singlePrimary()
                && constraints.files().isRendered(now.ref())
                && (!now.checkConfigured() || constraints.onlyConnects().test(now));
    }

    private void handWritten(DesiredState.Server server, ServerState now, Phases phases, boolean singlePrimary) {
        HandWrittenBackendCommandPlanner handWritten = new HandWrittenBackendCommandPlanner(constraints, singlePrimary);
        if (server.ready()) {
            handWritten.ready(server, now, phases.in);
            weigh(server.weight(), now, phases);
            return;
        }
        handWritten.out(server, now, phases.out);
        if (!singlePrimary && server.weight().value() > 0) {
            // HAProxy's own check may bring it back at any time.
            weigh(server.weight(), now, new Phases(phases.out, phases.out, phases.out, phases.out));
        } else if (singlePrimary
                && server.admin() == Admin.MAINT
                && constraints.of(now).hasOurWeight(now)) {
            phases.last.add(new SetFullWeight(now.ref(), true));
        }
    }

    private void weigh(Weight desired, ServerState now, Phases phases) {
        if (!constraints.of(now).hasForeignWeight(now)) {
            weight(desired, now).ifPresent(desired.value() < now.weight() ? phases.out::add : phases.prepare::add);
        }
    }

    private void ready(DesiredState.Server server, ServerState now, Phases phases, DesiredState.Pool pool) {
        boolean comesIn = now.admin() != Admin.READY;
        boolean goesOut = server.weight().value() < now.weight() && !comesIn && !pool.singlePrimary();
        weight(server.weight(), now).ifPresent(goesOut ? phases.out::add : phases.prepare::add);
        if (comesIn) {
            phases.in.add(new SetState(server.ref(), Admin.READY));
        }
        // Find out whether HAProxy's own check keeps the server down, so that it may need forcing up. That applies to
        // ready and drained servers only: one that leaves maintenance starts as up.
        boolean checkedDown =
                now.checkedDown() || (now.admin() == Admin.DRAIN && now.operational() == 0 && now.checkConfigured());
        if (checkedDown
                && !pool.handWritten()
                && !server.is(Order.SERVE_AS_IF_UP)
                && constraints.of(now).check().dispute().mayOverrule(constraints.nanos())) {
            phases.last.add(new HealthUp(server.ref()));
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
        } else if (pool.singlePrimary() || constraints.drained().test(now.ref())) {
            out.add(new SetState(now.ref(), Admin.MAINT));
            if (!pool.singlePrimary()) {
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
