package org.bolabaden.outrider.observe;

/** Text for HTML and SVG. */
public final class Markup {
    private Markup() {}

    /** Stays text between tags, and in an attribute with double quotes. */
    public static String text(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
