package org.bolabaden.outrider.core.config.routes;

import java.util.Locale;

/**
 * The keys under which the {@link CopyPolicy} of a container stands for its routers and services in Traefik.
 * They are kept beside those of its labels, which are host names.
 */
public final class CopySettingKeys {
    private CopySettingKeys() {}

    /** Returns true for such a key. No host name has a space. */
    public static boolean isOne(String key) {
        return key.indexOf(' ') >= 0;
    }

    /** Returns the key for a router such as {@code shop@docker}. */
    public static String ofRouter(String name) {
        return "router " + name.toLowerCase(Locale.ROOT);
    }

    /** Returns the key for a service such as {@code shop@docker}, to which a file's router may lead. */
    public static String ofService(String name) {
        return "service " + name.toLowerCase(Locale.ROOT);
    }
}
