package org.bolabaden.outrider.core.haproxy.sync;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.CurrentWorkerSessions;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.AddServer;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.CountSessions;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand.SetWeight;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeReply;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.haproxy.socket.Ticker;
import org.bolabaden.outrider.core.haproxy.socket.UnreadableReplyException;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;

/**
 * Sends commands, and keeps what HAProxy's replies tell and no reading shows, such as a static algorithm. Confined to
 * the reconcile loop's thread.
 */
final class CommandSender {
    private final RuntimeSocket socket;
    private final ReconcileMetricsListener listener;
    private final RejectedCommands rejected;
    private final AddServerCommandBuilder additions;
    private final ServerRecords records;
    private final Ticker ticker;
    // A busy HAProxy may carry these out after our timeout.
    private final Set<RuntimeApiCommand> unanswered = new HashSet<>();
    private final Map<ServerRef, Integer> counted = new HashMap<>();
    private final Set<String> fixedWeights = new HashSet<>();
    // The servers whose checks we have paused while they are being removed.
    private final Set<ServerRef> paused = new HashSet<>();
    // The backup servers that we added. The table of states does not show them, and statistics are read only at times.
    private final Set<ServerRef> addedBackups = new HashSet<>();

    CommandSender(
            RuntimeSocket socket,
            ReconcileMetricsListener listener,
            RejectedCommands rejected,
            AddServerCommandBuilder additions,
            ServerRecords records,
            Ticker ticker) {
        this.socket = socket;
        this.listener = listener;
        this.rejected = rejected;
        this.additions = additions;
        this.records = records;
        this.ticker = ticker;
    }

    Set<String> fixedWeights() {
        return fixedWeights;
    }

    Set<ServerRef> addedBackups() {
        return addedBackups;
    }

    /** Returns the sessions that were counted since {@link #beginCount()}. */
    Map<ServerRef, Integer> counted() {
        return counted;
    }

    void beginCount() {
        counted.clear();
    }

    /** Returns the commands that resume the checks which we have paused. */
    List<RuntimeApiCommand> resumptions() {
        return paused.stream()
                .<RuntimeApiCommand>map(RuntimeApiCommand.EnableHealth::new)
                .toList();
    }

    /** Notes a full reading, after which the refused commands are tried again. */
    void readInFull() {
        rejected.retry();
        additions.retry();
        addedBackups.clear();
    }

    void workerChanged() {
        paused.clear();
        rejected.forget();
        fixedWeights.clear();
    }

    /** Records the unanswered commands whose effect this reading shows. */
    void confirm(ActualState actual) {
        unanswered.stream()
                .filter(command -> actual.server(command.server())
                        .filter(now -> shows(now, command))
                        .isPresent())
                .forEach(this::carriedOut);
        unanswered.clear();
    }

    private static boolean shows(ServerState now, RuntimeApiCommand command) {
        return switch (command) {
            case SetWeight set -> now.weight() == set.weight().value();
            case RuntimeApiCommand.SetState set -> now.admin() == set.admin();
            case RuntimeApiCommand.HealthDown _ -> now.operational() == 0;
            default -> false;
        };
    }

    private void carriedOut(RuntimeApiCommand command) {
        records.take(command.server(), new ServerEvent.Accepted(command, ticker.nanos()));
    }

    /** Sends the additions first, and then the commands for the servers that exist. */
    void send(List<RuntimeApiCommand> todo, ActualState last) throws IOException {
        try {
            exchange(todo, last);
        } catch (IOException silent) {
            unanswered.addAll(todo);
            throw silent;
        }
    }

    private void exchange(List<RuntimeApiCommand> todo, ActualState last) throws IOException {
        for (RuntimeApiCommand command : todo) {
            if (endsAWait(command, last)) {
                new CurrentWorkerSessions(socket).cutUnheard(command.server().backend());
            }
        }
        int refused = 0;
        Set<ServerRef> absent = new HashSet<>();
        List<RuntimeApiCommand> additions =
                todo.stream().filter(command -> command instanceof AddServer).toList();
        refused += takeReplies(additions, socket.send(additions), absent, last);
        List<RuntimeApiCommand> present = todo.stream()
                .filter(command -> !(command instanceof AddServer) && !absent.contains(command.server()))
                .toList();
        List<RuntimeApiCommand> rest = this.additions.sparing(absent, present);
        refused += takeReplies(rest, socket.send(rest), absent, last);
        listener.commands(additions.size() + rest.size() - refused, refused);
    }

    private static boolean endsAWait(RuntimeApiCommand command, ActualState last) {
        return command.equals(new RuntimeApiCommand.SetState(command.server(), Admin.READY))
                && last.serverStats().containsKey(new ServerRef(command.server().backend(), ServerRef.WAITING));
    }

    private int takeReplies(
            List<RuntimeApiCommand> commands, List<RuntimeReply> replies, Set<ServerRef> absent, ActualState last)
            throws UnreadableReplyException {
        int refused = 0;
        for (int i = 0; i < commands.size(); i++) {
            RuntimeReply reply = replies.get(i);
            if (reply.accepted()) {
                accepted(commands.get(i), reply.text(), last);
            } else {
                refused++;
                refused(commands.get(i), reply.text(), absent);
            }
        }
        return refused;
    }

    private void accepted(RuntimeApiCommand command, String text, ActualState last) throws UnreadableReplyException {
        rejected.accepted(command);
        carriedOut(command);
        if (command instanceof AddServer add && add.backup()) {
            addedBackups.add(add.server());
        } else if (command instanceof RuntimeApiCommand.DisableHealth) {
            paused.add(command.server());
        } else if (command instanceof RuntimeApiCommand.EnableHealth
                || command instanceof RuntimeApiCommand.DeleteServer) {
            paused.remove(command.server());
        } else if (command instanceof CountSessions) {
            Map<ServerRef, Integer> sessions = CurrentWorkerSessions.count(text);
            counted.putAll(sessions.isEmpty() ? lastCounted(command.server().backend(), last) : sessions);
        }
    }

    /**
     * Returns the backend's session counts from the last full reading. They are needed when a frontend has the same
     * name, since HAProxy then does not report the backend by name.
     */
    private static Map<ServerRef, Integer> lastCounted(String backend, ActualState last) {
        Map<ServerRef, Integer> sessions = new HashMap<>();
        last.serverStats().forEach((server, row) -> {
            if (server.backend().equals(backend)) {
                sessions.put(server, (int) Math.min(row.sessions(), Integer.MAX_VALUE));
            }
        });
        return sessions;
    }

    private void refused(RuntimeApiCommand command, String text, Set<ServerRef> absent) {
        if (command instanceof SetWeight && text.contains("static LB algorithm")) {
            // This backend's algorithm accepts only weights of 0 % or 100 %. Remember that for the next attempt.
            fixedWeights.add(command.server().backend());
            return;
        }
        if (text.contains("tracking server")) {
            records.take(command.server(), new ServerEvent.Tracks());
            return;
        }
        rejected.refused(command, text);
        if (command instanceof AddServer) {
            absent.add(command.server());
        }
    }
}
