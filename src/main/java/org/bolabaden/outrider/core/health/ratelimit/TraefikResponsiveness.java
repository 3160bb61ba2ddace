package org.bolabaden.outrider.core.health.ratelimit;

/** How an edge has answered in the last seconds. */
public enum TraefikResponsiveness {
    /** The edge answers in time, or nothing shows that it does not. */
    PROMPT,
    /** The edge answers, but late again and again. */
    SLOW,
    /** The edge takes connections, and has not answered since the last of them timed out. It is slow or it hangs. */
    STALLED
}
