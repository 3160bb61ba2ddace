package org.bolabaden.outrider.features.certificates.order;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.support.files.Sha256;

/**
 * A node's report on its certificate orders, which it sends to its peers and saves on disk. All instants are by the
 * CA's clock.
 *
 * @param node the node's own name
 * @param ca the ACME directory that the history refers to
 * @param thumbprint the thumbprint of the node's account, with which every node can answer that account's challenges of
 *     HTTP-01
 * @param able the certificates that the node wants and whose ACME challenges it can answer
 * @param stuck the certificates whose last orders failed at this node without counting against a rate limit
 * @param history the whole fleet's history, so that it outlives the node that ordered
 */
public record NodeCertificateOrderStatus(
        NodeName node,
        String ca,
        String thumbprint,
        Set<CertificateNames> able,
        Optional<OrderInProgressAnnouncement> claim,
        Map<CertificateNames, FailedOrder> stuck,
        Map<CertificateNames, IssuanceHistory> history) {
    public NodeCertificateOrderStatus {
        able = Set.copyOf(able);
        stuck = Map.copyOf(stuck);
        history = Map.copyOf(history);
    }

    static NodeCertificateOrderStatus empty(NodeName node, String ca, String thumbprint) {
        return new NodeCertificateOrderStatus(node, ca, thumbprint, Set.of(), Optional.empty(), Map.of(), Map.of());
    }

    /** Returns this node's report with only the parts that must survive a restart. */
    NodeCertificateOrderStatus remembering(
            Optional<OrderInProgressAnnouncement> atWork, Map<CertificateNames, IssuanceHistory> known) {
        return new NodeCertificateOrderStatus(node, ca, thumbprint, Set.of(), atWork, Map.of(), known);
    }

    NodeCertificateOrderStatus withAccount(String otherThumbprint) {
        return new NodeCertificateOrderStatus(node, ca, otherThumbprint, able, claim, stuck, history);
    }

    IssuanceHistory historyOf(CertificateNames names) {
        return history.getOrDefault(names, IssuanceHistory.EMPTY);
    }

    /** Returns the sentence for an operator while this node orders the certificate. */
    Optional<String> activity(CertificateNames names, Instant now) {
        return claimOf(names, now)
                .map(held -> node + " is requesting it"
                        + Optional.ofNullable(held.faults().get(names))
                                .map(found -> ", but " + found)
                                .orElse(""));
    }

    Optional<OrderInProgressAnnouncement> claimOf(CertificateNames names, Instant now) {
        return claim.filter(held -> held.has(names) && now.isBefore(held.end()));
    }

    /**
     * Returns the hash by which nodes are sorted to decide which orders a certificate first. It differs for each
     * certificate, which spreads the orders over the nodes.
     */
    String place(CertificateNames names) {
        return HexFormat.of().formatHex(Sha256.digest().digest((names + " " + node).getBytes(StandardCharsets.UTF_8)));
    }
}
