package org.bolabaden.outrider.core.health.sentinel.sessions;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.health.sentinel.decision.Handover;
import org.bolabaden.outrider.core.health.sentinel.decision.SinglePrimaryService;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.core.health.sentinel.replies.ReplyParser;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.redis.ConnectionError;
import org.bolabaden.outrider.support.redis.RedisConnection;
import org.bolabaden.outrider.support.redis.RedisErrorReplyException;
import org.bolabaden.outrider.support.redis.Reply;

/**
 * The commands for a primary that is being replaced. Any thread may call them, and none blocks.
 *
 * <p>The Sentinels cannot demote a paused primary: their hello is a {@code PUBLISH}, which the pause holds back with all
 * that they send after it.
 */
public record OldPrimary(SentinelConnector connector, SinglePrimaryService service, Endpoint address) {

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);
    // A paused primary goes on sending its replicas a PING, which is shorter than any write.
    private static final int PING_BYTES = 14;
    private static final Pattern BLOCKED = Pattern.compile("(?m)^id=(\\d+) .* flags=\\w*b.* cmd=(b[lrz]|xread|wait)");

    /** Holds back its writes for that time, or leaves a longer pause as it is. */
    public CompletionStage<Reply> pause(Duration time) {
        // A promotion follows within a fifth of a second, which leaves a distant node no time to connect and log in.
        return connector.usePolled(service, address, connection -> pause(connection, time));
    }

    /** A pause that came after the demotion would stop the replica. */
    CompletionStage<Reply> pauseIfMaster(Duration time) {
        return connector.usePolled(
                service,
                address,
                old -> ask(old, "ROLE").compose(role -> isMaster(role) ? pause(old, time) : Future.succeededFuture()));
    }

    private static boolean isMaster(Reply role) {
        return ReplyParser.role(role).orElse(null) instanceof RedisRole.Master;
    }

    private static Future<Reply> pause(RedisConnection connection, Duration time) {
        return ask(connection, "CLIENT", "PAUSE", Long.toString(Math.max(1, time.toMillis())), "WRITE");
    }

    /**
     * Makes it a replica of the next primary. If that is refused, the pause is left to run out, since a server that is
     * still a primary would acknowledge the held writes.
     *
     * @return how many bytes of its writes the next primary lacks; 0 also if it was a replica already
     */
    public CompletionStage<Long> demote(Handover.Command.Demote command) {
        // Each node does the same, and the first cuts the others' connections. So does a list of clients that is too
        // long.
        return attempt(command, OldPrimary::cutBlockedClients)
                .exceptionallyCompose(failed -> isRefusal(failed)
                        ? CompletableFuture.failedStage(failed)
                        : attempt(command, OldPrimary::cutNormalClients));
    }

    private CompletionStage<Long> attempt(Handover.Command.Demote command, Function<RedisConnection, Future<?>> cut) {
        return connector
                .usePolled(service, command.next(), OldPrimary::offsetAtPromotion)
                .thenCompose(copied -> connector.usePolled(service, address, old -> demote(old, command, copied, cut)));
    }

    /** The offset in {@code ROLE} also counts the Sentinels' greetings since the promotion. */
    private static Future<Long> offsetAtPromotion(RedisConnection next) {
        return ask(next, "INFO", "replication")
                .map(info -> ReplyParser.offsetAtPromotion(info.text()))
                .recover(_ -> ask(next, "ROLE")
                        .map(role -> ReplyParser.offset(role.words()).orElse(0)));
    }

    private Future<Long> demote(
            RedisConnection old,
            Handover.Command.Demote command,
            long copied,
            Function<RedisConnection, Future<?>> cut) {
        return pause(old, Handover.PAUSE).compose(_ -> ask(old, "ROLE")).compose(role -> {
            boolean master = isMaster(role);
            long ahead = master ? ReplyParser.offset(role.words()).orElse(0) - copied : 0;
            long lacking = ahead > PING_BYTES ? ahead : 0;
            Future<Reply> follows = master && (lacking == 0 || command.last())
                    ? cut.apply(old).transform(_ -> follow(old, connector.announced(command.next())))
                    : Future.succeededFuture();
            return (command.last() ? follows.compose(_ -> cutClients(old)) : follows).map(lacking);
        });
    }

    private static Future<Reply> follow(RedisConnection old, Endpoint next) {
        String port = Integer.toString(next.port());
        // The two names are separate rights, and Redis' example of an ACL grants only the older one.
        return ask(old, "REPLICAOF", next.host(), port)
                .recover(_ -> ask(old, "SLAVEOF", next.host(), port))
                // A server without a configuration file refuses this command, which does no harm.
                .onSuccess(_ -> ask(old, "CONFIG", "REWRITE"));
    }

    /** A demotion would answer a worker that waits for a job with UNBLOCKED, on which Celery's exits. The other clients stay paused. */
    private static Future<?> cutBlockedClients(RedisConnection old) {
        return ask(old, "CLIENT", "LIST", "TYPE", "normal")
                .transform(list -> list.failed()
                        ? cutNormalClients(old).<Void>mapEmpty()
                        : Future.join(BLOCKED.matcher(list.result().text())
                                        .results()
                                        .map(client -> ask(old, "CLIENT", "KILL", "ID", client.group(1)))
                                        .toList())
                                .<Void>mapEmpty());
    }

    private static Future<Reply> cutNormalClients(RedisConnection old) {
        return ask(old, "CLIENT", "KILL", "TYPE", "normal");
    }

    /** Their held writes thus fail unanswered. */
    private static Future<Reply> cutClients(RedisConnection old) {
        return cutNormalClients(old)
                .compose(_ -> ask(old, "CLIENT", "KILL", "TYPE", "pubsub"))
                .compose(_ -> ask(old, "CLIENT", "UNPAUSE"));
    }

    /** Returns true if the server answered with an error, and false if it did not answer. */
    public static boolean isRefusal(Throwable failed) {
        return cause(failed) instanceof RedisErrorReplyException;
    }

    /** Returns the warning for a demotion that has failed. */
    public String notDemoted(Throwable failed) {
        return "acknowledged writes may be lost: clients that are connected to " + address
                + " directly may go on writing there: " + ConnectionError.why(cause(failed))
                + "; its user needs +replicaof and +client|kill";
    }

    private static Throwable cause(Throwable failed) {
        return failed instanceof CompletionException ? Objects.requireNonNullElse(failed.getCause(), failed) : failed;
    }

    CompletionStage<Reply> ask(Endpoint server, String... command) {
        return connector.usePolled(service, server, connection -> ask(connection, command));
    }

    private static Future<Reply> ask(RedisConnection connection, String... command) {
        return connection.ask(RESPONSE_TIMEOUT, command);
    }
}
