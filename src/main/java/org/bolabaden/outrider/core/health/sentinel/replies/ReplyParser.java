package org.bolabaden.outrider.core.health.sentinel.replies;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply.Flag;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.redis.Reply;

/** Parses the responses of Sentinels and Redis servers. A response of an unknown form gives an empty result. Pure. */
public final class ReplyParser {
    // Bounds the Sentinels that a faulty or hostile Sentinel can invent; no fleet has this many.
    private static final int MAX_SENTINELS = 64;
    private static final int REPLICA_WORDS = 4;
    private static final int MAX_DIGITS = 18;

    private ReplyParser() {}

    /** Returns true if the text is an epoch or an offset. Every response has some, so it uses no regular expression. */
    static boolean isNumber(String text) {
        for (int at = 0; at < text.length(); at++) {
            if (text.charAt(at) < '0' || text.charAt(at) > '9') {
                return false;
            }
        }
        return !text.isEmpty() && text.length() <= MAX_DIGITS;
    }

    /** Turns a flat list of names and values into a map. A last name without a value is dropped. */
    public static Map<String, String> pairs(List<String> words) {
        Map<String, String> pairs = HashMap.newHashMap(words.size() / 2);
        for (int i = 0; i + 1 < words.size(); i += 2) {
            pairs.put(words.get(i), words.get(i + 1));
        }
        return pairs;
    }

    /**
     * Parses the response to {@code SENTINEL MASTER}.
     *
     * @param address the response to {@code SENTINEL GET-MASTER-ADDR-BY-NAME}. For about a second, from the promotion
     *     to its {@code +switch-master}, the leader of a failover gives the new address only there, while
     *     {@code SENTINEL MASTER} has the old address with the new epoch.
     */
    public static Optional<SentinelMasterReply> master(Map<String, String> fields, List<String> address) {
        boolean leads = fields.getOrDefault("flags", "").contains("failover_in_progress");
        Optional<Endpoint> named = leads ? address(address) : Optional.empty();
        return named.or(() -> address(fields))
                .flatMap(where -> SentinelEventParser.epoch(fields.getOrDefault("config-epoch", ""))
                        .map(epoch -> new SentinelMasterReply(where, epoch, flags(fields, where))));
    }

    private static Set<Flag> flags(Map<String, String> fields, Endpoint named) {
        String words = fields.getOrDefault("flags", "");
        Set<Flag> flags = flags(words);
        // The two responses can be from before and after the promotion, and the new primary is not being replaced.
        if (flags.contains(Flag.FAILOVER_IN_PROGRESS)
                && isReplacing(words, fields.getOrDefault("failover-state", ""))
                && address(fields).equals(Optional.of(named))) {
            flags.add(Flag.REPLACING);
        }
        return flags;
    }

    /** Only a forced failover is sure to begin before its leader is elected. */
    private static boolean isReplacing(String flags, String state) {
        return !flags.contains("coordinated_failover")
                && switch (state) {
                    case "wait_start" -> flags.contains("force_failover");
                    case "select_slave", "send_slaveof_noone", "wait_promotion" -> true;
                    default -> false;
                };
    }

    private static Set<Flag> flags(String words) {
        Set<Flag> flags = EnumSet.noneOf(Flag.class);
        for (String word : words.split(",", -1)) {
            switch (word) {
                case "s_down" -> flags.add(Flag.SUBJECTIVELY_DOWN);
                case "o_down" -> flags.add(Flag.OBJECTIVELY_DOWN);
                case "failover_in_progress" -> flags.add(Flag.FAILOVER_IN_PROGRESS);
                default -> {}
            }
        }
        return flags;
    }

    /**
     * Parses the response to {@code SENTINEL SENTINELS}, which lists the other Sentinels. One that the answering
     * Sentinel has not met yet has no id, and is left out.
     */
    public static Map<SentinelId, Endpoint> others(List<Map<String, String>> sentinels) {
        Map<SentinelId, Endpoint> others = new HashMap<>();
        for (Map<String, String> fields : sentinels) {
            String id = fields.getOrDefault("runid", "");
            if (others.size() < MAX_SENTINELS && SentinelId.isValid(id)) {
                address(fields).ifPresent(address -> others.put(new SentinelId(id), address));
            }
        }
        return others;
    }

