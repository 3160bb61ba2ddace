package org.bolabaden.outrider.report.notify;

/** What an event means for the fault that it concerns. */
enum AlertTransition {
    /** The event begins the fault, or shows that it continues. */
    OPENS,
    /** The event ends the fault, and is not worth a message by itself. */
    CLOSES,
    /**
     * The event ends the fault. Without an open fault, it is sent as a one-off event to receivers that select its
     * level.
     */
    CLOSES_WITH_NEWS,
    /** The event ends all faults of its service, which is no longer wanted. They have not recovered. */
    FORGETS,

    /** The event has no end, and is sent once by itself. */
    NEWS
}
