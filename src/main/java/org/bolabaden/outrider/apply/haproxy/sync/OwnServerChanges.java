package org.bolabaden.outrider.apply.haproxy.sync;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.bolabaden.outrider.apply.haproxy.desired.DesiredState;
import org.bolabaden.outrider.apply.haproxy.desired.ServerMapping;
import org.bolabaden.outrider.apply.haproxy.desired.UserFiles;
import org.bolabaden.outrider.apply.haproxy.socket.ActualState;
import org.bolabaden.outrider.apply.haproxy.socket.Command;
import org.bolabaden.outrider.apply.haproxy.socket.ServerRef;
import org.bolabaden.outrider.apply.haproxy.socket.ServerState;
import org.bolabaden.outrider.plan.ServerPlan.Admin;
import org.bolabaden.outrider.plan.ServerPlan.Caveat;

/**
 * Records our changes to servers that a user wrote by hand, because we undo only our own changes. A drain, maintenance
 * or weight that an operator set is left to the operator. Confined to the applier's thread.
 */
final class OwnServerChanges {
    private final boolean rendersFiles;
    private final Map<ServerRef, OwnChange> changes = new HashMap<>();
    // The servers in maintenance at a start without a record. Earlier releases kept replicas there, and saved nothing.
    private final Set<ServerRef> unexplained = new HashSet<>();
    private UserFiles userFiles = UserFiles.NONE;

    /**
     * Creates an empty record of changes.
     *
     * @param rendersFiles whether HAProxy's file may come from a template; {@code disabled} in it is then our verdict
     */
    OwnServerChanges(boolean rendersFiles) {
        this.rendersFiles = rendersFiles;
    }

    /** Returns true if the server's backend may come from a template. */
    boolean isRendered(ServerRef server) {
        return rendersFiles && !userFiles.has(server.backend());
    }

    UserFiles userFiles() {
        return userFiles;
    }

    void follow(UserFiles files) {
        userFiles = files;
    }

    OwnChange of(ServerRef server) {
        return changes.getOrDefault(server, OwnChange.NONE);
    }

    private void change(ServerRef server, UnaryOperator<OwnChange> how) {
        OwnChange next = how.apply(of(server));
        if (next.isNothing()) {
            changes.remove(server);
        } else {
            changes.put(server, next);
        }
    }

    /** Returns the changes to the servers of hand-written backends. */
    Map<ServerRef, OwnChange> handWritten() {
        return changes.entrySet().stream()
                .filter(one -> !one.getValue().owner().isEmpty())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Takes over the record of the previous process, at the first reading of HAProxy. */
    void restore(Optional<Map<ServerRef, OwnChange>> saved, ActualState found) {
        saved.ifPresentOrElse(
                changes::putAll,
                () -> found.servers().values().stream()
                        .filter(server -> server.admin() == Admin.MAINT && !server.disabledInFile())
                        .forEach(server -> unexplained.add(server.ref())));
    }

    /** Records a command that HAProxy has carried out. */
    void accepted(Command command) {
        change(command.server(), before -> switch (command) {
            case Command.SetState set -> before.withAdmin(set.admin());
            // An added server is in maintenance until we make it ready.
            case Command.AddServer _ -> before.withAdmin(Admin.MAINT);
            case Command.SetWeight set ->
                before.withWeight(Optional.of(set.weight().value()));
            case Command.SetFullWeight set -> before.withWeight(set.full() ? Optional.empty() : Optional.of(0));
            case Command.HealthDown _ -> before.withDown(true);
            case Command.HealthUp _ -> before.withDown(false);
            case Command.DeleteServer _ -> OwnChange.NONE;
            default -> before;
        });
    }

    /** Forgets the changes that a full reading of HAProxy no longer shows. */
    void observe(ActualState actual) {
        for (ServerRef ref : List.copyOf(changes.keySet())) {
            change(ref, before -> actual.server(ref).map(before::stillIn).orElse(OwnChange.NONE));
        }
    }

    /** Records whether the server is down by our verdict, so that we may mark it up when that ends. */
    void setDown(ServerRef server, boolean down) {
        change(server, before -> before.withDown(down));
    }

    /**
     * Records a drain or a weight of 0 that agrees with the plan as ours, since the process that set it may have died
     * before it saved its record.
     */
    void inherit(DesiredState desired, ActualState actual) {
        for (DesiredState.Pool pool : desired.pools()) {
            if (pool.handWritten()) {
                inheritReplicas(pool);
                pool.servers().forEach(server -> actual.server(server.ref()).ifPresent(now -> inherit(server, now)));
            }
        }
    }

    private void inherit(DesiredState.Server server, ServerState now) {
        if (server.admin() == Admin.DRAIN && now.admin() == Admin.DRAIN) {
            change(now.ref(), before -> before.withAdmin(Admin.DRAIN));
        }
        boolean weightless =
                server.ready() && !server.is(Caveat.AS_IF_UP) && server.weight().value() == 0;
        if (weightless && now.weight() == 0 && now.initialWeight() > 0) {
            change(now.ref(), before -> before.withWeight(Optional.of(0)));
        }
        changes.computeIfPresent(
                now.ref(), (ref, before) -> before.withOwner(server.backend().toString()));
    }

    /** Takes maintenance for an earlier release's if it leaves a single-primary pool one server at most. */
    private void inheritReplicas(DesiredState.Pool pool) {
        if (!pool.exclusive() || unexplained.isEmpty()) {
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

    /** Takes over the states and weights in the user's backends that an earlier release ruled because of their servers' names. */
    void inheritByNames(ActualState actual) {
        actual.byBackend().forEach((backend, servers) -> {
            if (userFiles.has(backend)) {
                servers.stream()
                        .filter(now -> ServerMapping.isOurs(now.ref().server()) && !now.disabledInFile())
                        .forEach(now -> change(
                                now.ref(),
                                before -> before.withAdmin(now.admin())
                                        .withWeight(Optional.of(now.weight()))
                                        .stillIn(now)));
            }
        });
    }

    /** Returns true if we took the server out ourselves, and so may make it ready again. */
    boolean mayMakeReady(ServerState server) {
        return of(server.ref()).admin() == server.admin() || (isRendered(server.ref()) && server.disabledInFile());
    }

    /**
     * Returns true if we may give the server the wanted weight. A weight that is neither the file's nor our last one is
     * the operator's, and so is a weight of 0 that we have no record of. An agent-check keeps setting the weight itself.
     */
    boolean mayWeigh(ServerState server, int wanted) {
        int weight = server.weight();
        if (server.agentConfigured()) {
            return false;
        }
        if (weight == server.initialWeight()) {
            return wanted != weight;
        }
        return of(server.ref())
                .weight()
                .map(ours -> ours == weight)
                .orElse(weight != 0 && wanted != server.initialWeight());
    }

    /** Returns the servers whose weights an operator or an agent has set. */
    Set<ServerRef> foreignWeights(ActualState actual) {
        return actual.servers().values().stream()
                .filter(server -> server.agentConfigured()
                        || (server.weight() != server.initialWeight() && !hasOurWeight(server)))
                .map(ServerState::ref)
                .collect(Collectors.toSet());
    }

    boolean hasOurWeight(ServerState server) {
        return of(server.ref()).weight().equals(Optional.of(server.weight()));
    }

    /** Returns the servers of the user's own file to which we have given a weight above 0. */
    List<ServerRef> weighed() {
        return handWritten().entrySet().stream()
                .filter(one -> one.getValue().weight().orElse(0) > 0 && !isRendered(one.getKey()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
