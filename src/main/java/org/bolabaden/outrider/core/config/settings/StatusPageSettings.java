package org.bolabaden.outrider.core.config.settings;

import java.util.List;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The settings of the public status page.
 *
 * @param services the only services that the page shows, in this order
 */
public record StatusPageSettings(Endpoint listen, String title, List<ServiceName> services) {
    public StatusPageSettings {
        services = List.copyOf(services);
    }
}
