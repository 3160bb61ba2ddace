package org.bolabaden.outrider.support.redis;

import java.util.Optional;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.secret.LoginCredentials;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;

/**
 * The address, login and TLS settings of a connection to Redis. Equal targets share one connection.
 *
 * @param login empty for no login
 * @param tls {@link HealthCheckTlsSettings#OFF} for plain TCP
 * @param use when the login is sent
 */
public record ConnectionTarget(
        Endpoint address, Optional<LoginCredentials> login, HealthCheckTlsSettings tls, LoginUse use) {
    /** Says when a configured login is sent to the server. */
    public enum LoginUse {
        /** The login is required: the connection fails if the server refuses it. */
        ALWAYS,
        /** The login is tried first; a server that has no password is used without it. */
        WHERE_TAKEN,
        /**
         * The login is sent only if the server demands one. This is for a Sentinel whose configured login is that of
         * the Redis servers, and so may not be meant for it.
         */
        WHEN_ASKED
    }

    /** Returns the name that the server's certificate must have. */
    String serverName() {
        return tls.serverName().orElse(address.host());
    }

    @Override
    public String toString() {
        return address.toString();
    }
}
