package org.bolabaden.outrider.health.sentinel.sessions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.bolabaden.outrider.health.sentinel.decision.SinglePrimaryService;
import org.bolabaden.outrider.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.health.sentinel.replies.ReplyParser;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.redis.ConnectionError;
import org.bolabaden.outrider.support.redis.Reply;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * A planned move of a primary that loses no acknowledged write. After a bare {@code SENTINEL FAILOVER} the old primary
 * takes writes for ten seconds, and drops them when it becomes a replica. So, in this order:
 *
 * <ol>
 *   <li>every other server that answers is a connected replica, for the sentinels may choose any of them;
 *   <li>the primary holds writes back ({@code CLIENT PAUSE WRITE}), and the replicas reach its offset;
 *   <li>the sentinels fail over, and the new primary is proven as usual;
 *   <li>the old one is made its replica, and its clients are cut: what was held back fails unanswered.
 * </ol>
 *
 * <p>A primary that cannot be paused is moved without the pause, with a warning. Blocks; one
 * instance for one move.
 */
public final class PrimarySwitchover {
    // How long to wait for all replicas to connect. A restarted former primary reports the role master for ten seconds,
    // and must then synchronise.
    private static final Duration MAX_CONNECTING = Duration.ofSeconds(20);
    // The wait is short, because Sentinels take a primary that is paused for down-after-milliseconds for dead.
    private static final Duration MAX_CATCHING_UP = Duration.ofSeconds(1);
    private static final Duration MAX_FAILOVER = Duration.ofSeconds(30);
    // The pause of writes is renewed at each poll, so that it ends soon if this process dies.
    private static final Duration PAUSE = Duration.ofSeconds(5);
    private static final Duration MAX_REQUEST = Duration.ofSeconds(5);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final SentinelConnector connector;
    private final SinglePrimaryService service;
    private final Endpoint old;
    private final OldPrimary commands;
    private final Supplier<Optional<Endpoint>> offered;
    private final EventSink events;
    private final Consumer<String> unsafe;
    private boolean paused;

    /**
     * Prepares one move of a primary.
     *
     * @param offered supplies the address of the primary that is proven now
     */
    public PrimarySwitchover(
            SentinelConnector connector,
            SinglePrimaryService service,
            Endpoint old,
            Supplier<Optional<Endpoint>> offered,
            EventSink events,
            Consumer<String> unsafe) {
        this.unsafe = unsafe;
        this.connector = connector;
        this.service = service;
        this.old = old;
        this.commands = new OldPrimary(connector, service, old);
        this.offered = offered;
        this.events = events;
    }

    /** A server did not answer, or refused; or the move cannot go on. */
    private static final class Failed extends Exception {
        private static final long serialVersionUID = 1L;

        Failed(String why) {
            super(why, null, false, false);
        }
    }

    /**
     * Moves the primary to another server.
     *
     * @param forced whether to move even while a replica lacks writes
     * @return why the move failed; empty if another primary is proven
     */
    public Optional<String> run(boolean forced) throws InterruptedException {
        try {
            holdWrites(forced);
            failOver();
            demote(awaitNext());
            return Optional.empty();
        } catch (Failed failed) {
            return Optional.of(String.valueOf(failed.getMessage()));
        } finally {
            if (paused) {
                // If this command fails, the pause runs out by itself.
                tryAwait(commands.resume());
            }
        }
    }

    private void holdWrites(boolean forced) throws Failed, InterruptedException {
        List<Endpoint> replicas = new ArrayList<>();
        for (Endpoint server : service.listed().keySet()) {
            // A server that does not answer is skipped: it could not be proven to be the primary either.
            if (!server.equals(old) && role(server).isPresent()) {
                replicas.add(server);
            }
        }
        Optional<Endpoint> behind = awaitOffset(replicas, 0, forced ? Duration.ZERO : MAX_CONNECTING);
        if (behind.isEmpty() || forced) {
            OptionalLong offset = pause();
            if (offset.isEmpty()) {
                return;
            }
            behind = awaitOffset(replicas, offset.getAsLong(), MAX_CATCHING_UP);
        }
        if (behind.isPresent()) {
            String why = behind.get() + " does not have all writes of the primary " + old;
            if (!forced) {
                throw new Failed(why + ", and the sentinels of " + service.service()
                        + " might promote it: wait until it has caught up, or stop it; a forced drain moves"
                        + " the primary anyway");
            }
            warn(why + "; the primary is switched anyway, because the drain was forced");
        }
    }

