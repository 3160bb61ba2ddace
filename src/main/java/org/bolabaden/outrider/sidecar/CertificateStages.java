package org.bolabaden.outrider.sidecar;

import java.util.Optional;
import org.bolabaden.outrider.apply.certificates.CertificateStage;
import org.bolabaden.outrider.apply.certificates.order.AcmeAccountAuthenticator;
import org.bolabaden.outrider.apply.certificates.order.OrderStage;
import org.bolabaden.outrider.apply.certificates.order.acme.AuthorityClock;
import org.bolabaden.outrider.apply.haproxy.HaproxyStage;
import org.bolabaden.outrider.fleet.peers.EncryptedPeerFetcher;
import org.bolabaden.outrider.fleet.peers.PeerStage;
import org.bolabaden.outrider.report.frontdoor.EdgeCertificates;

/** The stages that share certificates between the nodes, order them, and watch which ones the proxies serve. */
record CertificateStages(CertificateStage shared, OrderStage orders, EdgeCertificates served) {

    static CertificateStages of(
            StageContext context,
            ConfigurationStages configuration,
            Optional<HaproxyStage> haproxy,
            LateBoundStages later) {
        PeerStage peers = configuration.peers();
        AuthorityClock authorityClock = new AuthorityClock(context.clock());
        CertificateStage shared = new CertificateStage(
                new EncryptedPeerFetcher(context.vertx(), peers, configuration::settings),
                configuration.files(),
                () -> haproxy.flatMap(HaproxyStage::actual)
                        .map(actual -> actual.worker().pid()),
                peers::publishSoon,
                later::onCertificates,
                context.events(),
                authorityClock);
        OrderStage orders = new OrderStage(
                shared,
                new AcmeAccountAuthenticator(account -> peers.token()
                        .proofOfAccount(configuration.settings().peers().tokenFile(), account)),
                () -> configuration.discovery().routing().planned(),
                configuration.poller()::running,
                configuration.files(),
                context.stateDirectory(),
                context.readers(),
                context.events(),
                authorityClock);
        EdgeCertificates served = new EdgeCertificates(shared, context.events(), context.clock());
        return new CertificateStages(shared, orders, served);
    }
}
