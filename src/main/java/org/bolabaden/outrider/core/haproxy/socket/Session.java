package org.bolabaden.outrider.core.haproxy.socket;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A session that is connected or connecting to a server, as {@code show sess} lists it.
 *
 * @param id HAProxy's id of the session, a memory address that a later session may reuse
 */
public record Session(String id, ServerRef server) {

    /** The number of sessions that one line names. Shutting them takes some 30 ms in each HAProxy version. */
    public static final int BATCH = 200;

    // The "closed" state of a session's server side, the same in HAProxy 2.6, 3.0 and 3.2. Version 3.0.11 keeps a
    // session that was cut while connecting in this state for good.
    private static final String CLOSED = "10";
    // The flags of an established session's request channel and of its server side. Before HAProxy 2.8 the first say
    // that nothing more is written, since then the second.
    private static final Pattern FLAGS =
            Pattern.compile(" rq\\[f=(\\p{XDigit}{1,8})h.{0,400} scb=\\[8,(\\p{XDigit}{1,8})h");
    private static final long CHANNEL_SHUT = 0x2000;
    private static final long SERVER_SIDE_SHUT = 0x20000;

    /** Parses one worker's sessions, leaving out those that can send nothing more to a server. */
    public static List<Session> parse(String response) {
        return ofLines(response.lines().filter(line -> !isHungUp(line)));
    }

    /**
     * Parses the sessions whose client has hung up while the server has not, as a frozen one. HAProxy cannot shut
     * those.
     */
    static List<Session> parseHungUp(String response) {
        return ofLines(response.lines().filter(Session::isHungUp));
    }

    static List<Session> parseConnecting(String response) {
        return ofLines(response.lines().filter(line -> !line.contains(" scb=[8,")));
    }

    private static List<Session> ofLines(Stream<String> lines) {
        List<Session> sessions = new ArrayList<>();
        lines.forEach(line -> {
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

    private static boolean isHungUp(String line) {
        Matcher flags = FLAGS.matcher(line);
        return flags.find()
                && ((Long.parseLong(flags.group(1), 16) & CHANNEL_SHUT) != 0
                        || (Long.parseLong(flags.group(2), 16) & SERVER_SIDE_SHUT) != 0);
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
