package org.bolabaden.outrider.support.observe;

import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Without Quarkus' settings each expression of a template is logged, and kept in case a handler should come. */
public final class QuietTemplates implements BeforeAllCallback {
    // Keeps a reference: an unreferenced logger is garbage-collected and loses its level.
    private static final Logger TEMPLATES = Logger.getLogger("io.quarkus.qute");

    @Override
    public void beforeAll(ExtensionContext context) {
        TEMPLATES.setLevel(Level.WARNING);
    }
}
