package org.bolabaden.outrider.core.health.sentinel.sessions;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.health.sentinel.replies.ReplyParser;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply;
import org.bolabaden.outrider.support.redis.RedisConnection;
import org.bolabaden.outrider.support.redis.RedisErrorReplyException;
import org.bolabaden.outrider.support.time.Deadline;

/** Asks one Sentinel for the replicas that it knows. No decision waits for the response. Confined to its event loop. */
final class SentinelReplicasQuery {

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(1);
    // After a refusal the request is sent less often, because Sentinel logs each refusal of its ACL.
    private static final Duration AFTER_REFUSAL = Duration.ofMinutes(1);
    // A Sentinel never forgets a replica, and gives 1 kB for each. A response of over 1 MiB would end the connection.
    private static final int MAX_REPLICAS = 500;

    // During a failover the Sentinel is asked dozens of times a second, and this long response must not delay the
    // others.
    private static final Duration REUSED = Duration.ofSeconds(1);

    private final Map<String, Recent> recent = new HashMap<>();
    private Deadline due = Deadline.now();

    private record Recent(Future<List<Map<String, String>>> response, Deadline stale) {}

    /** Returns the fields of each replica, or none if they cannot be had. The future never fails. */
    Future<List<Map<String, String>>> ask(
            RedisConnection connection, String master, SentinelMasterReply reply, long count) {
        recent.values().removeIf(entry -> entry.stale().hasPassed());
        if (reply.calm()) {
            recent.remove(master);
            return send(connection, master, count);
        }
        return recent.computeIfAbsent(master, _ -> new Recent(send(connection, master, count), Deadline.after(REUSED)))
                .response();
    }

    private Future<List<Map<String, String>>> send(RedisConnection connection, String master, long count) {
        if (count == 0 || count > MAX_REPLICAS || !due.hasPassed()) {
            return Future.succeededFuture(List.of());
        }
        return connection
                .ask(RESPONSE_TIMEOUT, "SENTINEL", "REPLICAS", master)
                .map(response ->
                        response.lists().stream().map(ReplyParser::pairs).toList())
                .otherwise(fault -> {
                    if (fault instanceof RedisErrorReplyException) {
                        due = Deadline.after(AFTER_REFUSAL);
                    }
                    return List.of();
                });
    }
}
