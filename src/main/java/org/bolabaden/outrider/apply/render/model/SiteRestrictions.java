package org.bolabaden.outrider.apply.render.model;

import java.util.Set;
import org.bolabaden.outrider.config.registry.DiscoveryRules;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.settings.NodeSettings.Template;
import org.bolabaden.outrider.config.registry.settings.ProxyKind;
import org.bolabaden.outrider.config.registry.values.ServiceName;

/**
 * Tells which sites have access control that only Traefik with the built-in template can respect. Every other proxy
 * and template closes them. Pure.
 *
 * @param byRouters the services that a router of the user's protects wholly or in part, on this node or another
 * @param rules names the harmless middlewares
 */
public record SiteRestrictions(Set<ServiceName> byRouters, DiscoveryRules rules) {
    public static final SiteRestrictions NONE = new SiteRestrictions(Set.of(), DiscoveryRules.ALL);

    public SiteRestrictions {
        byRouters = Set.copyOf(byRouters);
    }

    boolean closesInHaproxy(Service service) {
        return byRouters.contains(service.name()) || service.needsTraefik(rules);
    }

    /** Returns true if the template must not see the service, because it is not known to close it. */
    boolean hidesFrom(Template template, Service service) {
        return !template.isBuiltinOrCopy()
                && (ProxyKind.of(template) == ProxyKind.HAPROXY
                        ? closesInHaproxy(service)
                        : byRouters.contains(service.name()));
    }
}
