package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule.Matcher;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule.Syntax;

/**
 * Translates the matchers of Traefik 2 into those of Traefik 3. A form that only Traefik 2 has, such as a {@code Host}
 * with several names, is always translated. A form that both have with different meanings is translated as the syntax
 * says.
 */
record V2RuleTranslator(Syntax syntax) {
    // Matches a placeholder of Traefik 2: {name} or {name:pattern}, where the pattern may have counts in braces. It
    // does not match the braces of \p{L} or \x{ff}.
    private static final Pattern PLACEHOLDER =
            Pattern.compile("(?<!\\\\[pPx])\\{[A-Za-z_][A-Za-z0-9_-]*+(?::((?:[^{}]++|\\{[^{}]*+})*+))?}");

    Rule of(Rule rule) {
        return switch (rule) {
            case Rule.All all -> new Rule.All(all.parts().stream().map(this::of).toList());
            case Rule.Any any -> new Rule.Any(any.parts().stream().map(this::of).toList());
            case Rule.Not not -> new Rule.Not(of(not.part()));
            case Matcher matcher -> matcher(matcher);
        };
    }

    private Rule matcher(Matcher old) {
        return switch (old.name()) {
            case "host", "hostheader" -> anyOf(old, host -> matcher("host", host));
            case "hostsni", "method", "clientip", "alpn" -> anyOf(old, value -> matcher(old.name(), value));
            case "hostregexp", "hostsniregexp" -> anyOf(old, host -> hostPattern(old.name(), host));
            case "path", "pathprefix" -> anyOf(old, path -> path(old.name(), path));
            case "headers" -> header("header", old);
            case "headersregexp" -> header("headerregexp", old);
            case "query" -> syntax == Syntax.V2 ? query(old) : old;
            default -> untranslated(old);
        };
    }

    private Rule hostPattern(String name, String host) {
        if (isTemplate(host)) {
            return matcher(name, "(?i)^" + regex(host, "[^.]+") + "$");
        }
        // Traefik 2 ignores case in host patterns, and Traefik 3 does not.
        return matcher(name, syntax == Syntax.EITHER ? "(?i)" + host : host);
    }

    private Rule path(String name, String path) {
        return path.indexOf('{') >= 0 && isTemplate(path)
                ? matcher("pathregexp", "^" + regex(path, "[^/]+") + (name.equals("path") ? "$" : ""))
                : matcher(name, path);
    }

    private boolean isTemplate(String argument) {
        return syntax == Syntax.V2
                || (syntax == Syntax.EITHER && PLACEHOLDER.matcher(argument).find());
    }

    private String regex(String template, String segment) {
        StringBuilder regex = new StringBuilder();
        java.util.regex.Matcher placeholders = PLACEHOLDER.matcher(template);
        int from = 0;
        while (placeholders.find()) {
            String pattern = placeholders.group(1);
            regex.append(literal(template.substring(from, placeholders.start())))
                    .append(pattern == null ? segment : "(?:" + pattern + ")");
            from = placeholders.end();
        }
        return regex + literal(template.substring(from));
    }

    private String literal(String text) {
        if (syntax == Syntax.V2 && (text.contains("{") || text.contains("}"))) {
            throw untranslatable("a placeholder");
        }
        return com.google.re2j.Pattern.quote(text);
    }

    private Rule header(String name, Matcher old) {
        return old.arguments().size() == 2 ? Matcher.of(name, old.arguments()) : untranslated(old);
    }

    /** Translates {@code Query}, which unlike other matchers needs all its arguments to match. */
    private static Rule query(Matcher old) {
        if (!old.arguments().stream().allMatch(pair -> pair.matches("[^={]+=[^{]+"))) {
            throw untranslatable("a Query without a fixed value");
        }
        List<Rule> pairs = old.arguments().stream()
                .<Rule>map(pair -> Matcher.of("query", List.of(pair.split("=", 2))))
                .toList();
        return pairs.size() == 1 ? pairs.getFirst() : new Rule.All(pairs);
    }

    private Rule untranslated(Matcher old) {
        if (syntax == Syntax.V2) {
            throw untranslatable("the matcher " + old.name());
        }
        return old;
    }

    private static RuleException untranslatable(String what) {
        return new RuleException(
                "it is in the syntax of Traefik 2, and " + what + " cannot be translated into that of Traefik 3");
    }

    private static Rule anyOf(Matcher old, Function<String, Rule> translation) {
        List<Rule> parts = old.arguments().stream().map(translation).toList();
        return parts.size() == 1 ? parts.getFirst() : new Rule.Any(parts);
    }

    private static Rule matcher(String name, String argument) {
        return Matcher.of(name, List.of(argument));
    }
}
