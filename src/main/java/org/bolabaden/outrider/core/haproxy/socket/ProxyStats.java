package org.bolabaden.outrider.core.haproxy.socket;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * One row of {@code show stat}: a server's, or a whole backend's. Counters count from the worker's start; what this
 * version of HAProxy does not tell is 0 or empty.
 *
 * @param proxy the backend's name
 * @param server the server's name; {@code BACKEND} in a backend's row
 * @param whole whether the row sums up the backend
 * @param checkStatus the last check's result, such as {@code L4OK}; empty: not checked
 * @param checkText the deciding check's last result, for operators; empty: not checked
 * @param algorithm the balancing algorithm, in a backend's row
 * @param hasCookie whether the backend has a persistence cookie, in a backend's row
 * @param backup whether it is a {@code backup} server
 * @param tracked the {@code backend/server} whose check the server follows; empty if none
 * @param failure the details of the last check, if it has failed at layer 7
 * @param rise how many passed checks in a row bring the server back; 0: not checked
 * @param fall how many failed checks in a row take the server out; 0: not checked
 * @param failures how many of those have failed, while the server is still up
 * @param sameFor how long the server has been up, or down, in whole seconds
 * @param weight the effective weight; in a backend's row the sum
 * @param traffic the traffic counters
 */
public record ProxyStats(
        String proxy,
        String server,
        boolean whole,
        String checkStatus,
        String checkText,
        String algorithm,
        boolean hasCookie,
        boolean backup,
        String tracked,
        Optional<Layer7CheckFailure> failure,
        long rise,
        long fall,
        long failures,
        Duration sameFor,
        long weight,
        TrafficTotals traffic) {
    public static final int BACKEND_ROW = 1;
    private static final int SERVER_ROW = 2;
    private static final int MAX_REASON = 200;

    /** The command that asks for the statistics of all servers. */
    static final String ALL_SERVERS = "show stat -1 4 -1";

    /**
     * Returns the command for one backend's server statistics. If a frontend has the same name, the response is empty.
     */
    public static String servers(String backend) {
        // In "show stat", type 4 selects servers.
        return "show stat " + ServerRef.requireName(backend) + " 4 -1";
    }

    /** Reads the rows of servers and backends. */
    public static List<ProxyStats> parse(String response) throws UnreadableReplyException {
        return parse(response.lines().toList());
    }

    public static List<ProxyStats> parse(List<String> response) throws UnreadableReplyException {
        List<ProxyStats> rows = new ArrayList<>();
        Map<String, String> printable = new HashMap<>();
        ResponseTableCursor row = ResponseTableCursor.before(
                response, ',', "pxname", "svname", "bck", "stot", "type", "status", "weight");
        // Most servers of a large registry have no traffic, and share one object for that.
        Map<TrafficTotals, TrafficTotals> totals = new HashMap<>();
        while (row.next()) {
            long type = row.number("type");
            boolean named = ServerRef.isName(row.text("pxname")) && ServerRef.isName(row.text("svname"));
            if (named && (type == BACKEND_ROW || type == SERVER_ROW)) {
                rows.add(new ProxyStats(
                        row.text("pxname"),
                        row.text("svname"),
                        type == BACKEND_ROW,
                        row.text("check_status"),
                        describe(row, printable),
                        algorithm(row),
                        type == BACKEND_ROW && !row.text("cookie").isEmpty(),
                        type == SERVER_ROW && row.number("bck") == 1,
                        row.text("tracked"),
                        Layer7CheckFailure.of(row),
                        row.number("check_rise"),
                        row.number("check_fall"),
                        failures(row),
                        Duration.ofSeconds(row.number("lastchg")),
                        row.number("weight"),
                        totals.computeIfAbsent(TrafficTotals.of(row), Function.identity())));
            }
        }
        return rows;
    }

    /** A server's health counts down from {@code rise + fall - 1}, and below {@code rise} the server is down. */
    private static long failures(ResponseTableCursor row) {
        long left = row.number("check_health") - row.number("check_rise");
        return left < 0 ? 0 : Math.max(0, row.number("check_fall") - 1 - left);
    }

    /**
     * HAProxy has no word for {@code random}, its default from 3.3. It has none for {@code sticky} either, which
     * ignores weights.
     */
    private static String algorithm(ResponseTableCursor row) {
        String word = row.text("algo");
        return word.equals("unknown") ? "random" : word;
    }

    /**
     * Describes the last check, such as {@code L7STS 503 (Layer7 wrong status)}, or the agent-check
     * if that took the server out. At layer 7, {@code last_chk} may repeat the server's own text, so it is left out.
     *
     * @param printable the descriptions of earlier rows, since most servers have the same
     */
    private static String describe(ResponseTableCursor row, Map<String, String> printable) {
        boolean agent = row.text("status").contains("(agent)");
        String status = row.text(agent ? "agent_status" : "check_status");
        if (status.isEmpty()) {
            return "";
        }
        String code = row.text(agent ? "agent_code" : "check_code");
        String text = row.text(agent ? "last_agt" : "last_chk");
        String why = text.isBlank() || (!agent && status.contains("L7"))
                ? row.text(agent ? "agent_desc" : "check_desc")
                : text;
        String description =
                (agent ? "agent-check " : "") + status + (code.isEmpty() || code.equals("0") ? "" : " " + code);
        return printable.computeIfAbsent(
                why.isBlank() ? description : description + " (" + why + ")",
                whole -> PrintableText.line(whole, MAX_REASON));
    }

    /** Returns the number of sessions that are open now. */
    public long sessions() {
        return traffic.sessions();
    }

    public boolean tracks() {
        return !tracked.isEmpty();
    }

    public boolean isHttp() {
        return traffic.http();
    }
}
