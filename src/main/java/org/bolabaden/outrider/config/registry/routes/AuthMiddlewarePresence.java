package org.bolabaden.outrider.config.registry.routes;

import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * The kind of middleware that may answer a client of a discovered route in place of the application. IP allow lists are
 * described separately, with their ranges.
 */
public enum AuthMiddlewarePresence implements LowerCaseEnum {
    NONE,
    /**
     * The route has a plugin or an unknown middleware, or an earlier release reports it as protected. It may be a
     * login.
     */
    OTHER,
    /** The route has a login: {@code basicAuth}, {@code digestAuth} or {@code forwardAuth}. */
    LOGIN;

    /**
     * Returns true if one route certainly has a login and the other certainly has none. Outrider cannot tell whether
     * two logins, or a login and a plugin, let in the same clients.
     */
    public boolean contradicts(AuthMiddlewarePresence other) {
        return (this == LOGIN && other == NONE) || (this == NONE && other == LOGIN);
    }
}
