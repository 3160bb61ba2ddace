package org.bolabaden.outrider.registry;

import java.util.List;

/**
 * The status page for everybody.
 *
 * @param services those alone that it shows, in this order
 */
public record StatusPageSettings(Endpoint listen, String title, List<ServiceName> services) {
    public StatusPageSettings {
        services = List.copyOf(services);
    }
}
