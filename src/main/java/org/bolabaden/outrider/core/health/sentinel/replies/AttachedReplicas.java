package org.bolabaden.outrider.core.health.sentinel.replies;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * What a primary's response to {@code INFO} says about the replicas that connect to it.
 *
 * @param addresses the addresses that its replicas announce, including those of replicas that still synchronise
 * @param refusedLogins how often it has refused a password, or a command for the lack of one
 * @param refusing whether that count has grown since the response before
 * @param lagging the synchronised replicas that have stopped acknowledging
 * @param fullCopies how many full copies it had begun at each of its last responses, the oldest first
 */
public record AttachedReplicas(
        List<Endpoint> addresses, long refusedLogins, boolean refusing, List<Endpoint> lagging, List<Long> fullCopies) {

    // The responses of one minute.
    private static final int REMEMBERED = 30;
    // A replica acknowledges every second, so a lag of 4 s or more is a fault.
    private static final Pattern LAGGING = Pattern.compile(
            "slave[0-9]{1,4}:ip=([^,]+),port=([0-9]{1,5}),state=online,offset=[0-9]+,lag=(?:[4-9]|[0-9]{2}).*");
    private static final Pattern REPLICA = Pattern.compile("slave[0-9]{1,4}:ip=([^,]+),port=([0-9]{1,5}),.*");
    private static final Pattern REFUSALS = Pattern.compile("errorstat_(?:WRONGPASS|NOAUTH):count=([0-9]{1,15})");

    public static AttachedReplicas parse(String info) {

        long refused = matches(info, "errorstat_", REFUSALS)
                .mapToLong(line -> Long.parseLong(line.group(1)))
                .sum();
        long copies = RedisInfoReply.field(info, "sync_full")
                .filter(ReplyParser::isNumber)
                .map(Long::parseLong)
                .orElse(0L);
        return new AttachedReplicas(replicas(info, REPLICA), refused, false, replicas(info, LAGGING), List.of(copies));
    }

    private static List<Endpoint> replicas(String info, Pattern form) {
        return matches(info, "slave", form)
                .flatMap(line -> SentinelEventParser.endpoint(line.group(1), line.group(2)).stream())
                .toList();
    }

    /** Returns how many full copies the primary has begun within the last minute. */
    public long recentCopies() {
        return fullCopies.getLast() - fullCopies.getFirst();
    }

    private static Stream<Matcher> matches(String info, String start, Pattern line) {
        return RedisInfoReply.lines(info, start).stream().map(line::matcher).filter(Matcher::matches);
    }

    AttachedReplicas after(AttachedReplicas before) {
        // A count that stands still is kept once, so that the info of a quiet primary stays equal.
        List<Long> counts = before.fullCopies.stream().allMatch(fullCopies::contains)
                ? fullCopies
                : Stream.concat(
                                before.fullCopies.stream().skip(before.fullCopies.size() < REMEMBERED ? 0 : 1),
                                fullCopies.stream())
                        .toList();
        return new AttachedReplicas(addresses, refusedLogins, refusedLogins > before.refusedLogins, lagging, counts);
    }

    AttachedReplicas spelled(UnaryOperator<Endpoint> spelling) {
        return new AttachedReplicas(
                addresses.stream().map(spelling).toList(),
                refusedLogins,
                refusing,
                lagging.stream().map(spelling).toList(),
                fullCopies);
    }
}
