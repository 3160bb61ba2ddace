package org.bolabaden.outrider.support.observe;

/**
 * What became of the HTTP requests that a proxy has sent to one server or pool, since the proxy began to count.
 *
 * @param answered responses with a status below 500
 * @param failed responses of 5xx, and requests that ended with an error of the proxy
 * @param excused errors that are not among the failed ones, because the request may have failed at another server
 *     before
 * @param abandoned requests whose clients left before a response came, where the proxy counts them
 * @param waiting requests that have no response so far, where the proxy reports them; this number also falls
 */
public record ResponseCounts(
        long answered, long failed, long excused, long abandoned, long waiting, ResponseTimes times) {
    public static final ResponseCounts NONE = new ResponseCounts(0, 0, 0, 0);

    public ResponseCounts(long answered, long failed, long abandoned, long waiting) {
        this(answered, failed, abandoned, waiting, ResponseTimes.NONE);
    }

    public ResponseCounts(long answered, long failed, long abandoned, long waiting, ResponseTimes times) {
        this(answered, failed, 0, abandoned, waiting, times);
    }

    public ResponseCounts with(ResponseTimes known) {
        return new ResponseCounts(answered, failed, excused, abandoned, waiting, known);
    }

    public ResponseCounts plus(ResponseCounts other) {
        return new ResponseCounts(
                answered + other.answered,
                failed + other.failed,
                excused + other.excused,
                abandoned + other.abandoned,
                waiting + other.waiting,
                times.plus(other.times));
    }
}
