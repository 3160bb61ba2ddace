package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.BackendTls;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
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
