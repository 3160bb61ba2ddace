package org.bolabaden.outrider.features.certificates;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.List;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.haproxy.LocalHaproxy;
import org.bolabaden.outrider.core.plan.Routing;
import org.bolabaden.outrider.core.sidecar.Feature;
import org.bolabaden.outrider.core.sidecar.StageContext;
import org.bolabaden.outrider.features.certificates.order.CertificateOrderingStage;
import org.bolabaden.outrider.features.certificates.order.PeerAcmeAccountVerifier;
import org.bolabaden.outrider.features.certificates.order.acme.AcmeServerClock;
import org.bolabaden.outrider.features.certificates.served.ProxyCertificateInventory;
import org.bolabaden.outrider.features.certificates.store.CertificateSyncStage;
import org.bolabaden.outrider.features.dns.update.MissingCertificateCheck;
import org.bolabaden.outrider.features.fleet.peers.NodeReportSection;
import org.bolabaden.outrider.features.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.features.fleet.peers.PeerSecretsFetcher;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.features.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.features.outputs.proxyfiles.ProxyFileWriter;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;
import org.bolabaden.outrider.support.observe.ScrapedSeries;

/** Shares certificates between the nodes, orders them, and watches which ones the proxies serve. */
@Singleton
public record CertificatesFeature(
        CertificateSyncStage certificateSync,
        CertificateOrderingStage certificateOrders,
        ProxyCertificateInventory edgeCertificates)
        implements Feature {
    /** Both stages go by the CA's time. */
    record Clocks(AcmeServerClock ca) {}

    @Produces
    @Singleton
    static Clocks clocks(StageContext context) {
        return new Clocks(new AcmeServerClock(context.clock()));
    }

    @Produces
    @Singleton
    static CertificateSyncStage shared(
            StageContext context,
            Clocks clocks,
            RunningConfiguration running,
            PeerReportTracker peers,
            ProxyFileWriter writer,
            LocalHaproxy haproxy) {
        CertificateSyncStage shared = new CertificateSyncStage(
                new PeerSecretsFetcher(context.vertx(), peers, running::settings),
                writer,
                () -> haproxy.actual().map(actual -> actual.worker().pid()),
                peers::publishSoon,
                context.events(),
                clocks.ca());
        peers.part(PeerSecretsFetcher::of).onChange(shared::peersChanged);
        return shared;
    }

    @Produces
    @Singleton
    static CertificateOrderingStage orders(
            StageContext context,
            Clocks clocks,
            CertificateSyncStage shared,
            PeerReportTracker peers,
            CurrentRouting currentRouting,
            TraefikPoller poller,
            Routing routing,
            ProxyFileWriter writer) {
        CertificateOrderingStage orders = new CertificateOrderingStage(
                shared,
                new PeerAcmeAccountVerifier(account -> peers.token()
                        .proofOfAccount(
                                currentRouting.running().settings().peers().tokenFile(), account)),
                () -> currentRouting.decision().planned(),
                poller::running,
                writer,
                context.stateDirectory(),
                context.httpVertx(),
                context.events(),
                clocks.ca());
        shared.changes.onChange(orders::changed);
        routing.onChange(orders::changed);
        return orders;
    }

    @Produces
    @Singleton
    static ProxyCertificateInventory served(StageContext context, CertificateSyncStage shared) {
        return new ProxyCertificateInventory(shared, context.events(), context.clock());
    }

    @Produces
    @Singleton
    static MissingCertificateCheck unserved(ProxyCertificateInventory served) {
        return served::unservedRecords;
    }

    @Override
    public List<Stage> stages() {
        return List.of(certificateSync, certificateOrders);
    }

    @Override
    public void register(DynamicLabelMeters meters, ScrapedSeries series) {
        certificateOrders.register(meters);
        edgeCertificates.register(meters);
    }

    @Produces
    @Singleton
    static NodeReportSection section(CertificateSyncStage shared) {
        return report -> report.withCertificates(shared.report());
    }
}
