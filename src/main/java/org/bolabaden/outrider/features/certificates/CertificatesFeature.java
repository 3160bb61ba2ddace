package org.bolabaden.outrider.features.certificates;

import io.quarkus.arc.WithCaching;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.apply.certificates.CertificateSyncStage;
import org.bolabaden.outrider.apply.certificates.order.CertificateOrderingStage;
import org.bolabaden.outrider.apply.certificates.order.PeerAcmeAccountVerifier;
import org.bolabaden.outrider.apply.certificates.order.acme.AcmeServerClock;
import org.bolabaden.outrider.apply.haproxy.LocalHaproxy;
import org.bolabaden.outrider.apply.proxyfiles.ProxyFileWriter;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.config.registry.running.RunningConfiguration;
import org.bolabaden.outrider.fleet.peers.NodeReportSection;
import org.bolabaden.outrider.fleet.peers.PeerReportTracker;
import org.bolabaden.outrider.fleet.peers.PeerSecretsFetcher;
import org.bolabaden.outrider.fleet.routing.RoutingDecisionLoop;
import org.bolabaden.outrider.report.frontdoor.ProxyCertificateInventory;
import org.bolabaden.outrider.sidecar.CoreListener;
import org.bolabaden.outrider.sidecar.Feature;
import org.bolabaden.outrider.sidecar.StageContext;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;
import org.bolabaden.outrider.support.observe.ReportSection;
import org.bolabaden.outrider.support.observe.ScrapedSeries;

/** Shares certificates between the nodes, orders them, and watches which ones the proxies serve. */
@Singleton
public record CertificatesFeature(
        CertificateSyncStage certificateSync,
        CertificateOrderingStage certificateOrders,
        ProxyCertificateInventory edgeCertificates)
        implements Feature, CoreListener {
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
            LocalHaproxy haproxy,
            @WithCaching Provider<CertificateOrderingStage> orders) {
        return new CertificateSyncStage(
                new PeerSecretsFetcher(context.vertx(), peers, running::settings),
                writer,
                () -> haproxy.actual().map(actual -> actual.worker().pid()),
                peers::publishSoon,
                () -> orders.get().changed(),
                context.events(),
                clocks.ca());
    }

    @Produces
    @Singleton
    static CertificateOrderingStage orders(
            StageContext context,
            Clocks clocks,
            CertificateSyncStage shared,
            PeerReportTracker peers,
            RoutingDecisionLoop discovery,
            ProxyFileWriter writer) {
        return new CertificateOrderingStage(
                shared,
                new PeerAcmeAccountVerifier(account -> peers.token()
                        .proofOfAccount(discovery.running().settings().peers().tokenFile(), account)),
                () -> discovery.routing().planned(),
                discovery.poller()::running,
                writer,
                context.stateDirectory(),
                context.httpVertx(),
                context.events(),
                clocks.ca());
    }

    @Produces
    @Singleton
    static ProxyCertificateInventory served(StageContext context, CertificateSyncStage shared) {
        return new ProxyCertificateInventory(shared, context.events(), context.clock());
    }

    @Override
    public List<Stage> stages() {
        return List.of(certificateSync, certificateOrders);
    }

    @Override
    public void onRouted() {
        certificateOrders.changed();
    }

    @Override
    public void register(DynamicLabelMeters meters, ScrapedSeries series) {
        certificateOrders.register(meters);
        edgeCertificates.register(meters);
    }

    @Override
    public Optional<ReportSection> reportSection() {
        return NodeReportSection.of(report -> report.withCertificates(certificateSync.report()));
    }
}
