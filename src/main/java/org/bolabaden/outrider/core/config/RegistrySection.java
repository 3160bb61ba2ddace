package org.bolabaden.outrider.core.config;

import java.util.Locale;

/** The two sections of services.yaml. */
public enum RegistrySection {
    /** Services that are found by host name. */
    HTTP,
    /** Services that are found by port. */
    TCP;

    /** Returns the section's key in services.yaml. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
