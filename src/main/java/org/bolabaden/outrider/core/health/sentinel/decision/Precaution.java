package org.bolabaden.outrider.core.health.sentinel.decision;

/** What a proxy must do about one server of a service, beyond sending the sessions to the offered primary. */
public enum Precaution {
    /** The offered primary takes no writes, so new sessions should wait. */
    HOLD_NEW,
    /** The offered primary is being replaced, and only the proxy can stop its writes. */
    HOLD_ALL,
    /** The server is not the primary, but would pass a check of its role, or may do so when it returns. */
    RIVAL,
    /** The server may be the primary, and this node cannot tell. */
    UNJUDGED
}
