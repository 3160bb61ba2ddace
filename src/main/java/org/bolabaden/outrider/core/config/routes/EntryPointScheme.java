package org.bolabaden.outrider.core.config.routes;

import java.util.Locale;

/**
 * The two entry points of a node's Traefik that clients use. Each has its own routers, and its own hop to other nodes.
 */
public enum EntryPointScheme {
    HTTPS,
    HTTP;

    /** Returns the scheme as it is written in a URL, such as {@code https}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
