package org.bolabaden.outrider.discovery;

import java.util.List;
import org.bolabaden.outrider.traefik.model.Rule;

/**
 * Prepares a rule for logs and API answers. It hides the value that the rule expects of a header or a query, which may
 * be a key that passes a login. Pure.
 */
public final class ShownRule {
    private static final String HIDDEN = "***";

    private ShownRule() {}

    /** Returns the rule of an offered route with its header and query values hidden. */
    public static String of(String rule) {
        Rule read = Rule.asWritten(rule);
        return read.matchers().anyMatch(ShownRule::hasValue) ? hidden(read).text() : rule;
    }

    private static Rule hidden(Rule rule) {
        return switch (rule) {
            case Rule.All all ->
                new Rule.All(all.parts().stream().map(ShownRule::hidden).toList());
            case Rule.Any any ->
                new Rule.Any(any.parts().stream().map(ShownRule::hidden).toList());
            case Rule.Not not -> new Rule.Not(hidden(not.part()));
            case Rule.Matcher matcher ->
                hasValue(matcher) ? Rule.Matcher.of(matcher.name(), List.of(matcher.argument(), HIDDEN)) : matcher;
        };
    }

    private static boolean hasValue(Rule.Matcher matcher) {
        return matcher.arguments().size() > 1;
    }
}
