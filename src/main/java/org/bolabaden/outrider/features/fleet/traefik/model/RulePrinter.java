package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.stream.Collectors;

/** Writes a rule in Traefik's syntax, with no more parentheses than it needs. */
final class RulePrinter {
    private RulePrinter() {}

    static String print(Rule rule) {
        return switch (rule) {
            case Rule.All all ->
                all.parts().stream()
                        .map(part -> part instanceof Rule.Any ? "(" + print(part) + ")" : print(part))
                        .collect(Collectors.joining(" && "));
            case Rule.Any any -> any.parts().stream().map(RulePrinter::print).collect(Collectors.joining(" || "));
            case Rule.Not(Rule part) -> part instanceof Rule.Matcher ? "!" + print(part) : "!(" + print(part) + ")";
            case Rule.Matcher matcher ->
                MatcherValidator.spelling(matcher.name())
                        + matcher.arguments().stream()
                                .map(RulePrinter::quoted)
                                .collect(Collectors.joining(", ", "(", ")"));
        };
    }

    private static String quoted(String argument) {
        return argument.indexOf('`') < 0
                ? "`" + argument + "`"
                : '"' + argument.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
