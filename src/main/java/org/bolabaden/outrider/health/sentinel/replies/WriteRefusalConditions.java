package org.bolabaden.outrider.health.sentinel.replies;

import java.util.Optional;

/**
 * What a primary's answer to {@code INFO} says about the limits at which it refuses writes.
 *
 * @param goodReplicas the replicas that count for {@code min-replicas-to-write}; empty if it needs none
 * @param full whether it is above {@code maxmemory}, and may evict nothing
 */
public record WriteRefusalConditions(Optional<Long> goodReplicas, boolean full) {
    public static final WriteRefusalConditions NONE = new WriteRefusalConditions(Optional.empty(), false);

    public static WriteRefusalConditions parse(String info) {
        long max = number(info, "maxmemory").orElse(0L);
        boolean full = max > 0
                && RedisInfoReply.field(info, "maxmemory_policy").equals(Optional.of("noeviction"))
                && number(info, "used_memory").orElse(0L)
                                - number(info, "mem_not_counted_for_evict").orElse(0L)
                        > max;
        return new WriteRefusalConditions(number(info, "min_slaves_good_slaves"), full);
    }

    private static Optional<Long> number(String info, String field) {
        return RedisInfoReply.field(info, field).filter(ReplyParser::isNumber).map(Long::parseLong);
    }
}
