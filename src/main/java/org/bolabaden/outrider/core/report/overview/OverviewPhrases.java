package org.bolabaden.outrider.core.report.overview;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.observe.NameListFormatter;

/** Words the names of nodes and the numbers of services for the overview's sentences. */
final class OverviewPhrases {
    private final Map<String, Long> firstLabels;
    private final Set<String> sites;

    OverviewPhrases(OverviewInput input) {
        firstLabels = input.nodes().stream()
                .collect(Collectors.groupingBy(node -> firstLabel(node.name()), Collectors.counting()));
        sites = Stream.concat(
                        input.services().stream()
                                .filter(OverviewInput.OfService::site)
                                .map(OverviewInput.OfService::name),
                        input.names().stream()
                                .filter(name -> name.services().isEmpty())
                                .map(name -> name.name().host()))
                .collect(Collectors.toSet());
    }

    private static String firstLabel(String name) {
        int dot = name.indexOf('.');
        return dot > 0 && Character.isLetter(name.charAt(0)) ? name.substring(0, dot) : name;
    }

    /** Returns a node's name in the shortest form that commands accept: its first label, if that is unique. */
    String node(String name) {
        return firstLabels.getOrDefault(firstLabel(name), 0L) == 1 ? firstLabel(name) : name;
    }

    /** {@code 2 sites}, or {@code 2 services} when one of them speaks no HTTP. */
    String services(List<String> names) {
        return count(names.size(), sites.containsAll(names) ? "site" : "service");
    }

    /** {@code blog and wiki are down}, or {@code no site is down}. */
    String outage(List<String> down) {
        return (down.isEmpty()
                        ? "no " + noun() + " is"
                        : NameListFormatter.are(down.stream().sorted().toList()))
                + " down";
    }

    /** Returns the noun for services in general: {@code site} if any speaks HTTP, and else {@code service}. */
    String noun() {
        return sites.isEmpty() ? "service" : "site";
    }

    static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
