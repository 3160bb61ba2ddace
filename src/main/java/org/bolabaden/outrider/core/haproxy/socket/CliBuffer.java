package org.bolabaden.outrider.core.haproxy.socket;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * HAProxy's {@code tune.bufsize}, up to its default. From 3.1 on, HAProxy refuses a line that does not fit, and runs none
 * of its commands. Pure.
 */
record CliBuffer(int bytes) {
    static final CliBuffer USUAL = new CliBuffer(16_384);
    static final String REQUEST = "show pools";

    // The pool of buffers can be missing from the list. That of scratch space is larger by a header.
    private static final Pattern TRASH = Pattern.compile("Pool trash \\(([0-9]{1,9}) bytes");
    private static final int TRASH_HEADER = 32;

    /** Reads the response to {@link #REQUEST}. */
    static CliBuffer parse(String pools) {
        Matcher trash = TRASH.matcher(pools);
        return trash.find()
                ? new CliBuffer(Math.clamp(Long.parseLong(trash.group(1)) - TRASH_HEADER, 1_024, USUAL.bytes))
                : USUAL;
    }

    /** Returns the part of this buffer that so many bytes are of the usual one. */
    int scaled(int ofUsual) {
        return (int) ((long) ofUsual * bytes / USUAL.bytes);
    }
}
