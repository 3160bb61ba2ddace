package org.bolabaden.outrider.apply.haproxy.socket;

import java.io.IOException;
import org.bolabaden.outrider.support.observe.PrintableText;

/** Thrown when what answers at the runtime socket does not speak as HAProxy does. */
public final class UnreadableReplyException extends IOException {
    private static final long serialVersionUID = 1L;

    private static final int EXCERPT = 120;

    public UnreadableReplyException(String expected, String found) {
        super("HAProxy's runtime socket answered '" + PrintableText.line(found, EXCERPT) + "', expected " + expected);
    }
}
