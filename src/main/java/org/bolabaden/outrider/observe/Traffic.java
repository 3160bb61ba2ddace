package org.bolabaden.outrider.observe;

/**
 * What a proxy has counted of a service, in all or within some time.
 *
 * @param requests or sessions, where it speaks no HTTP
 * @param errors those of them that failed
 * @param sessions open now
 */
public record Traffic(long requests, long errors, long sessions) {
    public static final Traffic NONE = new Traffic(0, 0, 0);

    public Traffic plus(Traffic other) {
        return new Traffic(requests + other.requests, errors + other.errors, sessions + other.sessions);
    }
}
