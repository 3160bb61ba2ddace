package org.bolabaden.outrider.support.observe;

/**
 * How long some HTTP responses took together.
 *
 * @param rejections those of the responses that have a status of 4xx
 * @param blur by how many seconds the sum may be off in either direction, because the proxy rounds. The errors of
 *     successive readings cancel each other, so a single reading can even be negative
 */
public record ResponseTimes(long responses, long rejections, double seconds, double blur) {
    public static final ResponseTimes NONE = new ResponseTimes(0, 0, 0, 0);

    public ResponseTimes plus(ResponseTimes other) {
        return new ResponseTimes(
                responses + other.responses,
                rejections + other.rejections,
                seconds + other.seconds,
                Math.max(blur, other.blur));
    }

    /** Returns what has been added since an earlier reading of the same counters. */
    public ResponseTimes since(ResponseTimes earlier) {
        return equals(earlier) || responses < earlier.responses
                ? NONE
                : new ResponseTimes(
                        responses - earlier.responses,
                        rejections - earlier.rejections,
                        seconds - earlier.seconds,
                        blur);
    }
}
