package org.bolabaden.outrider.support.observe;

/**
 * A proxy's traffic counts for a service, in total or within a period.
 *
 * @param requests the requests, or the sessions of a service that is not HTTP
 * @param errors how many of them failed
 * @param sessions the sessions that are open now
 */
public record Traffic(long requests, long errors, long sessions) {
    public static final Traffic NONE = new Traffic(0, 0, 0);

    public Traffic plus(Traffic other) {
        return new Traffic(requests + other.requests, errors + other.errors, sessions + other.sessions);
    }
}
