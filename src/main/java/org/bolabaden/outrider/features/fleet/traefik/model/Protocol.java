package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.Locale;

/** The section of Traefik's configuration that a router, service or middleware belongs to. */
public enum Protocol {
    HTTP,
    TCP;

    /** The section's key in files, labels and paths of the API. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
