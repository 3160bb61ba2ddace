package org.bolabaden.outrider.apply.haproxy.sync;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.bolabaden.outrider.apply.haproxy.desired.DesiredState;
import org.bolabaden.outrider.apply.haproxy.desired.RecognizableWeightScaler;
import org.bolabaden.outrider.apply.haproxy.desired.ServiceToHaproxyMapping;
import org.bolabaden.outrider.apply.haproxy.desired.UserHaproxyConfig;
import org.bolabaden.outrider.apply.haproxy.socket.ActualState;
import org.bolabaden.outrider.apply.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.apply.haproxy.socket.ServerRef;
import org.bolabaden.outrider.apply.haproxy.socket.ServerState;
import org.bolabaden.outrider.plan.ServerPlan.Admin;
import org.bolabaden.outrider.plan.ServerStateChangeOptions.Order;

/**
 * Records our changes to servers that a user wrote by hand, because we undo only our own changes. A drain, maintenance
 * or weight that an operator set is left to the operator. Confined to the reconcile loop's thread.
 */
final class OutriderOverrideTracker {
    private final boolean rendersFiles;
    private final Map<ServerRef, OutriderServerOverride> changes = new HashMap<>();
    // The servers in maintenance at a start without a record. Earlier releases kept replicas there, and saved nothing.
    private final Set<ServerRef> unexplained = new HashSet<>();
    // The servers that were marked down at an upgrade. Earlier releases paused their checks for that, and saved
    // nothing.
    private final Set<ServerRef> unexplainedMarks = new HashSet<>();
    private UserHaproxyConfig userFiles = UserHaproxyConfig.NONE;

    /**
     * Creates an empty record of changes.
     *
     * @param rendersFiles whether HAProxy's file may come from a template; {@code disabled} in it is then our verdict
     */
    OutriderOverrideTracker(boolean rendersFiles) {
        this.rendersFiles = rendersFiles;
    }

    /** Returns true if the server's backend may come from a template. */
    boolean isRendered(ServerRef server) {
        return rendersFiles && !userFiles.has(server.backend());
    }

    UserHaproxyConfig userFiles() {
        return userFiles;
    }

    void follow(UserHaproxyConfig files) {
        userFiles = files;
    }

    OutriderServerOverride of(ServerRef server) {
        return changes.getOrDefault(server, OutriderServerOverride.NONE);
    }

    private void change(ServerRef server, UnaryOperator<OutriderServerOverride> how) {
        OutriderServerOverride next = how.apply(of(server));
        if (next.isNothing()) {
            changes.remove(server);
        } else {
            changes.put(server, next);
        }
    }

