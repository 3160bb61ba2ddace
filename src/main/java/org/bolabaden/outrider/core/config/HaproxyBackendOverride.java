package org.bolabaden.outrider.core.config;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.values.MaintenanceWindow;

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
        List<MaintenanceWindow> maintenance,
        ActionChoices actions) {
    public static final HaproxyBackendOverride NONE = new HaproxyBackendOverride(
            false, Optional.empty(), Optional.empty(), Optional.empty(), List.of(), ActionChoices.NONE);

    /** Returns this entry with the defaults of services.yaml filled in. */
    public HaproxyBackendOverride inheriting(ActionChoices defaults) {
        return new HaproxyBackendOverride(ignored, check, primary, standbys, maintenance, defaults.under(actions));
    }
}
