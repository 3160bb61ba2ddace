package org.bolabaden.outrider.sidecar;

import java.util.Optional;
import org.bolabaden.outrider.apply.certificates.CertificateSyncStage;
import org.bolabaden.outrider.apply.certificates.order.CertificateOrderingStage;
import org.bolabaden.outrider.apply.certificates.order.PeerAcmeAccountVerifier;
import org.bolabaden.outrider.apply.certificates.order.acme.AcmeServerClock;
import org.bolabaden.outrider.apply.haproxy.HaproxySyncStage;
import org.bolabaden.outrider.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.fleet.peers.PeerSecretsFetcher;
import org.bolabaden.outrider.report.frontdoor.ProxyCertificateInventory;

/** The stages that share certificates between the nodes, order them, and watch which ones the proxies serve. */
record CertificateStages(
        CertificateSyncStage shared, CertificateOrderingStage orders, ProxyCertificateInventory served) {

    static CertificateStages of(
            StageContext context,
            ConfigurationStages configuration,
            Optional<HaproxySyncStage> haproxy,
            CircularDependencyCallbacks callbacks) {
        PeerReportTracker peers = configuration.peers();
        AcmeServerClock caClock = new AcmeServerClock(context.clock());
        CertificateSyncStage shared = new CertificateSyncStage(
                new PeerSecretsFetcher(context.vertx(), peers, configuration::settings),
                configuration.files(),
                () -> haproxy.flatMap(HaproxySyncStage::actual)
                        .map(actual -> actual.worker().pid()),
                peers::publishSoon,
                callbacks::onCertificates,
                context.events(),
                caClock);
        CertificateOrderingStage orders = new CertificateOrderingStage(
                shared,
                new PeerAcmeAccountVerifier(account -> peers.token()
                        .proofOfAccount(configuration.settings().peers().tokenFile(), account)),
                () -> configuration.discovery().routing().planned(),
                configuration.poller()::running,
                configuration.files(),
                context.stateDirectory(),
                context.httpVertx(),
                context.events(),
                caClock);
        ProxyCertificateInventory served = new ProxyCertificateInventory(shared, context.events(), context.clock());
        return new CertificateStages(shared, orders, served);
    }
}
