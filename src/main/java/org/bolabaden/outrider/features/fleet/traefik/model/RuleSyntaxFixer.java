package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.observe.TraefikRuleRedactor;

/**
 * Repairs the usual slips in a rule: single quotes, a bracket that is missing or spare at the end, and the syntax of
 * Traefik 2. Pure.
 */
public final class RuleSyntaxFixer {
    private static final int MAX = 300;

    private RuleSyntaxFixer() {}

    /** Returns a rule that Traefik takes; empty if these repairs give none, or if the rule may hold a secret. */
    public static Optional<String> of(String rule, Protocol protocol) {
        if (rule.length() > MAX || !TraefikRuleRedactor.of(rule).equals(rule)) {
            return Optional.empty();
        }
        String quoted = rule.strip().replace('\'', '`');
        return Stream.of(quoted, quoted + ")", quoted.replaceFirst("\\)$", ""))
                .flatMap(text -> Stream.concat(Stream.of(text), translated(text).stream()))
                .filter(text -> !text.equals(rule) && Rule.fault(text, protocol).isEmpty())
                .findFirst();
    }

    private static Optional<String> translated(String rule) {
        try {
            return Optional.of(Rule.read(rule, Rule.Syntax.V2).text());
        } catch (RuleException unreadable) {
            return Optional.empty();
        }
    }
}
