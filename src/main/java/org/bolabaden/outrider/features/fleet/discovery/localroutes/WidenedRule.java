package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRouteValidator;
import org.bolabaden.outrider.features.fleet.traefik.model.HostPatterns;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.RuleException;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * A router's rule without the conditions that other nodes cannot use. It takes all of the router's requests, and perhaps
 * more. Other nodes refuse those, since they would otherwise go to another application. Pure.
 */
record WidenedRule(Rule rule) {
    private static final Rule ALWAYS = new Rule.All(List.of());
    private static final Rule NEVER = new Rule.Any(List.of());

    /** Returns empty if Traefik does not serve the router, or if its rule has no structure that Outrider knows. */
    static Optional<WidenedRule> of(Router router) {
        try {
            Rule written = router.rule().orElseGet(() -> Rule.asWritten(router.ruleText()));
            Rule.Syntax syntax = router.rule().isPresent() ? Rule.Syntax.V3 : Rule.Syntax.V2;
            return Optional.of(new WidenedRule(widened(written, syntax, true))).filter(_ -> router.enabled());
        } catch (RuleException unreadable) {
            return Optional.empty();
        }
    }

    /** Returns the rule for one of its hosts, which takes the whole host if it would be too long. */
    String textFor(ClaimedHost host) {
        return HostPatterns.restricted(rule, host)
                .map(Rule::text)
                .filter(text -> NodeRouteValidator.isRule(text, host))
                .orElseGet(() -> HostPatterns.matcher(host).text());
    }

    private static Rule widened(Rule rule, Rule.Syntax syntax, boolean affirmed) {
        return switch (rule) {
            case Rule.All all -> new Rule.All(widened(all.parts(), syntax, affirmed));
            case Rule.Any any -> new Rule.Any(widened(any.parts(), syntax, affirmed));
            case Rule.Not not -> new Rule.Not(widened(not.part(), syntax, !affirmed));
            case Rule.Matcher matcher -> usable(matcher, syntax).orElse(affirmed ? ALWAYS : NEVER);
        };
    }

    private static List<Rule> widened(List<Rule> parts, Rule.Syntax syntax, boolean affirmed) {
        return parts.stream().map(part -> widened(part, syntax, affirmed)).toList();
    }

    private static Optional<Rule> usable(Rule.Matcher matcher, Rule.Syntax syntax) {
        try {
            return Optional.of(Rule.read(matcher.text(), syntax))
                    .filter(read -> NodeRouteValidator.isName(read.text())
                            && Rule.fault(read.text(), Protocol.HTTP).isEmpty());
        } catch (RuleException untranslatable) {
            return Optional.empty();
        }
    }
}
