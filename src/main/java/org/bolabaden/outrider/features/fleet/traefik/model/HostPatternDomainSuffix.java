package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.names.HostName;

/**
 * The literal domain at the end of a {@code HostRegexp} or of a wildcard in {@code Host}. Pure.
 *
 * <p>A regular expression without anchors, or with bare dots, takes odd names outside that domain too. That does no
 * harm: whoever relies on the domain also {@linkplain HostPatterns#matcher demands it}.
 *
 * @param names host names that the matcher probably takes, the most usual first
 */
record HostPatternDomainSuffix(ClaimedHost pattern, List<String> names) {

    private static final int MAX = 500;
    private static final String DOT = "\\.";
    private static final Pattern END = Pattern.compile("(?:\\\\\\.\\?)?(?:\\((?:\\?:)?:[^()]*+\\)\\?)?(?:\\$|\\\\z)?$");
    private static final Pattern LABELS = Pattern.compile("(?:\\\\?\\.[A-Za-z0-9_-]++)++$");
    private static final Pattern LABEL_AFTER_A_GROUP = Pattern.compile("\\.\\)[?*+]?([A-Za-z0-9_-]++)$");

    /** Returns the domain of a matcher; empty if it has none, or names one host. */
    static Optional<HostPatternDomainSuffix> of(Rule.Matcher matcher) {
        String argument = matcher.argument();
        if (matcher.name().equals("host")
                && (argument.startsWith("*.") || RuleMatcherEvaluator.isOfAnyDepth(matcher))) {
            return of(argument.substring(argument.indexOf('.') + 1).replaceFirst("\\.$", ""), List.of());
        }
        return matcher.name().equals("hostregexp") && matcher.pattern().isPresent() && argument.length() <= MAX
                ? ofRegex(argument.replace("[.]", DOT).replace("\\-", "-"))
                : Optional.empty();
    }

    private static Optional<HostPatternDomainSuffix> ofRegex(String regex) {
        String body = END.matcher(regex).replaceFirst("");
        Optional<MatchResult> labels = LABELS.matcher(body).results().findFirst();
        if (labels.isEmpty() || hasBareAlternatives(body)) {
            return Optional.empty();
        }
        String before = body.substring(0, labels.get().start());
        String ending = labels.get().group().replace(DOT, ".");
        String domain = LABEL_AFTER_A_GROUP
                .matcher(before)
                .results()
                .map(label -> label.group(1) + ending)
                .findFirst()
                .orElse(ending.substring(1));
        String longer = before.replace(")?", ")").replace('*', '+');
        return of(
                domain,
                Stream.of(before, longer)
                        .map(start -> RegexSamplePathGenerator.of(start).substring(1) + ending)
                        .toList());
    }

    private static Optional<HostPatternDomainSuffix> of(String domain, List<String> examples) {
        return Optional.of(ClaimedHost.below(domain.toLowerCase(Locale.ROOT)))
                .filter(ClaimedHost::isFull)
                .map(pattern -> new HostPatternDomainSuffix(
                        pattern,
                        Stream.concat(Stream.of(pattern.sample()), examples.stream())
                                .map(name -> name.toLowerCase(Locale.ROOT))
                                .filter(HostName::isValid)
                                .toList()));
    }

    /** Each alternative outside all groups may end in a domain of its own. */
    private static boolean hasBareAlternatives(String regex) {
        int depth = 0;
        for (char sign : regex.replaceAll("\\\\.|\\[[^\\]]*+\\]", "").toCharArray()) {
            depth += sign == '(' ? 1 : sign == ')' ? -1 : 0;
            if (sign == '|' && depth == 0) {
                return true;
            }
        }
        return false;
    }
}
