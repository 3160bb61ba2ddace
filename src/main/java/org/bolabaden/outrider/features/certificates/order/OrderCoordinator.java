package org.bolabaden.outrider.features.certificates.order;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.settings.CertificateSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.certificates.order.acme.AcmeServerClock;
import org.bolabaden.outrider.features.certificates.order.acme.RenewalInfoPoller;
import org.bolabaden.outrider.features.certificates.order.required.RequiredCertificate;
import org.bolabaden.outrider.features.certificates.store.CertificateWithKey;
import org.bolabaden.outrider.features.certificates.store.FleetCertificateRepository;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.features.fleet.certificates.NodeCertificateInventory;
import org.bolabaden.outrider.features.fleet.certificates.PeerCertificateStatus;

/**
 * Does the I/O for the {@link OrderPlanner}, which decides on certificate orders at one CA: feeds it the
 * fleet's state, saves its own state, and publishes that to the peers. The class is thread-safe.
 */
final class OrderCoordinator {
    private final CertificateSettings settings;
    private final RenewalInfoPoller poller;
    private final OrderPlanner planner;
    private final OrderStateFiles files;
    private final FleetCertificateRepository fleet;
    private final PeerAcmeAccountVerifier verifier;
    private final Supplier<List<RequiredCertificate>> required;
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
            PeerAcmeAccountVerifier verifier,
            Supplier<List<RequiredCertificate>> required,
            AcmeServerClock clock) {
        this.settings = settings;
        this.files = files;
        this.fleet = fleet;
        this.verifier = verifier;
        this.required = required;
        this.account = new AcmeAccount(settings, files);
        this.unfinished = new UnfinishedOrders(files);
        this.poller = new RenewalInfoPoller(account.client(), clock);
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

    RenewalInfoPoller poller() {
        return poller;
    }

    OrderPlanner planner() {
        return planner;
    }

    /**
     * Updates the state of this node's certificate orders from the held certificates and the peers' reports, then saves
     * it and publishes it to the peers.
     */
    synchronized void refresh() {
        List<NodeCertificateInventory> peerReports = fleet.peers().stream()
                .filter(peer -> peer.contact() == PeerCertificateStatus.Contact.UP)
                .flatMap(peer -> peer.inventory().stream())
                .toList();
        planner.update(
                new OrderPlannerInput(
                        required.get(),
                        fleet.held().stream()
                                .map(CertificateWithKey::metadata)
                                .collect(Collectors.toMap(CertificateMetadata::names, metadata -> metadata)),
                        peerReports.stream()
                                .flatMap(report -> report.held().stream())
                                .distinct()
                                .toList(),
                        reports(peerReports),
                        poller.windows()),
                poller.now());
        files.save(planner.toKeep());
        String text = verifier.added(NodeCertificateOrderStatusJson.write(planner.report()));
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
                .filter(verifier::holdsFor)
                .forEach(orders -> now.computeIfAbsent(
                        orders,
                        text -> before.containsKey(text)
                                ? before.get(text)
                                : NodeCertificateOrderStatusJson.read(text)));
        parsed = now;
        return now.values().stream().flatMap(Optional::stream).toList();
    }
}
