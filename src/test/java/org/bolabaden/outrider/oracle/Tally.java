package org.bolabaden.outrider.oracle;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The figures of a run, for each hop, kind of installation and line of Traefik. */
final class Tally {
    private static final String SHARED = "every node serves it";
    private static final String UNREACHED =
            "the one Traefik gives it no request: another entry point, a redirection, a higher router or a mistake";
    private static final String UNEXCUSED = "it stays at home without an excuse";

    private record Row(int setUps, int requests, long easier, long harm, long different, int routes, int shared) {
        Row plus(Row other) {
            return new Row(
                    setUps + other.setUps,
                    requests + other.requests,
                    easier + other.easier,
                    harm + other.harm,
                    different + other.different,
                    routes + other.routes,
                    shared + other.shared);
        }
    }

    private record Key(Hop hop, String files, String line) {}

    private static final Row NOTHING = new Row(0, 0, 0, 0, 0, 0, 0);

    private final Map<Key, Row> rows = new TreeMap<>(
            Comparator.comparing(Key::hop).thenComparing(Key::files).thenComparing(Key::line));
    private final Map<String, Integer> byProxy = new TreeMap<>();

    /** Adds a batch. {@code harmed} is the number of responses that {@link HarmJudge} has found changed. */
    synchronized void add(
            Installation installation,
            List<SetUp> batch,
            List<Exchange> exchanges,
            List<Finding> findings,
            int harmed) {
        Map<String, List<Exchange>> byRouter = exchanges.stream().collect(Collectors.groupingBy(Exchange::router));
        List<String> routes = batch.stream()
                .flatMap(setUp -> setUp.routes().stream())
                .map(router -> resultOf(installation, byRouter.getOrDefault(router, List.of())))
                .toList();
        Row row = new Row(
                batch.size(),
                batch.stream().mapToInt(setUp -> setUp.probes().size() * 4).sum(),
                count(findings, Finding.Kind.EASIER),
                count(findings, Finding.Kind.HARM) + harmed,
                count(findings, Finding.Kind.DIFFERENT),
                routes.size(),
                Collections.frequency(routes, SHARED));
        String files = installation.has(Trait.INSTALLER) ? "installer" : "generated";
        rows.merge(new Key(installation.hop(), files, installation.line()), row, Row::plus);
        if (installation.hop() == Hop.PROXY) {
            routes.forEach(result -> byProxy.merge(result, 1, Integer::sum));
        }
    }

    /** What became of a route, by the requests that the one Traefik gave to it. */
    private static String resultOf(Installation installation, List<Exchange> exchanges) {
        if (exchanges.isEmpty()) {
            return UNREACHED;
        }
        if (exchanges.stream().anyMatch(one -> Finding.of(installation, one).isPresent())) {
            return UNEXCUSED;
        }
        return exchanges.stream()
                .filter(one -> !one.endsAlike())
                .flatMap(one -> Excuse.of(installation, one).stream())
                .min(Comparator.naturalOrder())
                .map(Excuse::text)
                .orElse(SHARED);
    }

    private static long count(List<Finding> findings, Finding.Kind kind) {
        return findings.stream().filter(finding -> finding.kind() == kind).count();
    }

    /** The share of all routes in fleets with the PROXY hop that every node was seen to serve. */
    synchronized double percentSharedByProxy() {
        int all = byProxy.values().stream().mapToInt(Integer::intValue).sum();
        return 100.0 * byProxy.getOrDefault(SHARED, 0) / Math.max(1, all);
    }

    /** The number of routes that every node was seen to serve in fleets without any HAProxy. */
    synchronized int sharedByHeaders() {
        return rows.entrySet().stream()
                .filter(row -> row.getKey().hop == Hop.HEADERS)
                .mapToInt(row -> row.getValue().shared)
                .sum();
    }

    @Override
    public synchronized String toString() {
        StringBuilder table = new StringBuilder(
                "hop           files      Traefik  set-ups  requests  easier  harm  different  routes  shared\n");
        rows.forEach((key, row) -> table.append(line(key.hop.name(), key.files, key.line, row)));
        table.append(line("all", "", "", rows.values().stream().reduce(NOTHING, Row::plus)));
        table.append("The routes of the fleets with the PROXY hop:\n");
        byProxy.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                .forEach(result -> table.append("%6d  %s\n".formatted(result.getValue(), result.getKey())));
        return table.toString();
    }

    private static String line(String hop, String files, String line, Row row) {
        return "%-13s %-10s %-7s %8d %9d %7d %5d %10d %7d %7d\n"
                .formatted(
                        hop,
                        files,
                        line,
                        row.setUps,
                        row.requests,
                        row.easier,
                        row.harm,
                        row.different,
                        row.routes,
                        row.shared);
    }
}
