package org.bolabaden.outrider.features.certificates;

import io.quarkus.runtime.annotations.RegisterForReflection;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.features.certificates.order.CertificateOrderingStage;
import org.bolabaden.outrider.features.certificates.served.ProxyCertificateInventory;
import org.bolabaden.outrider.features.certificates.store.CertificateOrderService;
import org.bolabaden.outrider.features.certificates.store.CertificateRanking;
import org.bolabaden.outrider.features.certificates.store.CertificateSyncStage;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.features.fleet.certificates.PeerCertificateStatus;

/** The certificates of the fleet and of this node's proxy, as JSON. It never contains a private key. */
@RegisterForReflection
@Singleton
public final class CertificatesJson {
    private final RunningConfiguration configuration;
    private final CertificateSyncStage certificateSync;
    private final CertificateOrderingStage certificateOrders;
    private final ProxyCertificateInventory edgeCertificates;

    CertificatesJson(
            RunningConfiguration configuration,
            CertificateSyncStage certificateSync,
            CertificateOrderingStage certificateOrders,
            ProxyCertificateInventory edgeCertificates) {
        this.configuration = configuration;
        this.certificateSync = certificateSync;
        this.certificateOrders = certificateOrders;
        this.edgeCertificates = edgeCertificates;
    }

    /**
     * All certificates that this node knows of.
     *
     * @param shared whether {@code certificates:} is set on this node
     * @param certificates one entry for each set of names that the fleet holds or needs a certificate for
     * @param edge the certificates that this node's proxy presents, whatever their origin
     */
    public record Listing(boolean shared, List<OfNames> certificates, List<AtEdge> edge, List<Trouble> problems) {}

    /**
     * The state of the certificate for one set of host names.
     *
     * @param certificate the newest valid one that a node holds; absent: there is none yet
     * @param heldBy the nodes that answer and hold it
     * @param missingAt the nodes that answer, have {@code certificates:}, and do not hold it
     * @param state what the ordering node does now or next
     * @param due when it is ordered next
     * @param failure the last order that failed, until one succeeds
     * @param skipped true if no certificate is expected for these names; {@code state} says why
     */
    public record OfNames(
            List<String> names,
            Optional<Issued> certificate,
            List<String> heldBy,
            List<String> missingAt,
            Optional<String> state,
            Optional<Instant> due,
            Optional<OrderFailure> failure,
            boolean skipped) {}

    /**
     * A certificate that a node holds.
     *
     * @param origin {@code ordered} or {@code imported}
     * @param by the node that ordered or imported it
     */
    public record Issued(
            String fingerprint, Instant notBefore, Instant notAfter, boolean valid, String origin, String by) {}

    /** A certificate order that failed, with its reason and remedy. */
    public record OrderFailure(String node, Instant at, String reason, String remedy) {}

    /** A certificate that this node's proxy presents for the listed hosts. */
    public record AtEdge(List<String> names, Instant notAfter, boolean valid, List<String> hosts) {}

    /** A fault that leaves clients without a valid certificate, now or soon. */
    public record Trouble(String title, String why, String next) {}

    /** The sets of names for which this node is ordering a certificate now. */
    public record Renewals(List<List<String>> renewing) {}

    public Listing of(Instant now) {
        CertificateSyncStage stage = certificateSync;
        Map<String, List<CertificateMetadata>> byNode = new TreeMap<>();
        stage.report().ifPresent(own -> {
            byNode.put(configuration.settings().node().value(), own.held());
            stage.peers().stream()
                    .filter(peer -> peer.contact() == PeerCertificateStatus.Contact.UP)
                    .forEach(peer -> peer.inventory()
                            .ifPresent(report -> byNode.put(peer.node().value(), report.held())));
        });
        return new Listing(
                stage.report().isPresent(),
                sets(byNode, certificateOrders.orders(), now),
                edgeCertificates.shown().entrySet().stream()
                        .map(shown -> new AtEdge(
                                shown.getKey().names().names(),
                                shown.getKey().notAfter(),
                                !shown.getKey().isExpired(now),
                                shown.getValue()))
                        .toList(),
                Stream.concat(stage.faults().stream(), edgeCertificates.faults().stream())
                        .map(fault -> new Trouble(fault.title(), fault.why(), fault.next()))
                        .toList());
    }

    static List<OfNames> sets(
            Map<String, List<CertificateMetadata>> byNode, List<CertificateOrderService.Order> orders, Instant now) {
        Map<CertificateNames, CertificateMetadata> newest = CertificateRanking.of(
                byNode.values().stream().flatMap(List::stream).toList(), now);
        return Stream.concat(newest.keySet().stream(), orders.stream().map(CertificateOrderService.Order::names))
                .distinct()
                .sorted()
                .map(names -> set(
                        names,
                        Optional.ofNullable(newest.get(names)),
                        orders.stream()
                                .filter(order -> order.names().equals(names))
                                .findFirst(),
                        byNode,
                        now))
                .toList();
    }

    private static OfNames set(
            CertificateNames names,
            Optional<CertificateMetadata> newest,
            Optional<CertificateOrderService.Order> order,
            Map<String, List<CertificateMetadata>> byNode,
            Instant now) {
        List<String> holders = byNode.entrySet().stream()
                .filter(node -> node.getValue().stream()
                        .anyMatch(certificate -> newest.map(CertificateMetadata::fingerprint)
                                .equals(Optional.of(certificate.fingerprint()))))
                .map(Map.Entry::getKey)
                .toList();
        return new OfNames(
                names.names(),
                newest.map(certificate -> new Issued(
                        certificate.fingerprint(),
                        certificate.notBefore(),
                        certificate.notAfter(),
                        CertificateRanking.isValid(certificate, now),
                        certificate.origin().method().word(),
                        certificate.origin().node().value())),
                holders,
                byNode.keySet().stream()
                        .filter(node -> newest.isPresent() && !holders.contains(node))
                        .toList(),
                order.map(CertificateOrderService.Order::state).filter(state -> !state.isEmpty()),
                order.flatMap(CertificateOrderService.Order::due),
                order.flatMap(CertificateOrderService.Order::failure)
                        .map(last -> new OrderFailure(last.node(), last.at(), last.reason(), last.remedy())),
                order.filter(CertificateOrderService.Order::skipped).isPresent());
    }
}
