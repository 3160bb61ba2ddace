package org.bolabaden.outrider.core.config.load.warnings;

import java.util.Optional;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;

/**
 * The warning that a local backend has the port that HAProxy would bind, and what this node loses by that. {@code lint}
 * and the event both use it.
 */
public final class PortConflictWarning {
    private PortConflictWarning() {}

    /** Returns the warning, or empty if no backend of the service has a port that HAProxy would bind. */
    public static Optional<String> of(Service service) {
        return service.ownBinds().stream()
                .findFirst()
                .map(
                        backend -> service.section() == RegistrySection.TCP
                                ? "port " + service.port().orElseThrow() + " is used by the local server "
                                        + backend.endpoint()
                                        + ", so this node has no failover: its clients can reach only that server"
                                        + (service.primary().isPresent() ? ", even while it is not the primary" : "")
                                        + "; for failover, give the server or the service another port, or set haproxy.tcp_bind"
                                        + " in watcher.yaml to another address"
                                : "the backend " + backend.endpoint()
                                        + " gets no requests from this node, because HAProxy binds that port and would connect to"
                                        + " itself; give the backend another port, or change haproxy.http_bind in watcher.yaml");
    }
}
