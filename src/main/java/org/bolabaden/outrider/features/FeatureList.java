package org.bolabaden.outrider.features;

import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.List;
import org.bolabaden.outrider.core.sidecar.Feature;
import org.bolabaden.outrider.core.sidecar.Features;
import org.bolabaden.outrider.features.alerts.AlertsFeature;
import org.bolabaden.outrider.features.alerts.HeartbeatFeature;
import org.bolabaden.outrider.features.certificates.CertificatesFeature;
import org.bolabaden.outrider.features.distribution.DistributionFeature;
import org.bolabaden.outrider.features.dns.DnsFeature;
import org.bolabaden.outrider.features.fleet.ContainerChecksFeature;
import org.bolabaden.outrider.features.fleet.PeersFeature;
import org.bolabaden.outrider.features.fleet.RoutingFeature;
import org.bolabaden.outrider.features.frontdoor.FrontDoorFeature;
import org.bolabaden.outrider.features.otlp.OtlpFeature;
import org.bolabaden.outrider.features.outputs.OutputsFeature;
import org.bolabaden.outrider.features.outputs.TraefikFeature;
import org.bolabaden.outrider.features.redeploy.RedeployFeature;

/** The features, in the order in which they start. They stop in reverse. */
final class FeatureList {
    private static final List<Class<? extends Feature>> ALL = List.of(
            OtlpFeature.class,
            AlertsFeature.class,
            ContainerChecksFeature.class,
            DistributionFeature.class,
            DnsFeature.class,
            TraefikFeature.class,
            PeersFeature.class,
            CertificatesFeature.class,
            FrontDoorFeature.class,
            RoutingFeature.class,
            OutputsFeature.class,
            RedeployFeature.class,
            HeartbeatFeature.class);

    private FeatureList() {}

    @Produces
    @Singleton
    static Features features(Instance<Feature> beans) {
        return new Features(
                ALL.stream().<Feature>map(type -> beans.select(type).get()).toList());
    }
}
