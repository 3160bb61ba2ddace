package org.bolabaden.outrider.registry;

import java.util.Locale;

/** The two entry points of a node's Traefik that visitors use. Each has its own routers, and its own hop to other nodes. */
public enum EdgeScheme {
    HTTPS,
    HTTP;

    /** As a URL begins: {@code https}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
