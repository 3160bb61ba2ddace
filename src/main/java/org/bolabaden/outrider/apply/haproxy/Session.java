package org.bolabaden.outrider.apply.haproxy;

import java.util.ArrayList;
import java.util.List;

/**
 * A session that is connected or connecting to a server, as {@code show sess} lists it.
 *
 * @param id HAProxy's id of the session, a memory address that a later session may reuse
 */
record Session(String id, ServerRef server) {
    // The "closed" state of a session's server side, the same in HAProxy 2.6, 3.0 and 3.2. Version 3.0.11 keeps a
    // session that was cut while connecting in this state for good.
    private static final String CLOSED = "10";

    /** Parses one worker's sessions, leaving out those without an open connection to a server. */
    static List<Session> parse(String answer) {
        List<Session> sessions = new ArrayList<>();
        answer.lines().forEach(line -> {
            int colon = line.indexOf(": ");
            String backend = word(line, " be=", ' ');
            String server = word(line, " srv=", ' ');
            boolean named = ServerRef.isName(backend) && ServerRef.isName(server);
            if (named && isId(line, colon) && !word(line, " scb=[", ',').equals(CLOSED)) {
                sessions.add(new Session(line.substring(0, colon), new ServerRef(backend, server)));
            }
        });
        return sessions;
    }

    private static boolean isId(String line, int end) {
        return end > 2
                && end <= 18
                && line.startsWith("0x")
                && line.substring(2, end).chars().allMatch(c -> Character.digit(c, 16) >= 0);
    }

    private static String word(String line, String before, char after) {
        int at = line.indexOf(before);
        int start = at + before.length();
        int end = at < 0 ? -1 : line.indexOf(after, start);
        return end < 0 ? "" : line.substring(start, end);
    }
}
