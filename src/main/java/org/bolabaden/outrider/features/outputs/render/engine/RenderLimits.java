package org.bolabaden.outrider.features.outputs.render.engine;

import java.time.Duration;

/**
 * The limits of one rendering. A runaway loop in a user's template must fail only its own output, not the process: the
 * native executable has a heap of 350 MiB, and holds a text about twice.
 *
 * @param bytes the largest size of the rendered text in UTF-8
 * @param time the maximum processor time, from the first expression to the last
 */
public record RenderLimits(long bytes, Duration time) {
    /**
     * The usual limits. 16 MiB have room for more than 100,000 server lines, and the error event and the other outputs
     * can still wait for 10 s.
     */
    public static final RenderLimits DEFAULT = new RenderLimits(16 << 20, Duration.ofSeconds(10));

    /** The size limit as text for a message, such as {@code 16 MiB}. */
    String size() {
        return bytes % (1 << 20) == 0 ? (bytes >> 20) + " MiB" : bytes + " bytes";
    }

    /** The time limit as text for a message, such as {@code 10 s}. */
    String seconds() {
        return time.toMillis() % 1000 == 0 ? time.toSeconds() + " s" : time.toMillis() / 1e3 + " s";
    }
}
