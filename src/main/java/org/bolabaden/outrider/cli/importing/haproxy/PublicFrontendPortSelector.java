package org.bolabaden.outrider.cli.importing.haproxy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.importing.draft.ImportResult;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.core.config.values.HostPattern;

/**
 * Chooses the frontend ports of a haproxy.cfg that become the edge's two HTTP ports. A firewall may have protected any
 * other port, so its services are imported to refuse all clients. Pure.
 *
 * @param services makes the services of one port, or of a TLS port and a plain one
 */
record PublicFrontendPortSelector(String file, Function<List<HaproxyFrontendPort>, List<ImportResult>> services) {
    private static final String SHARED = ", but Outrider serves all http services on one HTTP and one HTTPS port";

    /**
     * Returns the services behind the given listeners. Those behind a port that does not become the edge's are closed.
     *
     * @param serves tells whether a port leads to any server
     */
    List<ImportResult> read(List<HaproxyFrontendPort> listeners, Predicate<HaproxyFrontendPort> serves) {
        List<HaproxyFrontendPort> main = main(listeners, serves);
        main.stream()
                .filter(listener -> !listener.isUsual())
                .forEach(listener -> listener.draft().closeBecause(where(listener) + SHARED));
        List<ImportResult> found = new ArrayList<>(main.isEmpty() ? List.of() : services.apply(main));
        Set<Integer> read = main.stream()
                .map(listener -> listener.frontend().section().number())
                .collect(Collectors.toCollection(HashSet::new));
        main.stream()
                .filter(HaproxyFrontendPort::tls)
                .forEach(listener -> found.add(leftOut(
                        listener,
                        "the certificates of " + listener.line()
                                + ": set HTTPS up in watcher.yaml, or the services are served by plain HTTP")));
        for (HaproxyFrontendPort listener :
                listeners.stream().filter(listener -> !main.contains(listener)).toList()) {
            if (read.add(listener.frontend().section().number())) {
                listener.draft().closeBecause(where(listener) + SHARED);
                List<ImportResult> earlier = List.copyOf(found);
                services.apply(List.of(listener)).forEach(one -> found.add(beside(earlier, one, listener)));
            } else {
                found.add(leftOut(listener, where(listener) + " too" + SHARED));
            }
        }
        return found;
    }

    /**
     * Returns the main ports: 443 and 80. Without these, as in a container, the two ports of a single frontend take
     * their place.
     */
    private static List<HaproxyFrontendPort> main(
            List<HaproxyFrontendPort> listeners, Predicate<HaproxyFrontendPort> serves) {
        List<HaproxyFrontendPort> usual = oneOfEachKind(listeners.stream().filter(HaproxyFrontendPort::isUsual));
        List<HaproxyFrontendPort> serving = listeners.stream().filter(serves).toList();
        List<HaproxyFrontendPort> others = oneOfEachKind(serving.stream());
        boolean oneSite = others.size() == serving.size()
                && serving.stream()
                                .map(listener -> listener.frontend().section().number())
                                .distinct()
                                .count()
                        == 1;
        return usual.isEmpty() && oneSite ? others : usual;
    }

    private static List<HaproxyFrontendPort> oneOfEachKind(Stream<HaproxyFrontendPort> listeners) {
        Map<Boolean, HaproxyFrontendPort> byTls = new TreeMap<>(Comparator.reverseOrder());
        listeners
                .sorted(Comparator.comparing(listener -> !listener.everywhere()))
                .forEach(listener -> byTls.putIfAbsent(listener.tls(), listener));
        return List.copyOf(byTls.values());
    }

    private static ImportResult beside(List<ImportResult> earlier, ImportResult one, HaproxyFrontendPort listener) {
        boolean taken = one instanceof ImportedServiceDraft draft
                && earlier.stream()
                        .anyMatch(other -> other instanceof ImportedServiceDraft first && overlap(first, draft));
        return taken
                ? new ImportResult.LeftOut(
                        one.from(),
                        where(listener) + ", and a service already imported from another port"
                                + " matches the same requests")
                : one;
    }

    private static boolean overlap(ImportedServiceDraft one, ImportedServiceDraft other) {
        return one.scope.hosts().stream()
                .map(HostPattern::new)
                .anyMatch(host ->
                        other.scope.hosts().stream().map(HostPattern::new).anyMatch(host::overlaps));
    }

    private static String where(HaproxyFrontendPort listener) {
        return "it listened on "
                + (listener.port() > 0 && listener.everywhere()
                        ? "port " + listener.port()
                        : listener.line().word(1));
    }

    private ImportResult leftOut(HaproxyFrontendPort listener, String reason) {
        return new ImportResult.LeftOut(
                HaproxyConfigImporter.place(
                        listener.frontend().section().name(),
                        file,
                        listener.line().number()),
                reason);
    }
}
