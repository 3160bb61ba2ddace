package org.bolabaden.outrider.features.fleet.discovery;

import java.util.Optional;
import org.bolabaden.outrider.core.config.HostPathRoute;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.features.fleet.discovery.RequestRouterMatcher.Candidate;
import org.bolabaden.outrider.features.fleet.discovery.services.RouterPriorityArithmetic;
import org.bolabaden.outrider.features.fleet.traefik.model.RuleHostCoverage;

/** The service of services.yaml that claims a request, and whether a label gets the request first. Pure. */
record RegistryRequestMatch(Service service, String host) {

    static Optional<RegistryRequestMatch> of(Registry registry, RouteLookupRequest request) {
        return HostPathRoute.find(registry.services().values(), request.host() + request.path())
                .map(service -> new RegistryRequestMatch(service, request.host()));
    }

    /**
     * Returns true if that router gets the request instead of this service of services.yaml. This mirrors the
     * priorities that Outrider writes for Traefik: protected services first, then the user's routers, then host
     * patterns and catch-alls.
     */
    boolean losesTo(Candidate router) {
        boolean isProtected = service.site().isProtected()
                || service.middlewares().filter(names -> !names.isEmpty()).isPresent();
        boolean hasPaths = !service.site().reach().paths().isEmpty();
        if ((isProtected && hasPaths) || router.priority() <= RouterPriorityArithmetic.PATTERNS) {
            return false;
        }
        if (service.hosts().stream().noneMatch(name -> !name.isWild() && name.takes(host))) {
            return true;
        }
        if (router.rule().reachOfAnyHost() != RuleHostCoverage.NOTHING) {
            return router.priority() > ("Host(`" + host + "`)").length();
        }
        return router.login() || router.rule().reach(host) != RuleHostCoverage.ALL || !(isProtected || hasPaths);
    }
}
