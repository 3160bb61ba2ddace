package org.bolabaden.outrider.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds set-ups in which the one Traefik would choose by chance, so that it cannot say what is right. */
final class Ties {
    private static final Pattern HOST = Pattern.compile("s\\d{5}[a-z]\\.example\\.org");
    private static final Pattern LAST_PATH = Pattern.compile(" && Path(?:Prefix)?\\(`(/api|/admin)[^`]*`\\)$");

    private Ties() {}

    /**
     * Whether two routers of equal priority may take the same request. A router and its double for plain HTTP never
     * meet.
     */
    static boolean areIn(SetUp setUp, Installation installation) {
        List<JsonNode> routers = setUp.containers()
                .valueStream()
                .flatMap(container -> container.path("routers").propertyStream())
                .filter(router -> !router.getKey().endsWith("-http"))
                .map(Map.Entry::getValue)
                .toList();
        return routers.stream().map(Ties::priority).anyMatch(SharedFile.priorities(installation)::contains)
                || (installation.has(Trait.INSTALLER) && tiesWithRedirection(setUp))
                || IntStream.range(0, routers.size())
                        .anyMatch(index ->
                                routers.subList(0, index).stream().anyMatch(other -> tie(routers.get(index), other)));
    }

    /** The installer's redirection to HTTPS has priority 1. */
    private static boolean tiesWithRedirection(SetUp setUp) {
        return setUp.containers()
                .valueStream()
                .flatMap(container -> container.path("routers").valueStream())
                .anyMatch(router -> priority(router) == 1
                        && router.path("entryPoints").toString().contains("\"web\""));
    }

    private static boolean tie(JsonNode one, JsonNode other) {
        return priority(one) == priority(other) && !areApart(rule(one), rule(other));
    }

    /** Whether the rules name different hosts, or one is for /api and the other for /admin. */
    private static boolean areApart(String one, String other) {
        return areApart(hosts(one), hosts(other)) || areApart(paths(one), paths(other));
    }

    private static boolean areApart(Set<String> one, Set<String> other) {
        return !one.isEmpty() && !other.isEmpty() && Collections.disjoint(one, other);
    }

    /** Empty where the rule may take any host. */
    private static Set<String> hosts(String rule) {
        return rule.contains("HostRegexp")
                ? Set.of()
                : HOST.matcher(rule).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    private static Set<String> paths(String rule) {
        return LAST_PATH.matcher(rule).results().map(path -> path.group(1)).collect(Collectors.toSet());
    }

    static int priority(JsonNode router) {
        return router.path("priority").asInt(rule(router).length());
    }

    private static String rule(JsonNode router) {
        return router.path("rule").asText();
    }
}
