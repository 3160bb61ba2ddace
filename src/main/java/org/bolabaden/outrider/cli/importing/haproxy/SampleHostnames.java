package org.bolabaden.outrider.cli.importing.haproxy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.HostPattern;

/**
 * Chooses the sample host names with which the import tries out the rules of a haproxy.cfg: one for each group of names
 * that its ACLs tell apart. Pure.
 */
final class SampleHostnames {
    private static final String EVERY = "*";

    private SampleHostnames() {}

    /**
     * Maps each host that an imported service could have, the widest first, to the sample names with which the rules of
     * haproxy.cfg are tried for it. The first sample is the host itself. The others are names that an ACL singles out
     * but services.yaml cannot express, such as {@code *.*.example.org}.
     */
    static Map<String, List<String>> of(List<Acl.Host> tests) {
        Map<String, List<String>> hosts = new LinkedHashMap<>();
        Stream.concat(Stream.of(EVERY), tests.stream().flatMap(SampleHostnames::hosts))
                .sorted(Comparator.comparing(host -> !host.contains(EVERY)))
                .forEach(host -> hosts.put(host, new ArrayList<>(List.of(host))));
        tests.stream()
                .flatMap(SampleHostnames::strays)
                .distinct()
                .forEach(stray -> wider(stray)
                        .map(hosts::get)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .ifPresent(samples -> samples.add(stray)));
        return hosts;
    }

    /** Returns the host and the wildcards that cover it: {@code a.example.org}, {@code *.example.org}, {@code *}. */
    static Stream<String> wider(String host) {
        return Stream.of(host, host.replaceFirst("^[^.]*", EVERY), EVERY).distinct();
    }

    private static Stream<String> hosts(Acl.Host test) {
        String value = test.value();
        return switch (test.match()) {
            case "str" -> Stream.of(value);
            case "end", "dom" -> value.startsWith(".") ? Stream.of("*" + value) : Stream.of(value, "*." + value);
            default -> HostPattern.parse(value).filter(name -> name.equals(value) && name.contains(".")).stream();
        };
    }

    private static Stream<String> strays(Acl.Host test) {
        String value = test.value();
        return switch (test.match()) {
            case "end" -> value.startsWith(".") ? Stream.of("*.*" + value) : Stream.of("*" + value, "*.*." + value);
            case "dom" -> Stream.of("*.*." + value, value + ".*");
            default -> Stream.empty();
        };
    }
}
