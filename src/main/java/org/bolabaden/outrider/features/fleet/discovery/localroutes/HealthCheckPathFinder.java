package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.HealthCheckLabels;
import org.bolabaden.outrider.features.fleet.traefik.model.HealthCheckRuleMatcher;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;

/** Finds the path at which a check reaches a route. Pure. */
final class HealthCheckPathFinder {
    private HealthCheckPathFinder() {}

    /**
     * Returns the path for the route's check; empty if a check might miss the route, and so take its container for
     * absent, or if the container's label forbids requests.
     */
    static Optional<String> of(Rule rule, String host, HealthCheckLabels labels, String router) {
        return Stream.of(labels.path(router), rule.examplePath(host))
                .flatMap(Optional::stream)
                .filter(path -> !labels.isOff(router)
                        && new HealthCheckRuleMatcher(host, path, _ -> true).match(rule) == Rule.Match.YES)
                .findFirst();
    }
}