    /** Returns the field's value; 0 if it is missing, negative or no number. */
    public static long number(Map<String, String> fields, String name) {
        String value = fields.getOrDefault(name, "");
        return isNumber(value) ? Long.parseLong(value) : 0;
    }

    /** Parses the response to {@code SENTINEL GET-MASTER-ADDR-BY-NAME}. */
    public static Optional<Endpoint> address(List<String> words) {
        return words.size() == 2 ? SentinelEventParser.endpoint(words.getFirst(), words.getLast()) : Optional.empty();
    }

    static Optional<Endpoint> address(Map<String, String> fields) {
        return SentinelEventParser.endpoint(fields.getOrDefault("ip", ""), fields.getOrDefault("port", ""));
    }

    /**
     * Parses the response to {@code ROLE}: {@code master, …} or {@code slave, host, port, state, …}; else returns
     * empty.
     */
    public static Optional<RedisRole> role(List<String> words) {
        if (words.isEmpty()) {
            return Optional.empty();
        }
        return switch (words.getFirst()) {
            case "master" -> Optional.of(new RedisRole.Master());
            case "slave" ->
                words.size() < REPLICA_WORDS
                        ? Optional.empty()
                        : SentinelEventParser.endpoint(words.get(1), words.get(2))
                                .map(of -> new RedisRole.Replica(
                                        of, words.get(REPLICA_WORDS - 1).equals("connected")));
            default -> Optional.empty();
        };
    }

    /**
     * Parses the response to {@code ROLE} with its offsets. A primary lists its own offset, and the host, port and
     * offset of each replica.
     */
    public static Optional<RedisRole> role(Reply reply) {
        List<String> words = reply.words();
        Optional<RedisRole> role = role(words);
        boolean hasOffset = role.orElse(null) instanceof RedisRole.Master && words.size() > 1 && isNumber(words.get(1));
        if (!hasOffset
                || !(reply instanceof Reply.Several parts
                        && parts.values().getLast() instanceof Reply.Several replicas)) {
            return role;
        }
        List<Long> acknowledged = new ArrayList<>();
        for (List<String> replica : replicas.lists()) {
            if (!replica.isEmpty() && isNumber(replica.getLast())) {
                acknowledged.add(Long.parseLong(replica.getLast()));
            }
        }
        return Optional.of(
                new RedisRole.Master(Optional.of(new RedisRole.Offsets(Long.parseLong(words.get(1)), acknowledged))));
    }

    /** Returns the offset up to which a promoted server has its former primary's data, from {@code INFO replication}. */
    public static long offsetAtPromotion(String info) {
        return RedisInfoReply.field(info, "second_repl_offset")
                        .filter(ReplyParser::isNumber)
                        .map(Long::parseLong)
                        .orElse(1L)
                - 1;
    }

    /** Returns the replication offset in a response to {@code ROLE}; empty for a replica that is not connected. */
    public static OptionalLong offset(List<String> words) {
        return role(words)
                .filter(role -> !(role instanceof RedisRole.Replica replica) || replica.linked())
                .map(role -> role instanceof RedisRole.Master ? 1 : REPLICA_WORDS)
                .filter(at -> at < words.size() && isNumber(words.get(at)))
                .map(at -> OptionalLong.of(Long.parseLong(words.get(at))))
                .orElse(OptionalLong.empty());
    }

    /** Returns whether {@code INFO sentinel} reports TILT mode; empty if it does not say. */
    public static Optional<Boolean> tilt(String info) {
        return info.lines()
                .filter(line -> line.startsWith("sentinel_tilt:"))
                .map(line -> !line.endsWith(":0"))
                .findFirst();
    }

    /** Parses the response to {@code CONFIG GET min-replicas-*}; empty if a setting is missing. */
    public static Optional<MinReplicas> minReplicas(List<String> words) {
        Map<String, String> fields = pairs(words);
        List<Integer> numbers = new ArrayList<>();
        for (String key : List.of("min-replicas-to-write", "min-replicas-max-lag")) {
            String value = fields.getOrDefault(key, "");
            if (value.matches("[0-9]{1,9}")) {
                numbers.add(Integer.parseInt(value));
            }
        }
        return numbers.size() == 2
                ? Optional.of(new MinReplicas(numbers.getFirst(), numbers.getLast()))
                : Optional.empty();
    }
}
