package org.bolabaden.outrider.features.outputs.render.engine;

import io.quarkus.qute.TemplateException;
import io.quarkus.qute.TemplateNode.Origin;
import java.io.Serial;

/** Thrown when a rendering exceeds its limits. It extends Qute's exception, because Qute passes those on unwrapped. */
final class RenderLimitException extends TemplateException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** Creates the exception for a place in the template. The message must have no braces, which Qute would fill in. */
    RenderLimitException(Origin at, String message) {
        super(at, message);
    }
}
