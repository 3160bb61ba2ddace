package org.bolabaden.outrider.core.haproxy.cfg;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The rules of a haproxy.cfg that depend on which servers a backend has in use. A rule whose backend the file does not
 * name may mean any. Pure.
 *
 * @param fetches the first such sample fetch or converter, by the backend's name
 */
record CountingRules(Map<String, String> fetches) {
    private static final String ANY = "";

    private static final Pattern COUNTING =
            Pattern.compile("(?:str\\((?<input>[^()\\s]*+)\\))?(?<converter>,)?(?<![\\w.(/-])"
                    + "(?<fetch>nbsrv|connslots|be_conn_free|avg_queue|srv_(?:is_up|conn_free|conn|queue|sess_rate|u?weight))"
                    + "(?![\\w-])(?:\\((?<argument>[^)]*+)\\))?");
    // The last server is HAProxy's to take out, so a rule may ask whether any is left.
    private static final Pattern ANY_LEFT =
            Pattern.compile(" (?:-m bool|(?:-m int )?(?:lt 1|ge 1|le 0|gt 0|eq 0|0))(?: }|$)");
    private static final Pattern FROM_THE_ENVIRONMENT = Pattern.compile("(?:^acl \\S+|\\{|\\bif|\\bunless) \\$");
    private static final Pattern ONLY_TELLS = Pattern.compile(
            "(?s)(\\S*log-format\\S*|description|http-(after-)?response (add|set)-header|http-request return|http-error) .*");

    static CountingRules of(List<ProxySection> sections) {
        Set<String> backends = sections.stream()
                .filter(ProxySection::isBackend)
                .map(ProxySection::name)
                .collect(Collectors.toSet());
        Map<String, String> fetches = new HashMap<>();
        for (ProxySection section : sections) {
            for (ProxySection.Line line :
                    section.isBackend() || section.isFrontend() ? section.lines() : List.<ProxySection.Line>of()) {
                String text =
                        ONLY_TELLS.matcher(line.text()).matches() ? String.join(" ", line.condition()) : line.text();
                if (FROM_THE_ENVIRONMENT.matcher(text).find()) {
                    fetches.putIfAbsent(ANY, "$VARIABLE");
                }
                for (Matcher found = COUNTING.matcher(text); found.find(); ) {
                    String fetch = found.group("fetch");
                    if (!(fetch.equals("nbsrv")
                            && ANY_LEFT.matcher(text)
                                    .region(found.end(), text.length())
                                    .lookingAt())) {
                        String backend = backendOf(found, section);
                        fetches.putIfAbsent(backends.contains(backend) ? backend : ANY, fetch);
                    }
                }
            }
        }
        return new CountingRules(fetches);
    }

    /** A fetch about a server takes {@code BACKEND/SERVER}, or the name of a server of its own section. */
    private static String backendOf(Matcher found, ProxySection section) {
        boolean converter = found.group("converter") != null;
        String named = Objects.requireNonNullElse(found.group(converter ? "input" : "argument"), "");
        if (named.contains("/")) {
            return named.substring(0, named.indexOf('/'));
        }
        boolean own = named.isEmpty() ? !converter : found.group("fetch").startsWith("srv_") && !named.contains("$");
        return own ? section.name() : named;
    }

    /** Returns the fetch by which a rule may depend on that backend's servers. */
    Optional<String> fetchOn(String backend) {
        return Optional.ofNullable(fetches.getOrDefault(backend, fetches.get(ANY)));
    }
}
