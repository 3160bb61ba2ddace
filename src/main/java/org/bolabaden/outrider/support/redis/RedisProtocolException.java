package org.bolabaden.outrider.support.redis;

/** Thrown when a server does not speak the Redis protocol. The message never quotes the server. */
public final class RedisProtocolException extends Exception {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception without a stack trace, since it can be frequent.
     *
     * @param message what is wrong, in our own words
     */
    public RedisProtocolException(String message) {
        super(message, null, false, false);
    }
}
