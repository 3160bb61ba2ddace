package org.bolabaden.outrider.support.observe;

/** Escapes text for HTML and SVG. */
public final class HtmlEscaper {
    private HtmlEscaper() {}

    /** Escapes text so that it stays text between tags and in a double-quoted attribute. */
    public static String text(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
