package org.bolabaden.outrider.features.frontdoor;

import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bolabaden.outrider.support.names.PublicAddressClassifier;

/**
 * Tells the user which address to take out of the DNS records that he keeps, while a node serves no clients. Pure.
 *
 * @param ofNode the addresses that the node was known to have
 * @param ofOthers the addresses of the other nodes. An address that both have has moved, and stays in DNS
 */
record StaleDnsRecordRemedy(Set<String> ofNode, Set<String> ofOthers) {
    /** Returns the remedy for records that were read from the zone itself; empty if none leads to the node. */
    String inZone(Map<String, List<String>> records) {
        Map<String, List<String>> leading = new TreeMap<>(records);
        leading.values().removeIf(addresses -> addresses.stream().noneMatch(this::isDead));
        List<String> addresses = leading.values().stream().flatMap(List::stream).toList();
        boolean last = addresses.stream().allMatch(this::isDead);
        // A name with one private address may have a floating one, whose new holder has not reported it yet.
        if (last && addresses.stream().noneMatch(StaleDnsRecordRemedy::isPublic)) {
            return "";
        }
        return "DNS still sends clients to that node: take " + listed(addresses, this::isDead)
                + " out of the records of " + names(leading)
                + (last ? ", and put a running node's address in its place." : ".");
    }

    /** Returns the remedy for a resolver's responses, which may show a CDN or a NAT in place of the nodes. */
    String inAnswers(Map<String, List<String>> answers) {
        List<String> answered = answers.values().stream().flatMap(List::stream).toList();
        if (answered.stream().anyMatch(this::isDead)) {
            return inZone(answers);
        }
        String reachable = listed(ofNode, address -> isDead(address) && isPublic(address));
        if (!reachable.isEmpty()) {
            return answered.stream().anyMatch(ofOthers::contains)
                    ? ""
                    : "If your DNS records have " + reachable + ", take it out.";
        }
        Map<String, List<String>> doubtful = new TreeMap<>(answers);
        doubtful.values().removeIf(addresses -> addresses.size() < 2 || ofOthers.containsAll(addresses));
        String unknown =
                listed(doubtful.values().stream().flatMap(List::stream).toList(), Predicate.not(ofOthers::contains));
        return doubtful.isEmpty()
                ? ""
                : "If the node's public address is among " + unknown + ", take it out of the DNS records of "
                        + names(doubtful) + ".";
    }

    private boolean isDead(String address) {
        return ofNode.contains(address) && !ofOthers.contains(address);
    }

    private static boolean isPublic(String address) {
        return PublicAddressClassifier.isPublic(InetAddress.ofLiteral(address));
    }

    private static String listed(Collection<String> addresses, Predicate<String> filter) {
        return addresses.stream().filter(filter).distinct().sorted().collect(Collectors.joining(", "));
    }

    private static String names(Map<String, List<String>> sorted) {
        List<String> names = List.copyOf(sorted.keySet());
        return names.size() <= 2
                ? String.join(" and ", names)
                : names.getFirst() + " and " + (names.size() - 1) + " other names";
    }
}
