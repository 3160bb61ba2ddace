package org.bolabaden.outrider.core.haproxy.sync;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;

/**
 * Commands that HAProxy refused: reported once, and not sent again before the next full pass, however often plans
 * change in between.
 */
public final class RejectedCommands {
    // HAProxy's refusal to delete a server that still has sessions. It is expected, and so is not reported.
    private static final String STILL_CONNECTED = "still has connections";

    // During a reload, the old worker has disabled its proxies, and the new one may have a server from its file
    // already.
    // So these refusals are reported only when they are repeated at the next full pass.
    private static final List<String> OF_A_RELOAD = List.of("Proxy is disabled", "Already exists a server");

    private final EventSink events;
    private final Set<RuntimeApiCommand> excused = new HashSet<>();
    private final Set<RuntimeApiCommand> reported = new HashSet<>();
    private final Map<RuntimeApiCommand, String> pending = new HashMap<>();

    public RejectedCommands(EventSink events) {
        this.events = events;
    }

    /** Returns true if HAProxy refused the command since the last full pass. */
    boolean holds(RuntimeApiCommand command) {
        return pending.containsKey(command);
    }

    /** Returns true if HAProxy refused the command at some time and has not accepted it since. */
    boolean known(RuntimeApiCommand command) {
        return reported.contains(command);
    }

    public void refused(RuntimeApiCommand command, String text) {
        pending.put(command, text);
        if (OF_A_RELOAD.stream().anyMatch(text::contains) && excused.add(command)) {
            return;
        }
        if (reported.add(command) && !text.contains(STILL_CONNECTED)) {
            boolean added = command instanceof RuntimeApiCommand.AddServer;
            Event event = Event.warn(added ? "server_not_added" : "haproxy_command_failed")
                    .reason("'" + command.line() + "': " + text + remedy(command));
            events.emit(command.server().in(event, Optional.empty()));
        }
    }

    private static String remedy(RuntimeApiCommand command) {
        return command instanceof RuntimeApiCommand.AddServer add
                ? "; write '" + add.configured() + "' into backend "
                        + add.server().backend() + " in haproxy.cfg, and reload HAProxy"
                : "";
    }

    void accepted(RuntimeApiCommand command) {
        pending.remove(command);
        reported.remove(command);
        excused.remove(command);
    }

    /** Lets every refused command be tried again in a new full pass, and forgets those that were no longer sent. */
    void retry() {
        reported.retainAll(pending.keySet());
        excused.retainAll(pending.keySet());
        pending.clear();
    }

    /** Forgets all refusals, because they do not apply to a new worker. */
    void forget() {
        pending.clear();
        reported.clear();
        excused.clear();
    }
}
