package org.bolabaden.outrider.core.health.sentinel.replies;

import java.util.Optional;

/**
 * A replica's response to {@code INFO replication}, which has all that its response to {@code ROLE} has.
 *
 * @param promotable false if its {@code replica-priority} is 0, so that the Sentinels never promote it
 */
public record ReplicaInfoReply(RedisRole.Replica role, boolean promotable) {
    /** Parses the response; empty if the server is no replica, or the text is something else. */
    public static Optional<ReplicaInfoReply> parse(String info) {
        if (!has(info, "role", "slave")) {
            return Optional.empty();
        }
        return SentinelEventParser.endpoint(
                        RedisInfoReply.field(info, "master_host").orElse(""),
                        RedisInfoReply.field(info, "master_port").orElse(""))
                .map(of -> new ReplicaInfoReply(
                        new RedisRole.Replica(of, has(info, "master_link_status", "up")),
                        !has(info, "slave_priority", "0")));
    }

    private static boolean has(String info, String field, String value) {
        return RedisInfoReply.field(info, field).filter(value::equals).isPresent();
    }
}
