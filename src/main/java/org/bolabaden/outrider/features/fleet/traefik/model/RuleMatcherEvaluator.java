package org.bolabaden.outrider.features.fleet.traefik.model;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.checks.RegexSizeEstimator;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule.Match;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule.Matcher;

/** Evaluates a single matcher of Traefik 3 for a host or a path. */
final class RuleMatcherEvaluator {
    private static final Set<String> OF_NAMES = Set.of("host", "hostsni");
    private static final Set<String> OF_HOST_PATTERNS = Set.of("hostregexp", "hostsniregexp");
    private static final Set<String> OF_PATHS = Set.of("path", "pathprefix", "pathregexp");

    // Patterns are limited because the memory for compiling one grows with the square of its length.
    private static final int MAX_PATTERN = 4_096;

    private RuleMatcherEvaluator() {}

    static boolean isOfHost(Matcher matcher) {
        return OF_NAMES.contains(matcher.name()) || OF_HOST_PATTERNS.contains(matcher.name());
    }

    /**
     * Returns true for a name such as {@code **.example.org}, by which Traefik 3.8 takes all names below that domain.
     */
    static boolean isOfAnyDepth(Matcher matcher) {
        return OF_NAMES.contains(matcher.name()) && matcher.argument().startsWith("**.");
    }

    static boolean isOfPath(Matcher matcher) {
        return OF_PATHS.contains(matcher.name());
    }

    static Optional<CachedRuleRegex> compile(String name, String argument) {
        return OF_HOST_PATTERNS.contains(name) || name.equals("pathregexp") ? compile(argument) : Optional.empty();
    }

    static Optional<CachedRuleRegex> compile(String pattern) {
        try {
            return isSafeToCompile(pattern)
                    ? Optional.of(new CachedRuleRegex(Pattern.compile(pattern)))
                    : Optional.empty();
        } catch (PatternSyntaxException invalid) {
            return Optional.empty();
        }
    }

    /**
     * Returns false if the regular expression is too large or could hang RE2/J, which loops for ever when it folds the
     * case of some non-ASCII letters. Such a pattern is not compiled, and counts as a possible match.
     */
    private static boolean isSafeToCompile(String pattern) {
        boolean beyondAscii = pattern.contains("\\x{") || pattern.chars().anyMatch(c -> c > 0x7f);
        return pattern.length() <= MAX_PATTERN
                && RegexSizeEstimator.of(pattern) <= RegexSizeEstimator.MAX_STEPS
                && !(beyondAscii && pattern.contains("(?"));
    }

    static Optional<String> namedHost(Matcher matcher) {
        return OF_NAMES.contains(matcher.name()) && !matcher.argument().startsWith("*")
                ? Optional.of(canonical(matcher.argument()))
                : Optional.empty();
    }

    static RuleHostCoverage reach(Matcher matcher, String host) {
        if (isOfPath(matcher)) {
            return matcher.name().equals("pathprefix") && matcher.argument().equals("/")
                    ? RuleHostCoverage.ALL
                    : RuleHostCoverage.PATHS;
        }
        return switch (match(matcher, host, "/")) {
            case YES -> RuleHostCoverage.ALL;
            case PERHAPS -> RuleHostCoverage.SOME;
            case NO -> RuleHostCoverage.NOTHING;
        };
    }

    static Match match(Matcher matcher, String host, String path) {
        String argument = matcher.argument();
        return switch (matcher.name()) {
            case "host" -> ofName(canonical(argument), host);
            case "hostsni" -> argument.equals("*") ? Match.YES : ofName(canonical(argument), host);
            case "hostregexp", "hostsniregexp" -> find(matcher, host);
            case "path" -> of(path.equals(argument));
            case "pathprefix" -> of(path.startsWith(argument));
            case "pathregexp" -> find(matcher, path);
            default -> Match.PERHAPS;
        };
    }

    /**
     * Since Traefik 3.7, {@code *.example.org} takes names with exactly one more label. Traefik 3.7.1 accepts other
     * names that begin with a star and matches nothing by them, while 3.8 knows {@code **.example.org}. So they perhaps
     * take every name with that ending.
     */
    private static Match ofName(String name, String host) {
        if (name.startsWith("*.")) {
            int dot = host.indexOf('.');
            return of(dot >= 0 && host.substring(dot).equals(name.substring(1)));
        }
        if (name.startsWith("*")) {
            return host.endsWith(name.substring(name.lastIndexOf('*') + 1)) ? Match.PERHAPS : Match.NO;
        }
        return of(name.equals(host));
    }

    private static Match find(Matcher matcher, String text) {
        return matcher.pattern().map(pattern -> of(pattern.isFoundIn(text))).orElse(Match.PERHAPS);
    }

    private static Match of(boolean matches) {
        return matches ? Match.YES : Match.NO;
    }

    static String canonical(String host) {
        String lower = host.toLowerCase(Locale.ROOT);
        return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
    }
}
