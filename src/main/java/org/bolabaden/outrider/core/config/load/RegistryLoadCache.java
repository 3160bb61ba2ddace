package org.bolabaden.outrider.core.config.load;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.load.services.ParsedServicesCache;
import org.bolabaden.outrider.core.config.settings.RegistryRights;
import org.bolabaden.outrider.core.config.values.ServiceName;

/**
 * What one load of the registry leaves for the next, so that an edit costs little more than what it changes.
 *
 * @param rights the rights by which the services were decoded
 * @param files the decoded services of each file
 * @param services the finished services
 */
record RegistryLoadCache(
        Optional<RegistryRights> rights, Map<Path, ParsedServicesCache> files, Map<ServiceName, Service> services) {
    static final RegistryLoadCache NONE = new RegistryLoadCache(Optional.empty(), Map.of(), Map.of());

    /** Returns this load if it was made with the same rights, and else none. */
    RegistryLoadCache under(RegistryRights now) {
        return rights.equals(Optional.of(now)) ? this : NONE;
    }

    ParsedServicesCache of(Path file) {
        return files.getOrDefault(file, ParsedServicesCache.NONE);
    }

    /**
     * Returns the earlier object of a service that has not changed, so that all later comparisons succeed by identity.
     */
    Service shared(Service service) {
        Service earlier = services.getOrDefault(service.name(), service);
        return earlier.equals(service) ? earlier : service;
    }
}
