package org.bolabaden.outrider.core.config;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.secret.LoginCredentials;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;

/**
 * The Sentinels that name the primary of a Redis service.
 *
 * @param master the name under which the Sentinels monitor the service
 * @param sentinels their addresses; at least one
 * @param redis the credentials for the Redis servers; empty for no login
 * @param login the credentials for the Sentinels; empty for no login
 * @param redisTls the TLS settings for the Redis servers; {@link HealthCheckTlsSettings#OFF} for plain TCP
 * @param sentinelTls the TLS settings for the Sentinels
 * @param isolation how long the current primary is kept while no majority of the Sentinels answers; empty for no limit
 */
public record SentinelSettings(
        String master,
        List<Endpoint> sentinels,
        Optional<LoginCredentials> redis,
        Optional<LoginCredentials> login,
        HealthCheckTlsSettings redisTls,
        HealthCheckTlsSettings sentinelTls,
        Optional<Duration> isolation) {
    public SentinelSettings {
        // The characters that Sentinel itself allows in a master's name.
        if (!master.matches("[A-Za-z0-9._-]{1,128}")) {
            throw new IllegalArgumentException("not a master name: '" + master + "' (letters, digits, '.', '-', '_')");
        }
        sentinels = List.copyOf(sentinels);
        if (sentinels.isEmpty()) {
            throw new IllegalArgumentException("no sentinel given");
        }
    }
}
