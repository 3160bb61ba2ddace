package org.bolabaden.outrider.features.outputs.render.model;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.features.fleet.traefik.model.HostToRegexpRewriter;

/** Makes the {@link RoutersModel} of a service. Pure. */
record RoutersModelFactory(NodeSettings.Traefik traefik, RouterCoexistenceRules routers, TraefikRules rules) {
    // Traefik before this release has no child routers, or loses the children of a router with several entry points.
    private static final TraefikVersion CHILD_ROUTERS = new TraefikVersion(3, 6, 2);

    RoutersModel of(Service service, SiteModel site, String directHost) {
        if (service.section() == RegistrySection.TCP) {
            return RoutersModel.alone(List.of());
        }
        RouterCoexistenceRules.OfService planned = routers.of(service, traefik);
        boolean open = isOpen(service, planned);
        boolean direct = planned.direct()
                && !isProtectedByOthers(service, directHost)
                && !routers.syntax().hasOtherOptions(directHost, planned.tlsOptions(), traefik);
        List<ServiceRouter> own = open && (!site.claims().isEmpty() || rules.sharesAHost(service))
                ? ServiceRouter.of(service, site, planned, rules, traefik)
                : List.of();
        Optional<RoutersSharingRateLimit> rate =
                RoutersSharingRateLimit.of(service, own, planned, direct ? directHost : "");
        return new RoutersModel(
                open,
                direct,
                planned.cached(),
                planned.priority(),
                planned.rule(rules.ofNames(service)),
                planned.middlewares(),
                own,
                planned.tlsOptions(),
                rate.isPresent() && hasChildRouters() ? rate.get() : null,
                refusal(service, planned).orElse(null),
                routers.copies().getOrDefault(service.name(), ""),
                directHost.isEmpty() ? 0 : routers.directPriority().applyAsInt(directHost),
                form(service, planned, HostToRegexpRewriter.in(rules.ofNames(service)), resolver(service, site)),
                form(service, planned, List.of(directHost), traefik.certificateResolver()));
    }

    private TlsHostMatcherSyntax form(
            Service service, RouterCoexistenceRules.OfService planned, List<String> hosts, Optional<String> resolver) {
        String options = service.site().entryPoint().options().orElse(planned.tlsOptions());
        return routers.syntax().ofService(hosts, options, traefik, resolver);
    }

    /**
     * Returns the service's certificate resolver, unless its TLS settings list the domains already, as they do for a
     * wildcard.
     */
    private Optional<String> resolver(Service service, SiteModel site) {
        return site.traefik().tls().contains(", domains: [")
                ? Optional.empty()
                : service.site().entryPoint().resolver().or(traefik::certificateResolver);
    }

    /**
     * Returns true if Traefik routers are written for the service's host names. A service with TLS options gets them
     * only if {@code traefik.https_entrypoint} is set, since the options would not apply otherwise.
     */
    private boolean isOpen(Service service, RouterCoexistenceRules.OfService planned) {
        return planned.open()
                && (service.site().entryPoint().options().isEmpty()
                        || traefik.httpsEntryPoint().isPresent())
                && (planned.patterns() != RouterCoexistenceRules.Patterns.REFUSED
                        || !rules.ofNames(service).isEmpty());
    }

    private boolean isProtectedByOthers(Service service, String directHost) {
        return service.middlewares().isEmpty()
                && !service.site().isProtected()
                && routers.protectedHosts().test(directHost);
    }

    /**
     * Returns true if Traefik is known to have child routers. The release must be known, since an earlier Traefik would
     * drop the whole file.
     */
    private boolean hasChildRouters() {
        return traefik.version()
                .or(routers::version)
                .filter(release -> release.isAtLeast(CHILD_ROUTERS))
                .isPresent();
    }

    private Optional<ProtectedPathDenyRouters> refusal(Service service, RouterCoexistenceRules.OfService planned) {
        if (planned.priority() != RouterCoexistenceRules.ABOVE_LABELS) {
            return Optional.empty();
        }
        return Optional.of(rules.ofProtectedPaths(service))
                .filter(rule -> !rule.isEmpty())
                .map(rule -> new ProtectedPathDenyRouters(rule, routers.entryPoints(), routers.secureEntryPoints()));
    }
}
