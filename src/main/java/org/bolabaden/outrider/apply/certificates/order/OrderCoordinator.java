package org.bolabaden.outrider.apply.certificates.order;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.apply.certificates.CertificateWithKey;
import org.bolabaden.outrider.apply.certificates.FleetCertificateRepository;
import org.bolabaden.outrider.apply.certificates.order.acme.AcmeServerClock;
import org.bolabaden.outrider.apply.certificates.order.acme.RenewalInfoPoller;
import org.bolabaden.outrider.apply.certificates.order.required.RequiredCertificate;
import org.bolabaden.outrider.config.registry.settings.CertificateSettings;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.fleet.certificates.NodeCertificateInventory;
import org.bolabaden.outrider.fleet.certificates.PeerCertificateStatus;

/**
 * Does the I/O for the {@link OrderPlanner}, which decides on certificate orders at one CA: feeds it the
 * fleet's state, saves its own state, and publishes that to the peers. The class is thread-safe.
 */
final class OrderCoordinator {
    private final CertificateSettings settings;
    private final RenewalInfoPoller watch;
    private final OrderPlanner planner;
    private final OrderStateFiles files;
    private final FleetCertificateRepository fleet;
    private final PeerAcmeAccountVerifier proofs;
    private final Supplier<List<RequiredCertificate>> desired;
    private Map<String, Optional<NodeCertificateOrderStatus>> parsed = Map.of();
    private String published = "";
    // Only the ordering thread uses the next two fields.
    private final AcmeAccount account;
    private final UnfinishedOrders unfinished;

    /** Reads the state that an earlier process saved. The settings must have an email address. */
    OrderCoordinator(
            NodeName node,
            CertificateSettings settings,
            OrderStateFiles files,
            FleetCertificateRepository fleet,
            PeerAcmeAccountVerifier proofs,
            Supplier<List<RequiredCertificate>> desired,
            AcmeServerClock clock) {
        this.settings = settings;
        this.files = files;
        this.fleet = fleet;
        this.proofs = proofs;
        this.desired = desired;
        this.account = new AcmeAccount(settings, files);
        this.unfinished = new UnfinishedOrders(files);
        this.watch = new RenewalInfoPoller(account.client(), clock);
        this.planner = new OrderPlanner(files.read(
                NodeCertificateOrderStatus.empty(node, settings.directory().toString(), account.thumbprint())));
    }

    boolean isFor(CertificateSettings other) {
        return settings.equals(other);
    }

    AcmeAccount account() {
        return account;
    }

    UnfinishedOrders unfinished() {
        return unfinished;
    }

    /** Replaces the account that the CA has closed. Returns false if the last replacement was too recent. */
    boolean replaceAccount() {
        boolean replaced = account.replace();
        if (replaced) {
            planner.useAccount(account.thumbprint());
        }
        return replaced;
    }

    OrderStateFiles files() {
        return files;
    }

    RenewalInfoPoller watch() {
        return watch;
    }

    OrderPlanner book() {
        return planner;
    }

    /**
     * Updates the state of this node's certificate orders from the held certificates and the peers' reports, then saves
     * it and publishes it to the peers.
     */
    synchronized void refresh() {
        List<NodeCertificateInventory> peerReports = fleet.peers().stream()
                .filter(peer -> peer.contact() == PeerCertificateStatus.Contact.UP)
                .flatMap(peer -> peer.report().stream())
                .toList();
        planner.see(
                new OrderPlannerInput(
                        desired.get(),
                        fleet.held().stream()
                                .map(CertificateWithKey::facts)
                                .collect(Collectors.toMap(CertificateMetadata::names, facts -> facts)),
                        peerReports.stream()
                                .flatMap(report -> report.held().stream())
                                .distinct()
                                .toList(),
                        reports(peerReports),
                        watch.windows()),
                watch.now());
        files.save(planner.toKeep());
        String text = proofs.added(NodeCertificateOrderStatusJson.write(planner.report()));
        if (!text.equals(published)) {
            published = text;
            fleet.publish(text);
        }
    }

    private List<NodeCertificateOrderStatus> reports(List<NodeCertificateInventory> peerReports) {
        Map<String, Optional<NodeCertificateOrderStatus>> before = parsed;
        Map<String, Optional<NodeCertificateOrderStatus>> now = new LinkedHashMap<>();
        peerReports.stream()
                .map(NodeCertificateInventory::orders)
                .filter(proofs::holdsFor)
                .forEach(orders -> now.computeIfAbsent(
                        orders,
                        text -> before.containsKey(text)
                                ? before.get(text)
                                : NodeCertificateOrderStatusJson.read(text)));
        parsed = now;
        return now.values().stream().flatMap(Optional::stream).toList();
    }
}
