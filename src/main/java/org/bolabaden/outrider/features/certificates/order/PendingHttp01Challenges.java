package org.bolabaden.outrider.features.certificates.order;

import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;

/** Lists the names whose HTTP-01 challenges this node answers now. */
final class PendingHttp01Challenges {
    private PendingHttp01Challenges() {}

    /**
     * Maps each host name with an announced HTTP-01 order to the thumbprint of the ordering node's ACME account. If two
     * nodes announced one, the node that goes first counts. This node's clock is not used, so a wrong clock cannot
     * block a challenge.
     */
    static SortedMap<String, String> of(NodeCertificateOrderStatus own, List<NodeCertificateOrderStatus> peers) {
        SortedMap<String, NodeCertificateOrderStatus> claimants = new TreeMap<>();
        Stream.concat(Stream.of(own), peers.stream())
                .forEach(node -> node.claim().stream()
                        .flatMap(claim -> claim.sets().stream())
                        .filter(set -> !set.byDns() && set.canBeProven())
                        .forEach(set -> set.names()
                                .names()
                                .forEach(name ->
                                        claimants.merge(name, node, BinaryOperator.minBy(first(set.names()))))));
        SortedMap<String, String> thumbprints = new TreeMap<>();
        claimants.forEach((name, node) -> thumbprints.put(name, node.thumbprint()));
        return thumbprints;
    }

    /** Returns true if a node has asked all nodes to take the connections of port 80 for a validation. */
    static boolean needPort(NodeCertificateOrderStatus own, List<NodeCertificateOrderStatus> peers) {
        return Stream.concat(Stream.of(own), peers.stream())
                .flatMap(node -> node.claim().stream())
                .anyMatch(OrderInProgressAnnouncement::needsPort);
    }

    private static Comparator<NodeCertificateOrderStatus> first(CertificateNames names) {
        return Comparator.comparing((NodeCertificateOrderStatus node) ->
                        node.claim().filter(OrderInProgressAnnouncement::begun).isEmpty())
                .thenComparing(node -> node.place(names));
    }
}
