package org.bolabaden.outrider.core.config;

import java.util.Optional;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.support.secret.LoginCredentials;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;

/** How the primary of a service is determined. The primary is the only backend that gets sessions. */
public sealed interface PrimaryDetectionMethod {
    /** The primary is the backend that a majority of Redis Sentinels names and that confirms the role itself. */
    record Sentinels(SentinelSettings settings) implements PrimaryDetectionMethod {}

    /**
     * The primary is named in services.yaml.
     *
     * @param backend one of the service's backends
     */
    record Named(BackendId backend) implements PrimaryDetectionMethod {}

    /**
     * The primary is found by sending {@code ROLE} to each backend.
     *
     * @param login the credentials for the backends; empty for no login
     * @param tls the TLS settings; {@link HealthCheckTlsSettings#OFF} for plain TCP
     */
    record ByRole(Optional<LoginCredentials> login, HealthCheckTlsSettings tls) implements PrimaryDetectionMethod {}

    /**
     * No key names a primary, and {@link OneBackendRule} applies: the first backend serves, or the Redis server that it
     * replicates.
     *
     * @param first the first backend that has a weight
     * @param asking how the backends are asked for their role; empty if the files show that they are no Redis servers
     * @param isRedis whether the health check says that they are
     */
    record FirstListed(BackendId first, Optional<ByRole> asking, boolean isRedis) implements PrimaryDetectionMethod {}
}
