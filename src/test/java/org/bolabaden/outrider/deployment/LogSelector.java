package org.bolabaden.outrider.deployment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The label selector of a LogQL query, with its braces. */
public record LogSelector(String text) {
    private static final Pattern SELECTOR = Pattern.compile("\\{job=\"[^}]*}");
    private static final Pattern MATCHER = Pattern.compile("(\\w+)(!?)(=?~?)\"([^\"]*)\"");

    /** Returns those of the dashboards, with that node chosen, and those of the manual's examples. */
    public static List<LogSelector> shipped(String node) throws IOException {
        List<String> queries = new ArrayList<>();
        for (Path file : DashboardsTest.dashboards().toList()) {
            queries.addAll(DashboardsTest.queries(DashboardsTest.read(file), "loki"));
        }
        ManualPage.all().stream()
                .flatMap(page -> page.examples().stream())
                .flatMap(example -> example.text().lines())
                .filter(line -> line.startsWith("{job="))
                .forEach(queries::add);
        return queries.stream()
                .map(query -> SELECTOR.matcher(query).results().findFirst().orElseThrow())
                .map(MatchResult::group)
                .map(selector -> new LogSelector(selector.replace("$node", node)))
                .distinct()
                .toList();
    }

    /** Returns true if a stream with these labels is selected. As in Loki, an expression must match a whole value. */
    public boolean selects(Map<String, String> labels) {
        return MATCHER.matcher(text).results().allMatch(matcher -> {
            String value = labels.getOrDefault(matcher.group(1), "");
            boolean matches =
                    matcher.group(3).endsWith("~") ? value.matches(matcher.group(4)) : value.equals(matcher.group(4));
            return matches == matcher.group(2).isEmpty();
        });
    }
}
