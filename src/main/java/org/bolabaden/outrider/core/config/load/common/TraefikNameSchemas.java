package org.bolabaden.outrider.core.config.load.common;

import org.bolabaden.outrider.core.config.yaml.ScalarSchema;

/** The schemas of the names by which services.yaml and watcher.yaml refer to Traefik's configuration. */
public final class TraefikNameSchemas {
    public static final ScalarSchema<String> NAME = ScalarSchemas.matching(
            "a name in Traefik's static configuration", "letters, digits, '-' and '_'", "[A-Za-z0-9_-]{1,64}");

    /** The name of a Traefik middleware, as routers refer to it. */
    public static final ScalarSchema<String> MIDDLEWARE = ScalarSchemas.matching(
            "a middleware",
            "its name with its provider, such as auth@file",
            "[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}(@[a-z][a-z0-9_.-]{0,63})?");

    private TraefikNameSchemas() {}
}
