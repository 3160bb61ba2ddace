package org.bolabaden.outrider.core.health.outliers;

import java.util.List;
import java.util.stream.IntStream;
import org.bolabaden.outrider.support.observe.ResponseTimes;

/**
 * What became of some clients' requests.
 *
 * @param failed requests that ended with an error
 * @param excused further errors, which are held against no server
 * @param unanswered requests that clients gave up or still wait for; a late response takes one back, so a short span
 *     can have fewer than 0
 */
record RequestOutcomes(long answered, long failed, long excused, long unanswered, ResponseTimes times) {
    static final RequestOutcomes NONE = new RequestOutcomes(0, 0, 0);

    RequestOutcomes(long answered, long failed, long unanswered) {
        this(answered, failed, 0, unanswered, ResponseTimes.NONE);
    }

    RequestOutcomes plus(RequestOutcomes other) {
        return new RequestOutcomes(
                answered + other.answered,
                failed + other.failed,
                excused + other.excused,
                unanswered + other.unanswered,
                times.plus(other.times));
    }

    /** Returns so many parts that are as equal as whole requests allow. */
    List<RequestOutcomes> split(int parts) {
        return IntStream.range(0, parts)
                .mapToObj(part -> {
                    long responses = part(times.responses(), part, parts);
                    return new RequestOutcomes(
                            part(answered, part, parts),
                            part(failed, part, parts),
                            part(excused, part, parts),
                            part(unanswered, part, parts),
                            new ResponseTimes(
                                    responses,
                                    part(times.rejections(), part, parts),
                                    times.seconds() * (double) responses / (double) Math.max(1, times.responses()),
                                    times.blur()));
                })
                .toList();
    }

    private static long part(long whole, int part, int parts) {
        return Math.floorDiv(whole + part, parts);
    }

    long bad() {
        return failed + Math.max(0, unanswered);
    }

    long requests() {
        return answered + bad();
    }

    /** The share of the requests that failed or got no response; 0 without requests. */
    double badShare() {
        return bad() == 0 ? 0 : (double) bad() / requests();
    }

    /** Such as {@code 7 of 10 requests failed}. */
    @Override
    public String toString() {
        String how = unanswered <= 0 ? "failed" : failed == 0 ? "got no answer" : "failed or got no answer";
        return bad() + " of " + requests() + " requests " + how;
    }
}
