package org.bolabaden.outrider.deployment;

import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The metrics that an expression may ask for: those of the table in docs/reference/metrics.md. */
final class MetricNames {
    private static final Pattern NAME = Pattern.compile("(?<![A-Za-z0-9_:])outrider_[a-z0-9_]+");

    private MetricNames() {}

    /** The documented ones, with the series of histograms. */
    static Set<String> known() {
        Set<String> known = new TreeSet<>();
        Deployment.text(Path.of("docs/reference/metrics.md"))
                .lines()
                .filter(line -> line.startsWith("| `outrider_"))
                .forEach(line -> {
                    Set<String> named = in(line.substring(0, line.indexOf('|', 1)));
                    known.addAll(named);
                    if (line.contains("histogram")) {
                        named.forEach(name -> known.addAll(Set.of(name + "_bucket", name + "_sum", name + "_count")));
                    }
                });
        return known;
    }

    /** Those that an expression names; the rules' own have a colon, and are not among them. */
    static Set<String> in(String expression) {
        return NAME.matcher(expression)
                .results()
                .map(found -> found.group())
                .filter(name -> !expression.contains(name + ":"))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
