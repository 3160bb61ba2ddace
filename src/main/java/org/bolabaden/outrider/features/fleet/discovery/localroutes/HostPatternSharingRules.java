package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.features.fleet.discovery.routes.WildcardHostReport;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.HostPatterns;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * Says which patterns of hosts in this node's routers the other nodes serve. Pure.
 *
 * @param version that of this node's Traefik; empty if it is not known
 */
record HostPatternSharingRules(LocalOnlyRouterReasons reasons, Optional<TraefikVersion> version) {

    private static final TraefikVersion WITH_WILDCARDS = new TraefikVersion(3, 7, 0);
    private static final TraefikVersion WITH_DOUBLE_WILDCARDS = new TraefikVersion(3, 8, 0);

    static List<ClaimedHost> of(Router router) {
        return router.rule().map(HostPatterns::in).orElse(List.of());
    }

    /** Returns why a router's pattern could not be shared even with an entry in services.yaml; empty if it could. */
    Optional<String> obstacle(Router router, ClaimedHost pattern, EntryPoint entryPoint) {
        if (router.rule().filter(HostPatterns::hasDoubleWildcard).isPresent()
                && version.filter(own -> own.isAtLeast(WITH_DOUBLE_WILDCARDS)).isEmpty()) {
            return Optional.of("Traefik supports ** in Host only from 3.8 on; write it with HostRegexp");
        }
        if (router.rule().filter(HostPatterns::hasWildcard).isPresent()
                && version.filter(own -> !own.isAtLeast(WITH_WILDCARDS)).isPresent()) {
            return Optional.of("Traefik supports a wildcard in Host only from 3.7 on; write it with HostRegexp");
        }
        // Beside a wildcard in Host, the entry point's options hold for the connections. Other nodes write a
        // HostRegexp, which has no say.
        boolean asAtOtherNodes = router.tlsOptions().equals(entryPoint.tlsOptions())
                && router.rule().filter(HostPatterns::hasWildcard).isEmpty();
        if (router.hasOwnTlsOptions() && !asAtOtherNodes) {
            return Optional.of("other nodes cannot apply TLS options to a host pattern");
        }
        return reasons.ofClaimed(pattern.text());
    }

    /** Returns the reason for a pattern that services.yaml does not name; empty if it does. */
    Optional<String> lackOfEntry(ClaimedHost pattern) {
        return reasons.rules().hasEntry(pattern)
                ? Optional.empty()
                : Optional.of("other nodes serve a host pattern only if services.yaml names it: "
                        + WildcardHostReport.entry(pattern));
    }

    /** Returns the hosts of the routers that Traefik refuses, as far as a shared pattern would get their requests. */
    List<ClaimedHost> disabled(List<Router> routers) {
        return reasons.rules()
                .belowPatterns(routers.stream()
                        .filter(router -> !router.enabled())
                        .map(router -> Rule.readOrGuess(router.ruleText()))
                        .flatMap(rule -> Stream.concat(
                                rule.hosts().stream(),
                                HostPatterns.in(rule).stream().map(ClaimedHost::text))));
    }
}
