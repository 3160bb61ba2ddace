package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The matchers that Traefik 3 knows, and the arguments that it accepts for them. */
final class MatcherValidator {
    private static final Set<String> HTTP = Set.of(
            "Host",
            "HostRegexp",
            "Path",
            "PathPrefix",
            "PathRegexp",
            "Method",
            "ClientIP",
            "Header",
            "HeaderRegexp",
            "Query",
            "QueryRegexp");
    private static final Set<String> TCP = Set.of("HostSNI", "HostSNIRegexp", "ClientIP", "ALPN");

    private MatcherValidator() {}

    /** Returns a matcher's name as Traefik's manual spells it. */
    static String spelling(String name) {
        return Stream.concat(HTTP.stream(), TCP.stream())
                .filter(name::equalsIgnoreCase)
                .findFirst()
                .orElse(name);
    }

    /** Traefik accepts the manual's spelling, lower case, upper case and a capital first letter. */
    static void checkName(String name, Protocol protocol) {
        Set<String> known = protocol == Protocol.HTTP ? HTTP : TCP;
        String spelt = spelling(name);
        String lower = spelt.toLowerCase(Locale.ROOT);
        List<String> accepted =
                List.of(spelt, lower, spelt.toUpperCase(Locale.ROOT), spelt.charAt(0) + lower.substring(1));
        if (!known.contains(spelt) || !accepted.contains(name)) {
            throw new RuleException(
                    "unknown matcher '" + name + "', expected one of " + String.join(", ", new TreeSet<>(known)));
        }
    }

    static void checkArguments(String name, List<String> arguments) {
        String matcher = spelling(name);
        int min = matcher.startsWith("Header") ? 2 : 1;
        int max = matcher.startsWith("Query") ? 2 : min;
        if (arguments.size() < min || arguments.size() > max) {
            throw new RuleException(
                    name + " takes " + (min == 1 ? "one argument" : "two arguments") + ", not " + arguments.size());
        }
        if (arguments.contains("")) {
            throw new RuleException(matcher + " has an empty argument");
        }
        checkValue(matcher, arguments.getLast());
    }

    private static void checkValue(String matcher, String value) {
        if (matcher.endsWith("Regexp")) {
            GoRegexValidator.fault(value).ifPresent(fault -> {
                throw new RuleException("the regular expression of " + matcher + " is wrong: " + fault);
            });
        } else if (matcher.startsWith("Path") && !value.startsWith("/")) {
            throw new RuleException(matcher + " is '" + value + "', expected a path that begins with /");
        } else if (matcher.equals("Host") && value.chars().anyMatch(c -> c > 0x7f)) {
            throw new RuleException("Host is '" + value + "', expected ASCII (punycode for other names)");
        }
    }
}
