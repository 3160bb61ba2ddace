package org.bolabaden.outrider.apply.haproxy;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.plan.ServerPlan.Admin;

/**
 * Records our changes to servers that a user wrote by hand, because we undo only our own changes. A drain, maintenance
 * or weight that an operator set is left to the operator. Confined to the applier's thread.
 */
final class OwnServerChanges {
    // Stands for a weight of 100 %, which is the server's weight in its file.
    private static final int WHOLE = -1;

    private final boolean rendersFiles;
    private final Set<ServerRef> taken = new HashSet<>();
    // The weight that we last gave each server.
    private final Map<ServerRef, Integer> weighed = new HashMap<>();
    private final Set<Command> resuming = new LinkedHashSet<>();

    /**
     * Creates an empty record of changes.
     *
     * @param rendersFiles whether HAProxy's file may come from a template; {@code disabled} in it is then our verdict
     */
    OwnServerChanges(boolean rendersFiles) {
        this.rendersFiles = rendersFiles;
    }

    /** Forgets the checks that we paused, since a new worker starts with all configured checks on. */
    void forgetPauses() {
        resuming.clear();
    }

    /** Returns the commands that resume the checks that we have paused. */
    List<Command> resuming() {
        return List.copyOf(resuming);
    }

    /** Records a command that HAProxy has carried out. */
    void accepted(Command command) {
        switch (command) {
            case Command.SetState set when set.admin() == Admin.DRAIN -> taken.add(set.server());
            case Command.SetState set when set.admin() == Admin.READY -> taken.remove(set.server());
            // An added server is in maintenance until we make it ready.
            case Command.AddServer add -> taken.add(add.server());
            case Command.SetWeight set -> weighed.put(set.server(), set.weight().value());
            case Command.SetFullWeight set -> weighed.put(set.server(), set.full() ? WHOLE : 0);
            case Command.DisableHealth off -> resuming.add(new Command.EnableHealth(off.server()));
            case Command.DisableAgent off -> resuming.add(new Command.EnableAgent(off.server()));
            case Command.EnableHealth on -> resuming.remove(on);
            case Command.EnableAgent on -> resuming.remove(on);
            case Command.DeleteServer gone -> forget(gone.server());
            default -> {
                // Other commands need no record here, since HAProxy's state shows their effect.
            }
        }
    }

    private void forget(ServerRef server) {
        taken.remove(server);
        weighed.remove(server);
        resuming.removeIf(command -> command.server().equals(server));
    }

    /**
     * Records hand-written servers that are drained or marked down in agreement with the plan as changed by Outrider,
     * so that it may undo that later. An earlier Outrider process may have set those states.
     */
    void inherit(DesiredState desired, ActualState actual) {
        desired.pools().stream()
                .filter(DesiredState.Pool::handWritten)
                .flatMap(pool -> pool.servers().stream())
                .forEach(server -> actual.server(server.ref()).ifPresent(now -> inherit(server, now)));
    }

    private void inherit(DesiredState.Server server, ServerState now) {
        if (server.admin() == Admin.DRAIN && now.admin() == Admin.DRAIN) {
            taken.add(server.ref());
        } else if (server.admin() == Admin.MAINT && now.markedDown()) {
            if (now.agentConfigured()) {
                resuming.add(new Command.EnableAgent(server.ref()));
            }
            if (now.checkConfigured()) {
                resuming.add(new Command.EnableHealth(server.ref()));
            }
        }
    }

    /**
     * Records every maintenance state and zero weight in HAProxy as set by Outrider, so that it may undo them. An
     * earlier release set them on dead servers and on servers of other nodes.
     */
    void inheritAll(ActualState actual) {
        actual.servers().values().stream()
                .filter(server -> server.weight() == 0)
                .forEach(server -> weighed.put(server.ref(), 0));
        actual.servers().values().stream()
                .filter(server -> server.admin() == Admin.MAINT)
                .forEach(server -> taken.add(server.ref()));
    }

    /** Returns true if we took the server out ourselves, and so may make it ready again. */
    boolean mayMakeReady(ServerState server) {
        return taken.contains(server.ref()) || (rendersFiles && server.disabledInFile());
    }

    /**
     * Returns true if we may give the server the wanted weight. A weight that is neither the file's nor our last one is
     * the operator's, and so is a weight of 0 from before our start. An agent-check keeps setting the weight itself.
     */
    boolean mayWeigh(ServerState server, int wanted) {
        Integer ours = weighed.get(server.ref());
        int weight = server.weight();
        if (server.agentConfigured()) {
            return false;
        }
        if (weight == server.initialWeight()) {
            return wanted != weight;
        }
        return ours == null ? weight != 0 && wanted != server.initialWeight() : weight == ours;
    }
}
