package org.bolabaden.outrider.core.health.probe.engine;

import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.OutboundAddressPolicy;

/**
 * Watches the host names that a proxy resolves for itself while the registry may not use all addresses. A check of
 * another host, or of the address under {@code nodes:}, does not show where the proxy sends clients. Confined to the
 * loop's thread.
 *
 * @param resolver fails for a name that resolves to a forbidden address
 */
record ForbiddenBackendAddressDetector(Resolver resolver, OutboundAddressPolicy policy) {
    /**
     * Resolves the host name by which the proxy reaches the checked backend, to detect a forbidden address. It is empty
     * if there is no such separate name, or all addresses are allowed.
     */
    Optional<Resolver.Result> find(ScheduledCheck scheduled, long now) {
        return policy.isLimited() && scheduled.partOf == null
                ? scheduled.prepared.proxied().map(name -> resolver.find(name, now))
                : Optional.empty();
    }

    /** Forgets all host names except the given ones. */
    void retain(Set<String> hosts) {
        resolver.retain(hosts);
    }
}
