package org.bolabaden.outrider.registry;

import org.bolabaden.outrider.observe.Worded;

/**
 * The kind of middleware that may answer a client of a discovered route in place of the application. IP allow lists are
 * described separately, with their ranges.
 */
public enum RouteGuard implements Worded {
    NONE,
    /**
     * A plugin, a middleware that Outrider does not know, or what an earlier release offers as guarded. It may be a
     * login.
     */
    OTHER,
    /** {@code basicAuth}, {@code digestAuth} or {@code forwardAuth}. */
    LOGIN
}
