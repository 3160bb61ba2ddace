package org.bolabaden.outrider.features.fleet.discovery.routes;

import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.features.fleet.traefik.model.HostPatterns;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * A router for clients that takes hosts which it does not name, such as a catch-all.
 *
 * @param router its name, with its provider
 * @param rule empty if it cannot be read; it may then take any request
 */
public record WildcardRouter(String router, Optional<Rule> rule, int priority, EntryPointScheme scheme) {

    /** Returns true if a wildcard in its {@code Host} gets the host's TLS connections. */
    public boolean endsTlsByWildcard(String host) {
        return scheme == EntryPointScheme.HTTPS
                && rule.stream()
                        .flatMap(Rule::matchers)
                        .anyMatch(matcher ->
                                matcher.name().equals("host") && matcher.takesUnnamedHosts() && matcher.mayTake(host));
    }

    /** Returns this router restricted to that host; empty if it takes none of the host's requests. */
    public Optional<NodeRoutes.UnsharedRouter> at(ClaimedHost host) {
        return rule.map(known -> HostPatterns.restricted(known, host).map(Rule::text))
                .orElse(Optional.of(""))
                .map(taken -> new NodeRoutes.UnsharedRouter(host, priority, taken, Set.of(scheme)));
    }
}
