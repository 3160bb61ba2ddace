package org.bolabaden.outrider.cli.importing.traefik;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule.Match;

/**
 * The sample hosts and paths with which the import tries out Traefik's rules: one for each group of requests that the
 * rules tell apart. That is exact for host names and path prefixes. A regular expression that no sample covers counts
 * as a possible match. Pure.
 */
final class TraefikSampleRequests {
    // This text replaces the star in a sample host. It has each kind of character that a DNS label may have, so that a
    // narrower pattern does not match it.
    private static final String ANY_LABEL = "0abcdefghijklmnopqrstuvwxyz-123456789a";
    private static final String TWO_LABELS = ANY_LABEL + "." + ANY_LABEL;
    private static final int MAX_PATTERNS = 30;

    private TraefikSampleRequests() {}

    static Set<String> hosts(List<ConvertedRouter> routers) {
        Set<String> hosts = new LinkedHashSet<>();
        routers.forEach(router -> hosts.addAll(router.rule().hosts()));
        List<HostPattern> patterns = routers.stream()
                .flatMap(router -> router.draft().scope.hosts().stream())
                .distinct()
                .map(HostPattern::new)
                .toList();
        patterns.forEach(pattern -> hosts.add(pattern.text().replace("*", ANY_LABEL)));
        // A star of services.yaml stands for one label, but .+ in a rule for several, so there is a sample with two
        // labels.
        patterns.forEach(pattern -> hosts.add(pattern.text().replace("*", TWO_LABELS)));
        List<HostPattern> wild = patterns.stream()
                .filter(HostPattern::isWild)
                .limit(MAX_PATTERNS)
                .toList();
        wild.forEach(one -> wild.stream()
                .filter(other -> !one.equals(other)
                        && one.text().contains(".")
                        && other.text().contains("."))
                .filter(one::overlaps)
                .forEach(other -> hosts.add(ofBoth(one.text(), other.text()))));
        return hosts;
    }

    private static String ofBoth(String one, String other) {
        String[] ours = one.split("\\.", -1);
        String[] theirs = other.split("\\.", -1);
        List<String> labels = new ArrayList<>();
        for (int at = 0; at < ours.length; at++) {
            labels.add(
                    !ours[at].contains("*")
                            ? ours[at]
                            : theirs[at].contains("*")
                                    ? ours[at].replaceFirst("\\*.*", "")
                                            + ANY_LABEL
                                            + theirs[at].replaceFirst(".*\\*", "")
                                    : theirs[at]);
        }
        return String.join(".", labels);
    }

    /** Returns a sample host as comments show it, with stars for its sample labels. */
    static String shown(String host) {
        return host.replace(TWO_LABELS, "*.*").replace(ANY_LABEL, "*");
    }

    static Set<String> paths(List<ConvertedRouter> routers) {
        Set<String> paths = new LinkedHashSet<>(List.of("/"));
        routers.stream()
                .flatMap(router -> router.rule().matchers())
                .filter(matcher -> matcher.name().startsWith("path"))
                .map(matcher -> matcher.name().equals("pathregexp") ? beginning(matcher) : matcher.argument())
                .filter(path -> path.startsWith("/"))
                .map(path -> path.replaceFirst("/$", ""))
                .flatMap(stem -> Stream.of(stem, stem + "/", stem + "/~", stem + "~"))
                .filter(path -> path.startsWith("/"))
                .forEach(paths::add);
        paths.add("/~");
        return paths;
    }

    /** Returns whether the Traefik router's rule matches the requests that a sample host and path represent. */
    static Match answer(ConvertedRouter router, String host, String path) {
        return answer(router.rule(), host, path, host.contains(ANY_LABEL) && isUnsampled(router, host));
    }

    /**
     * Returns true if one sample host cannot show whether the router matches all names under a wildcard: its host
     * patterns could not be converted, or match only some of those names.
     */
    private static boolean isUnsampled(ConvertedRouter router, String host) {
        List<String> patterns = router.draft().scope.hosts();
        String ofOneLabel = host.replace(TWO_LABELS, ANY_LABEL);
        return patterns.equals(List.of("*"))
                || patterns.stream()
                        .filter(pattern -> !router.rule().mayTake(pattern.replace("*", ANY_LABEL)))
                        .map(HostPattern::new)
                        .anyMatch(narrow ->
                                narrow.takes(host) || (narrow.takes(ofOneLabel) && takesDots(router, narrow)));
    }

    private static boolean takesDots(ConvertedRouter router, HostPattern pattern) {
        return Stream.of("a.a", "0.0")
                .anyMatch(labels -> router.rule().mayTake(pattern.text().replace("*", labels)));
    }

    /**
     * Returns whether a Traefik rule matches a sample host and path. With {@code unsampled}, the host represents many
     * names that may match differently, so a host regexp gives "perhaps" unless it seems to match every name.
     */
    private static Match answer(Rule rule, String host, String path, boolean unsampled) {
        return switch (rule) {
            case Rule.All all ->
                all.parts().stream()
                        .map(part -> answer(part, host, path, unsampled))
                        .min(Match::compareTo)
                        .orElse(Match.YES);
            case Rule.Any any ->
                any.parts().stream()
                        .map(part -> answer(part, host, path, unsampled))
                        .max(Match::compareTo)
                        .orElse(Match.NO);
            case Rule.Not not ->
                switch (answer(not.part(), host, path, unsampled)) {
                    case YES -> Match.NO;
                    case PERHAPS -> Match.PERHAPS;
                    case NO -> Match.YES;
                };
            case Rule.Matcher one
            when one.name().equals("pathregexp") -> path.startsWith(beginning(one)) ? Match.PERHAPS : Match.NO;
            case Rule.Matcher one
            when unsampled && one.name().matches("host.*regexp") ->
                one.match(host, path) == Match.YES && one.match("a", path) == Match.YES ? Match.YES : Match.PERHAPS;
            case Rule.Matcher one -> one.match(host, path);
        };
    }

    /**
     * Returns the literal prefix of a path regexp, such as {@code /api/} for {@code ^/api/.+}; empty if none is clear.
     */
    private static String beginning(Rule.Matcher regex) {
        String text = regex.argument();
        return text.startsWith("^/") && !text.contains("|")
                ? text.substring(1).replaceFirst("(?s)([A-Za-z0-9/_-][*?{]|[^A-Za-z0-9/_-]).*", "")
                : "";
    }
}
