package org.bolabaden.outrider.core.config;

import java.net.URI;
import java.util.Optional;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * One backend of a service: a place where the service runs or is reached.
 *
 * @param id the backend's name
 * @param node the node that it runs on: the {@code nodes:} entry that it names, or else its own host
 * @param address where connections really go: the node's {@code address:} if it has one, else the host of the id
 * @param local whether the backend runs on this node
 * @param weight its share of the pool's traffic
 * @param url set if the backend is reached through its node's own proxy, by {@code http} or {@code https}
 * @param backendTls how its certificate is verified if it is reached by {@code https}
 * @param check its health check
 * @param protocol the protocol that proxies and checks use with it
 * @param followed its server, if the backend comes from a followed HAProxy
 */
public record Backend(
        BackendId id,
        NodeName node,
        Endpoint address,
        boolean local,
        Weight weight,
        Optional<URI> url,
        BackendTls backendTls,
        HealthCheckDefinition check,
        BackendProtocol protocol,
        Optional<FollowedServer> followed) {
    /** Creates a backend that does not come from HAProxy. */
    public Backend(
            BackendId id,
            NodeName node,
            Endpoint address,
            boolean local,
            Weight weight,
            Optional<URI> url,
            BackendTls backendTls,
            HealthCheckDefinition check,
            BackendProtocol protocol) {
        this(id, node, address, local, weight, url, backendTls, check, protocol, Optional.empty());
    }

    /** Creates a backend without special protocol settings. It uses TLS only if its URL says so. */
    public Backend(
            BackendId id,
            NodeName node,
            Endpoint address,
            boolean local,
            Weight weight,
            Optional<URI> url,
            BackendTls backendTls,
            HealthCheckDefinition check) {
        this(id, node, address, local, weight, url, backendTls, check, BackendProtocol.PLAIN);
    }

    /** Returns this backend with another health check. */
    public Backend with(HealthCheckDefinition other) {
        return new Backend(id, node, address, local, weight, url, backendTls, other, protocol, followed);
    }

    /** Returns a copy of this backend that belongs to the given service and has the given check. */
    public Backend of(ServiceName service, HealthCheckDefinition other) {
        return new Backend(
                new BackendId(service, id.endpoint()), node, address, local, weight, url, backendTls, other, protocol);
    }

    /** Returns true if a followed HAProxy has the server as a {@code backup}. */
    public boolean isBackup() {
        return followed.filter(FollowedServer::backup).isPresent();
    }

    /** Returns true if the server is drained or in maintenance in a followed HAProxy. */
    public boolean isPaused() {
        return followed.filter(FollowedServer::paused).isPresent();
    }

    /** Returns whether connections to the backend use TLS from the first byte. */
    public boolean tls() {
        return url.map(u -> "https".equals(u.getScheme())).orElse(protocol.tls());
    }

    @Override
    public String toString() {
        return id + (local ? " (local)" : "");
    }
}
