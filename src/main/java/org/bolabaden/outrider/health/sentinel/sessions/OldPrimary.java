package org.bolabaden.outrider.health.sentinel.sessions;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.bolabaden.outrider.health.sentinel.decision.SinglePrimaryService;
import org.bolabaden.outrider.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.health.sentinel.replies.ReplyParser;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.redis.ConnectionError;
import org.bolabaden.outrider.support.redis.ConnectionTarget;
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

    /** Holds back its writes for that time, or leaves a longer pause as it is. */
    public CompletionStage<Reply> pause(Duration time) {
        String millis = Long.toString(Math.max(1, time.toMillis()));
        // A promotion follows within a fifth of a second, which leaves a distant node no time to connect and log in.
        return connector.usePolled(target(), connection -> ask(connection, "CLIENT", "PAUSE", millis, "WRITE"));
    }

    CompletionStage<Reply> resume() {
        return connector.use(target(), connection -> ask(connection, "CLIENT", "UNPAUSE"));
    }

    /**
     * Makes it a replica of the next primary and cuts its clients, whose held writes thus fail unanswered. If that is
     * refused, the pause is left to run out, since a server that is still a primary would acknowledge them.
     */
    public CompletionStage<Void> demote(Endpoint next) {
        return connector
                .announced(service.service(), next)
                .thenCompose(announced -> connector
                        .use(target(), connection -> demote(connection, announced))
                        // Each node does the same, and the first cuts the others' connections.
                        .exceptionallyCompose(failed -> isRefusal(failed)
                                ? CompletableFuture.failedStage(failed)
                                : connector.use(target(), connection -> demote(connection, announced))));
    }

    private static Future<Void> demote(RedisConnection connection, Endpoint next) {
        return ask(connection, "ROLE")
                .compose(role -> ReplyParser.role(role).orElse(null) instanceof RedisRole.Master
                        ? follow(connection, next)
                        : Future.succeededFuture())
                .compose(_ -> ask(connection, "CLIENT", "UNPAUSE"))
                .mapEmpty();
    }

    private static Future<Reply> follow(RedisConnection connection, Endpoint next) {
        return ask(connection, "REPLICAOF", next.host(), Integer.toString(next.port()))
                .compose(_ -> {
                    // A server without a configuration file refuses this command, which does no harm.
                    var _ = ask(connection, "CONFIG", "REWRITE");
                    return ask(connection, "CLIENT", "KILL", "TYPE", "normal");
                })
                .compose(_ -> ask(connection, "CLIENT", "KILL", "TYPE", "pubsub"));
    }

    /** Returns true if the server answered with an error, and false if it did not answer. */
    public static boolean isRefusal(Throwable failed) {
        return cause(failed) instanceof RedisErrorReplyException;
    }

    /** Returns the warning for a demotion that has failed. */
    public String notDemoted(Throwable failed) {
        return "clients that are connected to " + address + " directly may go on writing there: "
                + ConnectionError.why(cause(failed)) + "; its user needs +replicaof and +client|kill";
    }

    private static Throwable cause(Throwable failed) {
        return failed instanceof CompletionException ? Objects.requireNonNullElse(failed.getCause(), failed) : failed;
    }

    private static Future<Reply> ask(RedisConnection connection, String... command) {
        return connection.ask(RESPONSE_TIMEOUT, command);
    }

    private ConnectionTarget target() {
        return RolePollingSessions.target(service.source(), address).orElseThrow();
    }
}
