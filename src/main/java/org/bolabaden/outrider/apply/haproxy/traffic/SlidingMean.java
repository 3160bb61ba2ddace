package org.bolabaden.outrider.apply.haproxy.traffic;

import org.bolabaden.outrider.support.observe.ResponseTimes;

/**
 * HAProxy's {@code rtime} of a server: the mean time until a response's headers. So neither a WebSocket nor a download counts with its
 * length. Pure.
 *
 * <p>The mean slides over 512 responses, which is far too slow to steer by. But each response moves it by a known formula, so two readings
 * tell how long the responses between them took.
 *
 * @param rejections the responses with a status of 4xx
 */
public record SlidingMean(long responses, long rejections, long millis) {
    public static final SlidingMean NONE = new SlidingMean(0, 0, 0);
    // TIME_STATS_SAMPLES in HAProxy's source; its manual says 1,024. Of fewer responses it shows the plain mean.
    private static final int WINDOW = 512;

    /** Returns the times of the responses since an earlier reading of the same worker. */
    public ResponseTimes since(SlidingMean earlier) {
        long count = responses - earlier.responses;
        long window = Math.min(responses, WINDOW);
        long sliding = Math.min(count, responses - window);
        // The part of the new mean that the new responses make up.
        double part = 1
                - Math.pow(1 - 1.0 / WINDOW, (double) sliding)
                        * Math.min(earlier.responses, WINDOW)
                        / Math.max(1, window);
        double sum = (double) count * earlier.millis
                + (millis - earlier.millis) * (count == 0 ? (double) window : count / part);
        return new ResponseTimes(count, rejections - earlier.rejections, sum / 1e3, window / 2e3);
    }
}
