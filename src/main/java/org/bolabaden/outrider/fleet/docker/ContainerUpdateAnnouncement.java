package org.bolabaden.outrider.fleet.docker;

import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * What a node tells its peers of one update.
 *
 * @param number tells it from the last update of the same container, since a peer may miss the steps between
 */
public record ContainerUpdateAnnouncement(ContainerUpdatePhase phase, long number) {
    private static final Pattern ENTRY = Pattern.compile(":update ([a-z_]+) ([0-9]{1,18}) (.+)");

    /** Returns the entry for the node's report. It is no route's key, so earlier releases ignore it. */
    String entry(String request) {
        return ":update " + phase.word() + " " + number + " " + request;
    }

    /**
     * Returns what the containers of each update ask for: by step, and the latest update first. Other entries are left
     * out.
     */
    public static Map<ContainerUpdateAnnouncement, Set<String>> read(Stream<String> entries) {
        Map<ContainerUpdateAnnouncement, Set<String>> requests =
                new TreeMap<>(Comparator.comparing(ContainerUpdateAnnouncement::phase)
                        .thenComparing(ContainerUpdateAnnouncement::number, Comparator.reverseOrder()));
        entries.filter(entry -> entry.startsWith(":"))
                .map(ENTRY::matcher)
                .filter(Matcher::matches)
                .forEach(parts -> LowerCaseEnum.of(ContainerUpdatePhase.values(), parts.group(1))
                        .ifPresent(phase -> requests.computeIfAbsent(
                                        new ContainerUpdateAnnouncement(phase, Long.parseLong(parts.group(2))),
                                        _ -> new HashSet<>())
                                .add(parts.group(3))));
        return requests;
    }
}
