package org.bolabaden.outrider.core.config;

import org.bolabaden.outrider.support.events.ClosedByDefault;

/**
 * Why this node leaves out a site's copies on other nodes. The proxies keep the site's routers even if no copy is left,
 * so that its requests reach no other application.
 */
public record WithheldSite(ClosedByDefault why, Effect effect) {

    /** What this node's clients get. */
    public enum Effect {
        /** Nothing, and the owners have said that the site is private. */
        PRIVATE,
        /** Nothing, although a copy is published or an owner has said nothing. */
        DOWN,
        /** The other copies. */
        OTHER_COPIES
    }

    public WithheldSite with(Effect other) {
        return new WithheldSite(why, other);
    }
}
