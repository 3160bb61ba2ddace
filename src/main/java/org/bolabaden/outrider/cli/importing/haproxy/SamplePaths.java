package org.bolabaden.outrider.cli.importing.haproxy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.HostPathRoute;

/**
 * Chooses the sample paths with which the import tries out the rules of a haproxy.cfg: one for each group of paths that
 * its ACLs tell apart. Pure.
 */
final class SamplePaths {
    private SamplePaths() {}

    /**
     * Maps each path that an imported service could have, the shortest first, to the sample request paths with which
     * the rules of haproxy.cfg are tried for it. The first sample is the typical one. The others go to the same
     * service, though HAProxy may treat them differently: {@code path_beg /api} also matches {@code /apix}, which
     * services.yaml routes to the parent path of {@code /api}.
     */
    static Map<String, List<String>> of(List<Acl.Path> tests) {
        Set<String> stems =
                new TreeSet<>(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
        stems.add("");
        tests.forEach(test -> stems.add(stem(test.value())));
        Set<String> exact =
                tests.stream().filter(Acl.Path::exact).map(Acl.Path::value).collect(Collectors.toSet());
        Map<String, List<String>> paths = new LinkedHashMap<>();
        for (String stem : stems) {
            paths.put(stem, new ArrayList<>(List.of(stem + "/*")));
            Stream<String> whole = exact.contains(stem) ? Stream.of(stem, stem + "/") : Stream.of(stem + "/", stem);
            paths.put(stem + "$", whole.filter(path -> !path.isEmpty()).collect(Collectors.toList()));
        }
        tests.stream()
                .flatMap(test -> strays(test, stems))
                .distinct()
                .forEach(stray -> wider(stem(stray) + "$")
                        .map(paths::get)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .ifPresent(samples -> samples.add(stray)));
        return paths;
    }

    /** Returns a path of services.yaml and its parents, such as {@code /a/b}, {@code /a} and the empty root path. */
    static Stream<String> wider(String path) {
        return Stream.iterate(
                        Optional.of(path),
                        Optional::isPresent,
                        last -> last.filter(one -> !one.isEmpty())
                                .map(one -> one.substring(
                                        0, HostPathRoute.isExact(one) ? one.length() - 1 : one.lastIndexOf('/'))))
                .map(Optional::orElseThrow);
    }

    private static String stem(String path) {
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }

    /**
     * Returns sample request paths that the ACL matches. If it ignores case, they include variants in which the part
     * after each known parent path has its case changed.
     */
    private static Stream<String> strays(Acl.Path test, Set<String> stems) {
        String value = test.value();
        Stream<String> respelled = stems.stream()
                .filter(stem -> test.anyCase() && value.regionMatches(true, 0, stem + "/", 0, stem.length() + 1))
                .map(stem -> stem + otherCase(value.substring(stem.length())));
        return Stream.concat(Stream.of(value), respelled).map(path -> test.exact() ? path : path + "*");
    }

    private static String otherCase(String text) {
        String upper = text.toUpperCase(Locale.ROOT);
        return upper.equals(text) ? text.toLowerCase(Locale.ROOT) : upper;
    }
}
