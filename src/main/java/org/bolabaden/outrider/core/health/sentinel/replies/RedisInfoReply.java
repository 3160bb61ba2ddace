package org.bolabaden.outrider.core.health.sentinel.replies;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a Redis says of its process and its data in {@code INFO}.
 *
 * @param runId differs after each start
 * @param keys of all databases
 * @param appendOnly whether it writes an append-only file
 */
public record RedisInfoReply(String runId, long keys, boolean appendOnly) {
    private static final Pattern DATABASE = Pattern.compile("db[0-9]{1,9}:keys=([0-9]{1,12}),.*");

    /**
     * Parses the response to {@code INFO}; empty if the text is something else, or the server is still loading data.
     */
    public static Optional<RedisInfoReply> parse(String info) {
        if (field(info, "loading").equals(Optional.of("1"))) {
            return Optional.empty();
        }
        return field(info, "run_id")
                .map(runId -> new RedisInfoReply(
                        runId, keys(info), field(info, "aof_enabled").equals(Optional.of("1"))));
    }

    /**
     * Returns a field's value. Few of some two hundred lines are wanted, so the text is searched and not taken apart.
     */
    static Optional<String> field(String info, String name) {
        return lines(info, name + ":").stream().findFirst().map(line -> line.substring(name.length() + 1));
    }

    private static long keys(String info) {
        return lines(info, "db").stream()
                .map(DATABASE::matcher)
                .filter(Matcher::matches)
                .mapToLong(database -> Long.parseLong(database.group(1)))
                .sum();
    }

    static List<String> lines(String info, String start) {
        List<String> lines = new ArrayList<>();
        for (int at = info.indexOf(start); at >= 0; at = info.indexOf(start, at + 1)) {
            if (at == 0 || info.charAt(at - 1) == '\n') {
                int end = info.indexOf('\n', at);
                lines.add(info.substring(at, end < 0 ? info.length() : end).strip());
            }
        }
        return lines;
    }
}
