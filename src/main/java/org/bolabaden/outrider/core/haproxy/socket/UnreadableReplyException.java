package org.bolabaden.outrider.core.haproxy.socket;

import java.io.IOException;
import org.bolabaden.outrider.support.observe.PrintableText;

/** Thrown when what answers at the runtime socket does not speak as HAProxy does. */
public final class UnreadableReplyException extends IOException {
    private static final long serialVersionUID = 1L;

    private static final int EXCERPT = 120;

    private final boolean empty;

    public UnreadableReplyException(String expected, String found) {
        super("HAProxy's runtime socket answered '" + PrintableText.line(found, EXCERPT) + "', expected " + expected);
        empty = found.isBlank();
    }

    /** Returns true if nothing came, as from a forwarded port whose HAProxy is dead. */
    boolean isEmpty() {
        return empty;
    }
}
