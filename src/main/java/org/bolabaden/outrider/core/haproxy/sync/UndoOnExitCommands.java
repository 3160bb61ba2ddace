package org.bolabaden.outrider.core.haproxy.sync;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.PersistentConnection;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.socket.SocketFileDiagnostics;
import org.bolabaden.outrider.core.haproxy.socket.Ticker;
import org.bolabaden.outrider.core.haproxy.socket.UnreadableReplyException;
import org.jspecify.annotations.Nullable;

/**
 * Leaves commands with HAProxy that it carries out when Outrider's process ends, even by {@code kill -9}. They undo the
 * changes that no check of HAProxy's would undo.
 *
 * <p>One connection stays open with the line {@code wait 20d; COMMANDS}. When the kernel closes it, HAProxy 3.2 and
 * later end the wait and run the rest. {@code shutdown session} on another connection withdraws the line without
 * running it. HAProxy 3.0 goes on waiting, and 2.6 has no {@code wait}. A TCP socket is not used, because a firewall
 * that ends an idle connection would let replicas in under a running Outrider. Nor is a socket whose {@code maxconn}
 * leaves no connection to spare. Confined to the reconcile loop's thread.
 */
final class UndoOnExitCommands implements AutoCloseable {
    // HAProxy's timers end at 24 days.
    private static final String WAIT = "20d";
    private static final long RENEWAL = Duration.ofDays(10).toNanos();
    // HAProxy does not tell a connection its id, so ours is found as the new one with that timeout.
    private static final Pattern OWN_SESSION =
            Pattern.compile("(?m)^(0x[0-9a-f]+): .* fe=GLOBAL .* age=[01]s .*rex=(?:20d|19d23h)");
    // The list of that many sessions has 3 MB. A longer one would delay the next failover.
    private static final int MAX_SESSIONS = 10_000;
    private static final long TIMEOUT = Duration.ofSeconds(5).toNanos();
    // One connection waits, one carries Outrider's other commands, and one is the operator's.
    private static final int MIN_FREE_SLOTS = 3;

    private record Armed(PersistentConnection connection, String session, List<RuntimeApiCommand> commands, long at) {}

    private final RuntimeSocket socket;
    private final Ticker ticker;
    private @Nullable Armed armed;
    private long retryAt;
    private long answeredAt;

    UndoOnExitCommands(RuntimeSocket socket, Ticker ticker) {
        this.socket = socket;
        this.ticker = ticker;
        this.retryAt = ticker.nanos();
    }

    /** Leaves these commands with HAProxy in place of the earlier ones, and returns those that it cannot take. */
    List<RuntimeApiCommand> leave(List<RuntimeApiCommand> commands, ActualState actual) throws IOException {
        long now = ticker.nanos();
        answeredAt = now;
        List<RuntimeApiCommand> fitting = commands.isEmpty()
                ? commands
                : RuntimeSocket.pack(commands, socket.maxLine()).getFirst();
        Armed last = armed;
        if (last != null
                && (!Set.copyOf(last.commands()).equals(Set.copyOf(fitting))
                        || now - last.at() > RENEWAL
                        || !last.connection().isWaiting())) {
            withdraw(last);
        }
        if (armed == null && !fitting.isEmpty() && now - retryAt >= 0 && canWait(actual)) {
            Optional<SocketFileDiagnostics> file = socket.file();
            if (file.isPresent() && (last != null || hasRoom(file.get().path(), now))) {
                arm(file.get().path(), fitting, now);
            }
        }
        return commands.subList(armed == null ? 0 : fitting.size(), commands.size());
    }

    /**
     * Leaves these commands too. That comes before the changes which they undo, since a kill may follow those at once.
     */
    void add(List<RuntimeApiCommand> more, ActualState actual) throws IOException {
        if (!more.isEmpty()) {
            Set<RuntimeApiCommand> all = new LinkedHashSet<>(armed == null ? List.of() : armed.commands());
            all.addAll(more);
            leave(List.copyOf(all), actual);
        }
    }

    private static boolean canWait(ActualState actual) {
        return actual.worker().isAtLeast(3, 2) && actual.sessions() <= MAX_SESSIONS;
    }

    private boolean hasRoom(Path file, long now) {
        try {
            if (SocketMaxconnProbe.areFree(file, MIN_FREE_SLOTS)) {
                return true;
            }
        } catch (IOException ignored) {
            // A socket that does not answer has no room either.
        }
        retryAt = now + TIMEOUT;
        return false;
    }

    /** The commands go last, so that a connection which fails before runs none of them. */
    private void arm(Path file, List<RuntimeApiCommand> commands, long now) throws IOException {
        PersistentConnection connection = new PersistentConnection();
        try {
            String session = ownSession(connection.begin(file, "set timeout cli " + WAIT + ";show sess"));
            connection.send("wait " + WAIT + ";"
                    + commands.stream().map(RuntimeApiCommand::line).collect(Collectors.joining(";")));
            armed = new Armed(connection, session, commands, now);
        } catch (IOException failed) {
            // Outrider goes on managing HAProxy. Until the next attempt, the status names the servers that would stay
            // out.
            connection.close();
            retryAt = now + TIMEOUT;
        }
    }

    private static String ownSession(String sessions) throws UnreadableReplyException {
        List<String> ids =
                OWN_SESSION.matcher(sessions).results().map(row -> row.group(1)).toList();
        if (ids.size() != 1) {
            throw new UnreadableReplyException("one session of Outrider's in 'show sess'", ids.toString());
        }
        return ids.getFirst();
    }

    private void withdraw(Armed last) throws IOException {
        // An id is an address in memory, which a client's session may have in a new worker.
        if (last.connection().isWaiting()
                && socket.request("show sess " + last.session()).contains("frontend=GLOBAL")) {
            socket.request("shutdown session " + last.session());
            last.connection().awaitEnd();
        }
        close();
    }

    /** Lets go of a HAProxy that has not answered for a while: one that stops gracefully waits for our connection. */
    void unanswered() {
        if (ticker.nanos() - answeredAt > TIMEOUT) {
            close();
        }
    }

    /** Closes the connection, upon which its worker carries the commands out. */
    @Override
    public void close() {
        if (armed != null) {
            armed.connection().close();
            armed = null;
        }
    }
}