    /** Returns the changes to the servers of hand-written backends. */
    Map<ServerRef, OutriderServerOverride> handWritten() {
        return changes.entrySet().stream()
                .filter(one -> !one.getValue().owner().isEmpty())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Takes over the record of the previous process, at the first reading of HAProxy. */
    void restore(Optional<Map<ServerRef, OutriderServerOverride>> saved, ActualState actual) {
        saved.ifPresentOrElse(
                changes::putAll,
                () -> actual.servers().values().stream()
                        .filter(server -> server.admin() == Admin.MAINT && !server.disabledInFile())
                        .forEach(server -> unexplained.add(server.ref())));
    }

    /** Records a command that HAProxy has carried out. */
    void accepted(RuntimeApiCommand command) {
        change(command.server(), before -> switch (command) {
            case RuntimeApiCommand.SetState set -> before.withAdmin(set.admin());
            // An added server is in maintenance until we make it ready.
            case RuntimeApiCommand.AddServer _ -> before.withAdmin(Admin.MAINT);
            case RuntimeApiCommand.SetWeight set ->
                before.withWeight(Optional.of(set.weight().value()));
            case RuntimeApiCommand.SetFullWeight set ->
                before.withWeight(set.full() ? Optional.empty() : Optional.of(0));
            case RuntimeApiCommand.HealthDown _ -> before.withDown(true);
            case RuntimeApiCommand.HealthUp _ -> before.withDown(false);
            case RuntimeApiCommand.DeleteServer _ -> OutriderServerOverride.NONE;
            default -> before;
        });
    }

    /** Forgets the changes that a full reading of HAProxy no longer shows. */
    void observe(ActualState actual) {
        unexplainedMarks.removeIf(
                ref -> actual.server(ref).filter(ServerState::markedDown).isEmpty());
        for (ServerRef ref : List.copyOf(changes.keySet())) {
            change(ref, before -> actual.server(ref).map(before::stillIn).orElse(OutriderServerOverride.NONE));
        }
    }

    /** Records whether the server is down by our verdict, so that we may mark it up when that ends. */
    void setDown(ServerRef server, boolean down) {
        change(server, before -> before.withDown(down));
    }

    /**
     * Records a drain or a weight that agrees with the plan as ours, since the process that set it may have died
     * before it saved its record.
     */
    void inherit(DesiredState desired, ActualState actual) {
        for (DesiredState.Pool pool : desired.pools()) {
            if (pool.handWritten()) {
                inheritReplicas(pool);
                pool.servers().forEach(server -> actual.server(server.ref()).ifPresent(now -> inherit(server, now)));
                pool.unlisted().keySet().forEach(ref -> own(ref, pool.servers().getFirst()));
            }
        }
    }

    private void inherit(DesiredState.Server server, ServerState now) {
        if (server.admin() == Admin.DRAIN && now.admin() == Admin.DRAIN) {
            change(now.ref(), before -> before.withAdmin(Admin.DRAIN));
        }
        boolean agrees = server.ready()
                && !server.is(Order.SERVE_AS_IF_UP)
                && server.weight().value() == now.weight();
        if ((agrees && now.weight() != now.initialWeight()) || RecognizableWeightScaler.isMarked(now)) {
            adoptWeight(now);
        }
        own(now.ref(), server);
    }

    private void own(ServerRef ref, DesiredState.Server owner) {
        changes.computeIfPresent(
                ref, (_, before) -> before.withOwner(owner.backend().toString()));
    }

    /** Takes maintenance for an earlier release's if it leaves a single-primary pool one server at most. */
    private void inheritReplicas(DesiredState.Pool pool) {
        if (!pool.singlePrimary() || unexplained.isEmpty()) {
            return;
        }
        List<ServerRef> out = pool.servers().stream()
                .map(DesiredState.Server::ref)
                .filter(unexplained::contains)
                .toList();
        if (out.size() >= pool.servers().size() - 1) {
            out.forEach(unexplained::remove);
            out.forEach(ref -> change(ref, before -> before.withAdmin(Admin.MAINT)));
        }
    }

    /**
     * Records every maintenance state and zero weight in HAProxy as set by Outrider, so that it may undo them. An
     * earlier release set them on dead servers and on servers of other nodes.
     */
    void inheritAll(ActualState actual) {
        actual.servers().forEach((ref, server) -> {
            if (server.weight() == 0) {
                change(ref, before -> before.withWeight(Optional.of(0)));
            }
            if (server.admin() == Admin.MAINT) {
                change(ref, before -> before.withAdmin(Admin.MAINT));
            }
        });
    }

    /**
     * Takes over the states and weights in the user's backends that an earlier release ruled because of their servers'
     * names.
     */
    void inheritByNames(ActualState actual) {
        actual.servers().values().stream()
                .filter(ServerState::markedDown)
                .forEach(server -> unexplainedMarks.add(server.ref()));
        actual.byBackend().forEach((backend, servers) -> {
            if (userFiles.has(backend)) {
                servers.stream()
                        .filter(now -> ServiceToHaproxyMapping.isOurs(now.ref().server()) && !now.disabledInFile())
                        .forEach(now -> change(
                                now.ref(),
                                before -> before.withAdmin(now.admin())
                                        .withWeight(Optional.of(now.weight()))
                                        .stillIn(now)));
            }
        });
    }

    /** Returns true if an Outrider may have marked the server down, although no record says so. */
    boolean mayHaveMarked(ServerRef server) {
        return unexplainedMarks.contains(server) || !userFiles.has(server.backend()) || userFiles.isOutriders(server);
    }

    /** Returns true if we took the server out ourselves, and so may make it ready again. */
    boolean mayMakeReady(ServerState server) {
        return of(server.ref()).admin() == server.admin() || (isRendered(server.ref()) && server.disabledInFile());
    }

    /** Returns true if the weight is neither the file's nor ours. An agent-check keeps setting the weight itself. */
    boolean hasForeignWeight(ServerState server) {
        return server.agentConfigured() || (server.weight() != server.initialWeight() && !hasOurWeight(server));
    }

    /** Returns the servers whose weights an operator or an agent has set. */
    Set<ServerRef> foreignWeights(ActualState actual) {
        return actual.servers().values().stream()
                .filter(this::hasForeignWeight)
                .map(ServerState::ref)
                .collect(Collectors.toSet());
    }

    /** A script that has saved our mark, and sets it again later, means the full weight by it. */
    boolean hasOurWeight(ServerState server) {
        return of(server.ref()).weight().equals(Optional.of(server.weight()))
                || RecognizableWeightScaler.isMarked(server);
    }

    /** Records the server's present weight as ours. */
    void adoptWeight(ServerState server) {
        change(server.ref(), before -> before.withWeight(Optional.of(server.weight())));
    }

    /** Returns the commands that undo our weights in the user's own file, backend by backend. */
    List<RuntimeApiCommand> weightResets(ActualState actual) {
        return handWritten().keySet().stream()
                .filter(ref -> !isRendered(ref))
                .flatMap(ref -> actual.server(ref).stream())
                .filter(now -> now.weight() > 0 && hasOurWeight(now))
                .map(ServerState::ref)
                .sorted(Comparator.comparing(ServerRef::toString))
                .<RuntimeApiCommand>map(ref -> new RuntimeApiCommand.SetFullWeight(ref, true))
                .toList();
    }
}
