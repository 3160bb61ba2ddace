package org.bolabaden.outrider.features.outputs.render.model;

import java.util.Set;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.load.services.OwnTemplate;
import org.bolabaden.outrider.core.config.values.ServiceName;

/**
 * Tells which sites have access control that only Traefik with the built-in template can respect. Every other proxy
 * and template closes them. Pure.
 *
 * @param byRouters the services that a router of the user's protects wholly or in part, on this node or another
 */
public record SiteRestrictions(Set<ServiceName> byRouters) {
    public static final SiteRestrictions NONE = new SiteRestrictions(Set.of());

    public SiteRestrictions {
        byRouters = Set.copyOf(byRouters);
    }

    boolean closesInHaproxy(Service service) {
        return byRouters.contains(service.name()) || service.needsTraefik();
    }

    /** Returns true if the template must not see the service, because it is not known to close it. */
    boolean hidesFrom(OwnTemplate template, Service service) {
        return byRouters.contains(service.name()) || template.wouldOpen(service);
    }
}
