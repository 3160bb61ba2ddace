package org.bolabaden.outrider.oracle;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A fault that Outrider could have, as a change of a file that it has rendered, and what the oracle has to find then.
 */
enum PlantedFault {
    /** HAProxy does not tell the owner who the client is. */
    NO_PROXY_SOURCE(Hop.PROXY, " send-proxy-v2", "", PlantedFault::showsANodeAsClient),
    /**
     * HAProxy takes the first address of X-Forwarded-For, which the client wrote, and not the one that Traefik
     * appended.
     */
    FORGED_HEADER_BELIEVED(Hop.PROXY, "word\\(-1,", "word(1,", PlantedFault::isEasier),
    /** The routers for other nodes' containers stand above all labels. */
    WRONG_PRIORITY(Hop.PROXY, "priority: (?=\\d)", "priority: 90", PlantedFault::missesTheContainer),
    /** The router for a wildcard host also takes the names that are local only. */
    WILDCARD_WITHOUT_EXCEPTIONS(
            Hop.PROXY, " && !\\(HostRegexp\\(`\\^\\(\\?:[^`]*`\\)\\)", "", PlantedFault::opensALocalName),
    /** Requests go to a port at which the owner does not listen. */
    WRONG_PORT(
            Hop.HEADERS,
            "(url: \"https://[\\d.]+)(:443)?",
            "$1:444",
            finding ->
                    finding.kind() == Finding.Kind.DIFFERENT && finding.seen().status() == 502),
    /** The routers for other nodes' containers lead to the container with the error pages. */
    WRONG_CONTAINER(Hop.HEADERS, "service: \"s\\d.*", "service: errors", PlantedFault::servesAnotherContainer),
    /** The first node does not repeat the owner's list of addresses. */
    DROPPED_LIST(Hop.HEADERS, "sourceRange: \\[.*]", "sourceRange: [0.0.0.0/0]", PlantedFault::isEasier),
    /** The routers that refuse what cannot be passed on take no request. */
    GUARD_LEFT_OUT(
            Hop.HEADERS,
            "rule: .*(?=\n +service: \"noop@internal\")",
            "rule: \"Host(`none.example.org`)\"",
            PlantedFault::isEasier);

    private final Hop hop;
    private final String pattern;
    private final String replacement;
    private final Predicate<Finding> symptom;

    PlantedFault(Hop hop, String pattern, String replacement, Predicate<Finding> symptom) {
        this.hop = hop;
        this.pattern = pattern;
        this.replacement = replacement;
        this.symptom = symptom;
    }

    static List<PlantedFault> of(Hop hop) {
        return Stream.of(values()).filter(fault -> fault.hop == hop).toList();
    }

    String plantIn(String file) {
        return file.replaceAll(pattern, replacement);
    }

    boolean isShownBy(Finding finding) {
        return symptom.test(finding);
    }

    private static boolean isEasier(Finding finding) {
        return finding.kind() == Finding.Kind.EASIER;
    }

    private static boolean opensALocalName(Finding finding) {
        return isEasier(finding) && finding.exchange().patterns().isLocalOnly();
    }

    private static boolean servesAnotherContainer(Finding finding) {
        return finding.kind() == Finding.Kind.DIFFERENT
                && finding.seen().isServed()
                && finding.seen().container().equals("errors");
    }

    private static boolean showsANodeAsClient(Finding finding) {
        return finding.seen().details().getOrDefault("x-forwarded-for", "").matches(".*10\\.99\\.0\\.1[123]");
    }

    /** The owner's own label is outranked too, by a router that has no other node to ask. */
    private static boolean missesTheContainer(Finding finding) {
        return finding.expected().isServed() && finding.seen().status() == 503;
    }
}
