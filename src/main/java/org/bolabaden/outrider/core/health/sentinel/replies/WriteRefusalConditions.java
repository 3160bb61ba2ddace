package org.bolabaden.outrider.core.health.sentinel.replies;

import java.util.Optional;

/**
 * What a primary's response to {@code INFO} says about the limits at which it refuses writes or clients.
 *
 * @param goodReplicas the replicas that count for {@code min-replicas-to-write}; empty if it needs none
 * @param full whether it is above {@code maxmemory}, and may evict nothing
 * @param rejected how many connections it has rejected since its start
 * @param crowded whether its clients take three quarters of {@code maxclients} or more
 * @param noRoom whether it is at {@code maxclients}, or is crowded and has rejected a connection since its response
 *     before
 */
public record WriteRefusalConditions(
        Optional<Long> goodReplicas, boolean full, long rejected, boolean crowded, boolean noRoom) {
    public static final WriteRefusalConditions NONE =
            new WriteRefusalConditions(Optional.empty(), false, Long.MAX_VALUE, false, false);

    // Before Redis 6.2, INFO does not show the limit.
    private static final long DEFAULT_MAXCLIENTS = 10_000;

    public static WriteRefusalConditions parse(String info) {
        long max = number(info, "maxmemory").orElse(0L);
        boolean full = max > 0
                && RedisInfoReply.field(info, "maxmemory_policy").equals(Optional.of("noeviction"))
                && number(info, "used_memory").orElse(0L)
                                - number(info, "mem_not_counted_for_evict").orElse(0L)
                        > max;
        long clients = number(info, "connected_clients").orElse(0L)
                + number(info, "connected_slaves").orElse(0L);
        return new WriteRefusalConditions(
                number(info, "min_slaves_good_slaves"),
                full,
                number(info, "rejected_connections").orElse(0L),
                4 * clients >= 3 * number(info, "maxclients").orElse(DEFAULT_MAXCLIENTS),
                number(info, "maxclients").filter(limit -> clients >= limit).isPresent());
    }

    /**
     * Clients that come and go keep the count just below the limit, so the rejections count too. Far below the limit
     * they do not, because Redis counts the refusals of its protected mode with them.
     */
    WriteRefusalConditions after(WriteRefusalConditions earlier) {
        return new WriteRefusalConditions(
                goodReplicas, full, rejected, crowded, noRoom || (crowded && rejected > earlier.rejected));
    }

    private static Optional<Long> number(String info, String field) {
        return RedisInfoReply.field(info, field).filter(ReplyParser::isNumber).map(Long::parseLong);
    }
}
