package org.bolabaden.outrider.oracle;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The figures of a run, for each line of Traefik and hop. */
final class Tally {
    private record Row(int setUps, int requests, long easier, long different, int routes, int shared) {
        Row plus(Row other) {
            return new Row(
                    setUps + other.setUps,
                    requests + other.requests,
                    easier + other.easier,
                    different + other.different,
                    routes + other.routes,
                    shared + other.shared);
        }

        double percentShared() {
            return 100.0 * shared / Math.max(1, routes);
        }
    }

    private record Key(Hop hop, String line) {}

    private static final Row NOTHING = new Row(0, 0, 0, 0, 0, 0);

    private final Map<Key, Row> rows =
            new TreeMap<>(Comparator.comparing(Key::hop).thenComparing(Key::line));
    private final Map<String, Integer> reasons = new TreeMap<>();

    synchronized void add(Installation installation, List<SetUp> batch, List<Finding> findings, Discovered discovered) {
        List<Optional<String>> routes = batch.stream()
                .flatMap(setUp -> setUp.routes().stream().map(router -> discovered.whyNotShared(setUp, router)))
                .toList();
        long easier = findings.stream()
                .filter(finding -> finding.kind() == Finding.Kind.EASIER)
                .count();
        int requests =
                batch.stream().mapToInt(setUp -> setUp.probes().size() * 4).sum();
        int shared = (int) routes.stream().filter(Optional::isEmpty).count();
        Row row = new Row(batch.size(), requests, easier, findings.size() - easier, routes.size(), shared);
        rows.merge(new Key(installation.hop(), installation.line()), row, Row::plus);
        if (installation.hop() == Hop.PROXY) {
            routes.stream()
                    .flatMap(Optional::stream)
                    .forEach(reason -> reasons.merge(reason.replaceAll("s\\d{5}[\\w.@-]*", "NAME"), 1, Integer::sum));
        }
    }

    synchronized double percentSharedByProxy() {
        return total(key -> key.hop == Hop.PROXY).percentShared();
    }

    private Row total(Predicate<Key> which) {
        return rows.keySet().stream().filter(which).map(rows::get).reduce(NOTHING, Row::plus);
    }

    @Override
    public synchronized String toString() {
        StringBuilder table =
                new StringBuilder("hop      Traefik  set-ups  requests  easier  different  routes   shared\n");
        rows.forEach((key, row) -> table.append(line(key.hop.name(), key.line, row, key.hop == Hop.PROXY)));
        table.append(line("PROXY", "all", total(key -> key.hop == Hop.PROXY), true));
        table.append(line("all", "all", total(_ -> true), true));
        table.append("Routes that are not shared by the PROXY hop:\n");
        reasons.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                .forEach(reason -> table.append("%6d  %s\n".formatted(reason.getValue(), reason.getKey())));
        return table.toString();
    }

    private static String line(String hop, String line, Row row, boolean comparesAll) {
        return String.format(
                Locale.ROOT,
                "%-8s %-7s %8d %9d %7d %10s %7d %6.1f %%\n",
                hop,
                line,
                row.setUps,
                row.requests,
                row.easier,
                comparesAll ? row.different : "-",
                row.routes,
                row.percentShared());
    }
}
