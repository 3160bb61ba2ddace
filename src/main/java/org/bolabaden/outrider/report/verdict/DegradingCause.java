package org.bolabaden.outrider.report.verdict;

import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.observe.Worded;

/**
 * The kinds of cause that turn this node's status from {@code ok} into {@code degraded} although no service is down.
 * Scripts depend on that word and on the exit code of {@code outrider status}, so a new constant is a breaking change.
 */
public enum DegradingCause implements Worded {
    /** The files have a mistake, and an earlier registry runs. */
    REGISTRY,
    /** A change of the registry is held, such as one that removes most services. */
    REGISTRY_HELD,
    /** The registry cannot be fetched. */
    DISTRIBUTION,
    /** A rendered file is not in force. */
    OUTPUT,
    /** HAProxy's runtime socket is missing, closed to Outrider's user, or below {@code level admin}. */
    SOCKET,
    /** Traefik's routers cannot be read. */
    DISCOVERY,
    /** The hop to another node is broken. */
    HOP,
    /** This node's public DNS records are not right. */
    DNS,
    /** A service gives requests to backends that are down. */
    PANIC,
    /** A service, a proxy or a file is not ready, by plan or for a moment. */
    NOT_READY;

    /** Returns true if the cause is of one of these kinds. */
    public static boolean includes(Cause cause) {
        return Worded.of(values(), cause.kind()).isPresent();
    }
}
