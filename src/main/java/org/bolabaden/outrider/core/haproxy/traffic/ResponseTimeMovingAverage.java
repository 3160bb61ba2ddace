package org.bolabaden.outrider.core.haproxy.traffic;

import org.bolabaden.outrider.support.observe.ResponseTimes;

/**
 * HAProxy's {@code rtime} of a server: the mean time until a response's headers. So neither a WebSocket nor a download
 * counts with its length. Pure.
 *
 * <p>The mean slides over 512 responses, which is far too slow to adjust weights by. But each response moves it by a
 * known formula, so two readings tell how long the responses between them took.
 *
 * @param rejections the responses with a status of 4xx
 */
public record ResponseTimeMovingAverage(long responses, long rejections, long millis) {
    public static final ResponseTimeMovingAverage NONE = new ResponseTimeMovingAverage(0, 0, 0);
    // TIME_STATS_SAMPLES in HAProxy's source; its manual says 1,024. Of fewer responses it shows the plain mean.
    private static final int WINDOW = 512;

    /**
     * Returns the times of the responses since an earlier reading of the same worker.
     *
     * @param interim how many of them were interim responses, which HAProxy counts but does not time
     * @param threadGroups how many groups of threads count the responses apart
     */
    public ResponseTimes since(ResponseTimeMovingAverage earlier, long interim, int threadGroups) {
        // Each group lets the mean slide only after 512 responses of its own. Until all do, it is inflated.
        if (threadGroups > 1 && responses > WINDOW && earlier.responses < 1.25 * WINDOW * threadGroups) {
            return new ResponseTimes(0, rejections - earlier.rejections, 0, 0);
        }
        long count = Math.max(0, responses - earlier.responses - interim);
        long sliding = Math.min(count, responses - window());
        double kept = Math.pow(1 - 1.0 / WINDOW, (double) sliding);
        double added = (double) (millis * window()) - kept * (double) (earlier.millis * earlier.window());
        double sum = count == 0 ? added : added * count / (kept * (count - sliding) + WINDOW * (1 - kept));
        return new ResponseTimes(count, rejections - earlier.rejections, sum / 1e3, window() / 2e3);
    }

    private long window() {
        return Math.min(responses, WINDOW);
    }
}