    /** Pauses writes and returns the primary's offset, or empty if the primary cannot be paused. */
    private OptionalLong pause() throws Failed, InterruptedException {
        try {
            await(commands.pause(PAUSE));
        } catch (Failed refused) {
            warn("CLIENT PAUSE WRITE: " + refused.getMessage() + "; it needs Redis 6.2, and a user with +client|pause");
            return OptionalLong.empty();
        }
        paused = true;
        OptionalLong offset = role(old).map(PrimarySwitchover::offset).orElse(OptionalLong.empty());
        if (offset.isEmpty()) {
            throw new Failed("the primary " + old + " does not report its replication offset: try again");
        }
        return offset;
    }

    private static OptionalLong offset(Reply role) {
        return ReplyParser.offset(role.words());
    }

    /** Waits for the replicas, and returns the first one that is not connected and at this offset in time. */
    private Optional<Endpoint> awaitOffset(List<Endpoint> replicas, long offset, Duration within)
            throws InterruptedException {
        Deadline deadline = Deadline.after(within);
        for (Endpoint replica : replicas) {
            while (!hasReached(replica, offset)) {
                if (deadline.hasPassed()) {
                    return Optional.of(replica);
                }
                rest();
            }
        }
        return Optional.empty();
    }

    private boolean hasReached(Endpoint replica, long offset) throws InterruptedException {
        return role(replica)
                .filter(role -> ReplyParser.role(role.words()).orElse(null) instanceof RedisRole.Replica)
                .filter(role -> offset(role).orElse(-1) >= offset)
                .isPresent();
    }

    private void failOver() throws Failed, InterruptedException {
        renewPause();
        try {
            await(connector.failover(service.service()));
        } catch (Failed refused) {
            throw new Failed("SENTINEL FAILOVER of " + service.service() + ": " + refused.getMessage());
        }
    }

    private Endpoint awaitNext() throws Failed, InterruptedException {
        Deadline deadline = Deadline.after(MAX_FAILOVER);
        while (!deadline.hasPassed()) {
            Optional<Endpoint> next = offered.get().filter(primary -> !primary.equals(old));
            if (next.isPresent()) {
                return next.get();
            }
            rest();
        }
        throw new Failed("its sentinels have begun a failover of " + service.service()
                + ", and no new primary is confirmed after " + MAX_FAILOVER.toSeconds()
                + " s: look at 'outrider failovers'");
    }

    /**
     * Makes the old primary a replica and cuts its clients. The Sentinels skip both once it follows the new primary.
     */
    private void demote(Endpoint next) throws InterruptedException {
        if (!paused) {
            return;
        }
        // The demotion ends the pause if that is safe.
        paused = false;
        tryAwait(commands.demote(next).whenComplete((_, failed) -> {
            if (failed != null) {
                warn(commands.notDemoted(failed));
            }
        }));
    }

    private void rest() throws InterruptedException {
        Thread.sleep(POLL_INTERVAL);
        renewPause();
    }

    private void renewPause() throws InterruptedException {
        if (paused) {
            tryAwait(commands.pause(PAUSE));
        }
    }

    private void warn(String why) {
        String warning = "acknowledged writes may be lost: " + why;
        unsafe.accept(warning);
        events.emit(Event.warn("primary_move_unsafe")
                .service(service.service().value())
                .backend(old)
                .reason(warning));
    }

    private Optional<Reply> role(Endpoint server) throws InterruptedException {
        return tryAwait(connector.use(
                RolePollingSessions.target(service.source(), server).orElseThrow(),
                connection -> connection.ask(RESPONSE_TIMEOUT, "ROLE")));
    }

    private static <T> Optional<T> tryAwait(CompletionStage<T> response) throws InterruptedException {
        try {
            return Optional.ofNullable(await(response));
        } catch (Failed silent) {
            return Optional.empty();
        }
    }

    private static <T> T await(CompletionStage<T> response) throws Failed, InterruptedException {
        try {
            return response.toCompletableFuture().get(MAX_REQUEST.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failed) {
            throw new Failed(
                    ConnectionError.why(Optional.ofNullable(failed.getCause()).orElse(failed)));
        } catch (TimeoutException silent) {
            throw new Failed("no answer within " + MAX_REQUEST.toSeconds() + " s");
        }
    }
}
