package org.bolabaden.outrider.sentinel;

import java.util.HashMap;
import java.util.Map;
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
record ServerInfo(String runId, long keys, boolean appendOnly) {
    private static final Pattern DATABASE = Pattern.compile("db[0-9]{1,9}:keys=([0-9]{1,12}),.*");

    /** Parses the answer to {@code INFO}; empty if the text is something else, or the server is still loading data. */
    static Optional<ServerInfo> parse(String info) {
        Map<String, String> fields = new HashMap<>();
        long keys = 0;
        for (String line : info.lines().toList()) {
            int colon = line.indexOf(':');
            Matcher database = DATABASE.matcher(line);
            if (database.matches()) {
                keys += Long.parseLong(database.group(1));
            } else if (colon > 0) {
                fields.put(line.substring(0, colon), line.substring(colon + 1));
            }
        }
        String runId = fields.get("run_id");
        return runId == null || "1".equals(fields.get("loading"))
                ? Optional.empty()
                : Optional.of(new ServerInfo(runId, keys, "1".equals(fields.get("aof_enabled"))));
    }
}
