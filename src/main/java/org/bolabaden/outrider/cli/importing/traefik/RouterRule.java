package org.bolabaden.outrider.cli.importing.traefik;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.importing.draft.RuleScope;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.RuleException;

/**
 * A router's rule in the terms of services.yaml. Pure.
 *
 * @param scope its hosts and paths; a placeholder if it has an error
 * @param taken every request that the router may take, however little of its rule can be read
 * @param error why services.yaml cannot express the rule
 */
record RouterRule(RuleScope scope, Rule taken, Optional<String> error) {
    private static final RuleScope NOWHERE = new RuleScope(List.of("*"), List.of());
    private static final Rule NOTHING = new Rule.Any(List.of());
    private static final Rule UNKNOWN = Rule.Matcher.of("unknown", List.of("?"));
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{[^}]{0,200}+}|\\$[A-Za-z_]\\w*+");

    static RouterRule of(Router router) {
        String text = router.ruleText();
        if (text.isBlank()) {
            return failed(NOTHING, router.provider().equals("docker") ? RouterReader.NO_RULE : "it has no rule");
        }
        Rule taken = router.rule().map(RouterRule::withAnyValue).orElseGet(() -> guessed(text));
        if (VARIABLE.matcher(text).find()) {
            return failed(
                    taken,
                    "its rule cannot be imported: it contains an unresolved variable; replace that with its value");
        }
        try {
            RuleScope scope = RuleScope.of(text);
            return router.rule().isPresent()
                    ? new RouterRule(scope, taken, Optional.empty())
                    : failed(
                            taken,
                            "its rule cannot be imported: " + router.ruleFault().orElse("it cannot be read"));
        } catch (IllegalArgumentException other) {
            return failed(
                    taken,
                    "its rule cannot be imported: " + other.getMessage()
                            + (router.provider().equals("docker") ? ContainerLabelConverter.DISCOVERY : ""));
        }
    }

    private static RouterRule failed(Rule taken, String error) {
        return new RouterRule(NOWHERE, taken, Optional.of(error));
    }

    /**
     * Returns a stand-in for a Traefik rule that cannot be parsed. It may match the hosts that the text names, or any
     * host if the text names none or contains a variable.
     */
    private static Rule guessed(String text) {
        try {
            Rule guess = Rule.readOrGuess(text);
            return guess.hosts().isEmpty() || VARIABLE.matcher(text).find()
                    ? UNKNOWN
                    : new Rule.All(List.of(guess, UNKNOWN));
        } catch (RuleException unreadable) {
            return UNKNOWN;
        }
    }

    /** Returns the Traefik rule with each unresolved variable treated as possibly matching any value. */
    private static Rule withAnyValue(Rule rule) {
        return switch (rule) {
            case Rule.All all ->
                new Rule.All(all.parts().stream().map(RouterRule::withAnyValue).toList());
            case Rule.Any any ->
                new Rule.Any(any.parts().stream().map(RouterRule::withAnyValue).toList());
            case Rule.Not not -> new Rule.Not(withAnyValue(not.part()));
            case Rule.Matcher one -> {
                Matcher variable = VARIABLE.matcher(one.argument());
                if (!variable.find()) {
                    yield one;
                }
                String host = Stream.of(VARIABLE.split(one.argument(), -1))
                        .map(com.google.re2j.Pattern::quote)
                        .collect(Collectors.joining(".*", "(?i)^", "$"));
                yield one.name().matches("host|hostsni")
                        ? new Rule.All(List.of(Rule.Matcher.of("hostregexp", List.of(host)), UNKNOWN))
                        : UNKNOWN;
            }
        };
    }
}
