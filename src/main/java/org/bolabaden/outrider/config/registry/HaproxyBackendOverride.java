package org.bolabaden.outrider.config.registry;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.checks.HealthCheckDefinition;
import org.bolabaden.outrider.config.registry.values.MaintenanceWindow;

/**
 * An entry of services.yaml without {@code backends}, which adds to the backend of that name in a followed HAProxy.
 *
 * @param ignored whether Outrider leaves the backend alone
 */
public record HaproxyBackendOverride(
        boolean ignored,
        Optional<HealthCheckDefinition> check,
        Optional<PrimaryDetectionMethod> primary,
        Optional<Boolean> standbys,
        List<MaintenanceWindow> maintenance) {
    public static final HaproxyBackendOverride NONE =
            new HaproxyBackendOverride(false, Optional.empty(), Optional.empty(), Optional.empty(), List.of());
}
