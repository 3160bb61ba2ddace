package org.bolabaden.outrider.core.config.settings;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.secret.LoginCredentials;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;

/** A shared Redis or etcd through which the sidecars exchange what they see. */
public sealed interface PeerStateStoreSettings {
    /** Returns the prefix of all keys that Outrider uses in the store. */
    String prefix();

    /** Returns the CAs that verify the store. It is empty without TLS, or if the system's CAs are used. */
    Optional<Path> caFile();

    /** Returns the credentials for the store, or empty if it needs no login. */
    Optional<LoginCredentials> login();

    /** Returns the client certificate for the store, or empty if there is none. */
    Optional<HealthCheckTlsSettings.Credentials> credentials();

    /**
     * A Redis server as the peers' store.
     *
     * @param service the service whose current primary is the store; without this and an address, the only service that
     *     has a primary
     * @param address a fixed address of the store, whichever server is the primary; if empty, the service's primary is
     *     used
     */
    record Redis(
            Optional<ServiceName> service,
            Optional<Endpoint> address,
            Optional<LoginCredentials> login,
            Optional<Path> caFile,
            Optional<HealthCheckTlsSettings.Credentials> credentials,
            boolean tls,
            String prefix)
            implements PeerStateStoreSettings {}

    /**
     * An etcd cluster as the peers' store.
     *
     * @param endpoints its members' client URLs, at least one; tried one after the other
     * @param credentials the client certificate to present; empty: none
     */
    record Etcd(
            List<URI> endpoints,
            Optional<LoginCredentials> login,
            Optional<Path> caFile,
            Optional<HealthCheckTlsSettings.Credentials> credentials,
            String prefix)
            implements PeerStateStoreSettings {
        public Etcd {
            endpoints = List.copyOf(endpoints);
        }
    }
}
