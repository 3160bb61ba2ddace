package org.bolabaden.outrider.sidecar;

import io.quarkus.arc.DefaultBean;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.function.Supplier;
import org.bolabaden.outrider.apply.haproxy.follow.HaproxyBackendDiscovery;
import org.bolabaden.outrider.config.registry.running.RegistrySource;
import org.bolabaden.outrider.health.drain.PeerDrainSupplier;
import org.bolabaden.outrider.health.outliers.EdgeResponses;
import org.bolabaden.outrider.health.probe.ProbeRequestCountExchange;
import org.bolabaden.outrider.operate.DrainFollower;
import org.bolabaden.outrider.operate.ProxyFiles;
import org.bolabaden.outrider.plan.Routing;
import org.bolabaden.outrider.report.api.RequestHold;
import org.bolabaden.outrider.report.api.json.ServiceDetails;
import org.bolabaden.outrider.report.traffic.EdgeRequests;

/** What the core uses in each place that no feature has taken. */
final class WithoutFeatures {
    private WithoutFeatures() {}

    @Produces
    @Singleton
    @DefaultBean
    static Features features() {
        return new Features(List.of());
    }

    @Produces
    @Singleton
    @DefaultBean
    static RegistrySource registrySource() {
        return new RegistrySource() {};
    }

    @Produces
    @Singleton
    @DefaultBean
    static Routing routing(HaproxyBackendDiscovery files) {
        return files::running;
    }

    @Produces
    @Singleton
    @DefaultBean
    static Supplier<PeerDrainSupplier> peerDrains() {
        return () -> PeerDrainSupplier.NONE;
    }

    @Produces
    @Singleton
    @DefaultBean
    static ProbeRequestCountExchange checkCounts() {
        return new ProbeRequestCountExchange();
    }

    @Produces
    @Singleton
    @DefaultBean
    static EdgeResponses edgeResponses() {
        return new EdgeResponses() {};
    }

    @Produces
    @Singleton
    @DefaultBean
    static EdgeRequests edgeRequests() {
        return new EdgeRequests() {};
    }

    @Produces
    @Singleton
    @DefaultBean
    static ProxyFiles proxyFiles() {
        return new ProxyFiles() {};
    }

    @Produces
    @Singleton
    @DefaultBean
    static DrainFollower drainFollower() {
        return new DrainFollower() {};
    }

    @Produces
    @Singleton
    @DefaultBean
    static ServiceDetails serviceDetails() {
        return new ServiceDetails() {};
    }

    @Produces
    @Singleton
    @DefaultBean
    static RequestHold requestHold() {
        return (_, next) -> next.run();
    }
}
