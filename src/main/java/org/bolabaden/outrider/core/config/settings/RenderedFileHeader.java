package org.bolabaden.outrider.core.config.settings;

/** The first line of each file that a built-in template renders. */
public final class RenderedFileHeader {
    private RenderedFileHeader() {}

    /**
     * Returns true if the text begins with the header of a built-in template. That identifies Outrider's file even if
     * the saved state is lost.
     */
    public static boolean isOurs(String text) {
        return text.stripLeading().startsWith("# Rendered by Outrider from ");
    }
}
