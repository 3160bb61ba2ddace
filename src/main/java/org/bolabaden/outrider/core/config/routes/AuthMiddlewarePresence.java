package org.bolabaden.outrider.core.config.routes;

import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * The kind of middleware that may answer a client of a discovered route in place of the application. IP allow lists are
 * described separately, with their ranges.
 */
public enum AuthMiddlewarePresence implements LowerCaseEnum {
    NONE,
    /** The route has a plugin or an unknown middleware, which may be a login. */
    OTHER,
    /** The route has a login: {@code basicAuth}, {@code digestAuth} or {@code forwardAuth}. */
    LOGIN;
}
