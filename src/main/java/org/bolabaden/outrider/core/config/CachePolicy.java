package org.bolabaden.outrider.core.config;

import java.time.Duration;

/**
 * Which responses of a service the proxy may cache, and for how long.
 *
 * @param scope which responses are cached
 * @param time how long they are cached; 1 s to 365 days, in whole seconds
 */
public record CachePolicy(Scope scope, Duration time) {
    private static final Duration MAX_TIME = Duration.ofDays(365);

    /** Which responses are cached. The constants are the values in services.yaml. */
    public enum Scope {
        /** Caches static files, recognised by their extension: images, style sheets, scripts and fonts. */
        STATIC,
        /** Caches every response that HTTP allows to be cached. */
        ALL;

        /** Returns the scope's name as services.yaml spells it. */
        public String key() {
            return name().toLowerCase(java.util.Locale.ROOT);
        }
    }

    public CachePolicy {
        if (time.compareTo(Duration.ofSeconds(1)) < 0 || time.compareTo(MAX_TIME) > 0) {
            throw new IllegalArgumentException("cache time out of range: " + time + " (1s to 365d)");
        }
    }
}
