package org.bolabaden.outrider.features.outputs.traefik;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.features.fleet.traefik.model.RuleHostCoverage;

/** Repeats the rule of a user's router for the host names of a service that it does not name. Pure. */
final class RulesAtAliases {
    private RulesAtAliases() {}

    /** Returns rules for the router's requests at all names of the service; empty if they cannot be written. */
    static Optional<List<String>> of(UserDefinedRouter router, Service service) {
        List<HostPattern> missed = service.hosts().stream()
                .filter(host -> router.rule().reach(HostPattern.sample(host.text())) == RuleHostCoverage.NOTHING)
                .toList();
        if (missed.isEmpty()) {
            return Optional.of(List.of(router.text()));
        }
        return service.hosts().stream()
                .map(RulesAtAliases::matcher)
                .filter(router.text()::contains)
                .findFirst()
                .filter(_ -> missed.stream().noneMatch(HostPattern::isWild))
                .map(named -> Stream.concat(
                                Stream.of(router.text()),
                                missed.stream().map(host -> router.text().replace(named, matcher(host))))
                        .toList());
    }

    private static String matcher(HostPattern host) {
        return "Host(`" + host.text() + "`)";
    }
}
