package org.bolabaden.outrider.features.outputs.render.engine;

import java.io.Serial;

/** A template that cannot be rendered; the message is one line with its place: {@code FILE:LINE:COLUMN: what}. */
public final class TemplateException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    private final boolean runaway;

    public TemplateException(String message) {
        this(message, false);
    }

    /**
     * Creates the exception.
     *
     * @param runaway true if the rendering exceeded its time or size, so that it must not be repeated at once
     */
    TemplateException(String message, boolean runaway) {
        super(message);
        this.runaway = runaway;
    }

    public boolean runaway() {
        return runaway;
    }
}
