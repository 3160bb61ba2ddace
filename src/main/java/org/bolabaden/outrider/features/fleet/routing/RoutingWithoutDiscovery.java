package org.bolabaden.outrider.features.fleet.routing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.hops.HopChoices;
import org.bolabaden.outrider.features.fleet.gone.GoneServices;
import org.bolabaden.outrider.features.fleet.ownership.FleetExposure;
import org.bolabaden.outrider.features.fleet.reports.ConfiguredNodes;
import org.bolabaden.outrider.features.fleet.reports.FleetRouteClaims;
import org.bolabaden.outrider.features.fleet.reports.LocalRoutingReport;
import org.bolabaden.outrider.features.fleet.routing.names.RequestedNames;
import org.bolabaden.outrider.features.fleet.routing.services.PrivateSiteApplier;

/**
 * The decision of a node that reads no labels. Its services are those of services.yaml, without the backends that it
 * withholds. Pure.
 */
final class RoutingWithoutDiscovery {
    private record Restricted(Configuration running, FleetExposure exposure) {}

    private RoutingWithoutDiscovery() {}

    static RoutingDecision decide(FleetRoutingInput input, PreviousRoutingState previous) {
        Configuration configured = input.configured();
        RoutingStepCache steps = new RoutingStepCache(previous.results);
        Restricted restricted = steps.after(
                Restricted.class,
                List.of(configured, input.peers().exposures()),
                last -> restricted(input, last.map(Restricted::running)));
        PlannedRouting planned = new PlannedRouting(
                RequestedNames.of(RequestedNames.written(configured.registry())),
                List.of(),
                List.of(),
                ProxyFilePlanner.none(configured.settings()),
                false,
                false,
                GoneServices.NONE);
        return new RoutingDecision(
                restricted.running(),
                planned,
                LocalRoutingReport.of(
                        restricted.exposure().of(restricted.exposure().self())),
                Optional.empty(),
                previous.with(steps.kept()),
                restricted.exposure());
    }

    private static Restricted restricted(FleetRoutingInput input, Optional<Configuration> last) {
        Configuration configured = input.configured();
        HopChoices hops =
                HopChoices.of(configured.settings(), configured.registry(), Map.of(), HopProbeSnapshot.NOTHING);

        FleetExposure exposure = new ExposureCollector(input, ConfiguredNodes.of(configured), Map.of())
                .of(FleetRouteClaims.of(Map.of(), Map.of()));
        Registry all = new PrivateSiteApplier(exposure, hops, List.of()).addTo(configured.registry());
        // A configuration is dated when it changes, so that a later one is recognised by its time.
        boolean asWritten = all.equals(configured.registry())
                && last.filter(before -> before.at().isAfter(configured.at())).isEmpty();
        Configuration running = asWritten ? configured : new Configuration(configured.settings(), all, input.now());
        return new Restricted(running, exposure);
    }
}
