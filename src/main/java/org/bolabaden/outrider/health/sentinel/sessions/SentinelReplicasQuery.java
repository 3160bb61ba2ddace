package org.bolabaden.outrider.health.sentinel.sessions;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.health.sentinel.replies.ReplyParser;
import org.bolabaden.outrider.health.sentinel.replies.SentinelMasterReply;
import org.bolabaden.outrider.support.redis.RedisConnection;
import org.bolabaden.outrider.support.redis.RedisErrorReplyException;
import org.bolabaden.outrider.support.time.Deadline;

/** Asks one Sentinel for the replicas that it knows. No decision waits for the answer. Confined to its event loop. */
final class SentinelReplicasQuery {

    private static final Duration ANSWER = Duration.ofSeconds(1);
    // After a refusal the question is asked less often, because Sentinel logs each refusal of its ACL.
    private static final Duration AFTER_REFUSAL = Duration.ofMinutes(1);
    // A Sentinel never forgets a replica, and gives 1 kB for each. An answer of over 1 MiB would end the connection.
    private static final int MAX_REPLICAS = 500;

    // During a failover the Sentinel is asked dozens of times a second, and this long answer must not delay the others.
    private static final Duration REUSED = Duration.ofSeconds(1);

    private final Map<String, Recent> recent = new HashMap<>();
    private Deadline due = Deadline.now();

    private record Recent(Future<List<Map<String, String>>> answer, Deadline stale) {}

    /** Returns the fields of each replica, or none if they cannot be had. The future never fails. */
    Future<List<Map<String, String>>> ask(RedisConnection link, String master, SentinelMasterReply view, long count) {
        recent.values().removeIf(one -> one.stale().hasPassed());
        if (view.calm()) {
            recent.remove(master);
            return send(link, master, count);
        }
        return recent.computeIfAbsent(master, _ -> new Recent(send(link, master, count), Deadline.after(REUSED)))
                .answer();
    }

    private Future<List<Map<String, String>>> send(RedisConnection link, String master, long count) {
        if (count == 0 || count > MAX_REPLICAS || !due.hasPassed()) {
            return Future.succeededFuture(List.of());
        }
        return link.ask(ANSWER, "SENTINEL", "REPLICAS", master)
                .map(answer -> answer.lists().stream().map(ReplyParser::pairs).toList())
                .otherwise(fault -> {
                    if (fault instanceof RedisErrorReplyException) {
                        due = Deadline.after(AFTER_REFUSAL);
                    }
                    return List.of();
                });
    }
}
