package org.bolabaden.outrider.fleet.discovery.connectivity;

import java.util.Optional;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.BackendTls;
import org.bolabaden.outrider.config.registry.checks.HealthCheckDefinition;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.config.registry.values.Weight;
import org.bolabaden.outrider.support.names.Endpoint;

/** Makes backends that are not in the registry, so that the probe engine can check further addresses. */
public final class SyntheticProbeBackendFactory {
    private SyntheticProbeBackendFactory() {}

    /** Returns the backend for one address. The service tells its results from those of other checks. */
    public static Backend of(ServiceName service, Endpoint address, HealthCheckDefinition check) {
        return new Backend(
                new BackendId(service, address),
                new NodeName(address.host()),
                address,
                false,
                Weight.DEFAULT,
                Optional.empty(),
                new BackendTls(Optional.empty(), Optional.empty()),
                check);
    }
}
