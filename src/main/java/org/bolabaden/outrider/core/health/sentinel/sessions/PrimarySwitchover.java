package org.bolabaden.outrider.core.health.sentinel.sessions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.decision.Handover;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.core.health.sentinel.replies.ReplyParser;
import org.bolabaden.outrider.support.names.Endpoint;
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
 *   <li>the sentinels fail over, and the {@link Handover} goes as for any other failover.
 * </ol>
 *
 * <p>A primary that cannot be paused is moved without the pause, with a warning. Blocks.
 *
 * @param replaced says whether the Sentinels name another primary, which is offered
 * @param unsafe is told why writes may be lost
 */
public record PrimarySwitchover(OldPrimary old, BooleanSupplier replaced, Consumer<String> unsafe) {
    // How long to wait for all replicas to connect. A restarted former primary reports the role master for ten seconds,
    // and must then synchronise.
    private static final Duration MAX_CONNECTING = Duration.ofSeconds(20);
    // The wait is short, because Sentinels take a primary that is paused for down-after-milliseconds for dead.
    private static final Duration MAX_CATCHING_UP = Duration.ofSeconds(1);
    private static final Duration MAX_FAILOVER = Duration.ofSeconds(30);
    // The pause of writes is renewed at each poll, so that it ends soon if this process dies.
    private static final Duration PAUSE = Duration.ofSeconds(5);
    private static final Duration MAX_REQUEST = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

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
        List<Endpoint> replicas = new ArrayList<>();
        for (Endpoint server : old.service().listed().keySet()) {
            // A server that does not answer is skipped: it could not be proven to be the primary either.
            if (!server.equals(old.address()) && role(server).isPresent()) {
                replicas.add(server);
            }
        }
        boolean paused = false;
        try {
            Optional<Endpoint> behind = awaitOffset(replicas, 0, forced ? Duration.ZERO : MAX_CONNECTING);
            paused = (behind.isEmpty() || forced) && pause();
            behind = paused ? awaitOffset(replicas, written(), MAX_CATCHING_UP) : behind;
            if (behind.isPresent()) {
                refuseUnless(forced, behind.get() + " does not have all writes of the primary " + old.address());
            }
            failOver(paused);
            return Optional.empty();
        } catch (Failed failed) {
            if (paused) {
                // If this command fails, the pause runs out by itself.
                tryAwait(old.ask(old.address(), "CLIENT", "UNPAUSE"));
            }
            return Optional.of(String.valueOf(failed.getMessage()));
        }
    }

    private void refuseUnless(boolean forced, String why) throws Failed {
        if (!forced) {
            throw new Failed(why + ", and the sentinels of " + old.service().service()
                    + " might promote it: wait until it has caught up, or stop it; a forced drain moves"
                    + " the primary anyway");
        }
        warn(why + "; the primary is switched anyway, because the drain was forced");
    }

    private boolean pause() throws InterruptedException {
        try {
            await(old.pause(PAUSE));
            return true;
        } catch (Failed refused) {
            warn("CLIENT PAUSE WRITE: " + refused.getMessage() + "; it needs Redis 6.2, and a user with +client|pause");
            return false;
        }
    }

    private long written() throws Failed, InterruptedException {
        return ReplyParser.offset(role(old.address()).orElse(List.of()))
                .orElseThrow(() -> new Failed(
                        "the primary " + old.address() + " does not report its replication offset: try again"));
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
                Thread.sleep(POLL_INTERVAL);
            }
        }
        return Optional.empty();
    }

    private boolean hasReached(Endpoint replica, long offset) throws InterruptedException {
        List<String> role = role(replica).orElse(List.of());
        return ReplyParser.role(role).orElse(null) instanceof RedisRole.Replica
                && ReplyParser.offset(role).orElse(-1) >= offset;
    }

    private void failOver(boolean paused) throws Failed, InterruptedException {
        ServiceName service = old.service().service();
        try {
            await(old.connector().failover(service));
        } catch (Failed refused) {
            throw new Failed("SENTINEL FAILOVER of " + service + ": " + refused.getMessage());
        }
        Deadline deadline = Deadline.after(MAX_FAILOVER);
        while (!replaced.getAsBoolean()) {
            if (deadline.hasPassed()) {
                throw new Failed("its sentinels have begun a failover of " + service
                        + ", and no new primary is confirmed after " + MAX_FAILOVER.toSeconds()
                        + " s: look at 'outrider failovers'");
            }
            if (paused) {
                tryAwait(old.pauseIfMaster(PAUSE));
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private void warn(String why) {
        unsafe.accept("acknowledged writes may be lost: " + why);
    }

    private Optional<List<String>> role(Endpoint server) throws InterruptedException {
        return tryAwait(old.ask(server, "ROLE")).map(Reply::words);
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
