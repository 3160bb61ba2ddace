package org.bolabaden.outrider.core.report.api.json;

import jakarta.inject.Singleton;
import jakarta.ws.rs.NotFoundException;
import java.util.Optional;
import org.bolabaden.outrider.core.config.HostPathRoute;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.WithheldSite;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.health.drain.DrainTargetParser;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.core.plan.PassedSite;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServicePlan;

/** Finds the service that a caller means by a name, or by a host and a path. */
@Singleton
public final class ServiceLookup {

    private final RunningConfiguration configuration;
    private final LatestPlan latestPlan;
    private final ServiceDetails serviceDetails;

    ServiceLookup(RunningConfiguration configuration, LatestPlan latestPlan, ServiceDetails serviceDetails) {
        this.configuration = configuration;
        this.latestPlan = latestPlan;
        this.serviceDetails = serviceDetails;
    }

    /**
     * Returns the service with this name, or else the one that would get a request for this host and path.
     *
     * @throws NotFoundException if there is none; its message names the router that gets the request instead
     */
    public ServicePlan find(String requested) {
        var plans = latestPlan.expected().services();
        return plans.values().stream()
                .filter(plan -> plan.service().isCalled(requested))
                .findFirst()
                .or(() -> serviceDetails.taker(requested).map(plans::get))
                .orElseThrow(() -> new NotFoundException(whyWithheld(requested)
                        .orElseGet(() -> DrainTargetParser.noService(requested, configuration.services())
                                + serviceDetails.refusals(requested))));
    }

    private Optional<String> whyWithheld(String requested) {
        Registry running = configuration.services();
        return HostPathRoute.find(running.services().values(), requested)
                .or(() -> serviceDetails.taker(requested).flatMap(running::service))
                .flatMap(service -> service.withheld(WithheldSite.Effect.PRIVATE))
                .map(site -> requested + " is not served here: " + site.why().line());
    }

    /** Returns the passthrough name that the caller means, unless a service has that name. */
    public Optional<PassedSite> passthrough(String requested) {
        Plan plan = latestPlan.expected();
        if (plan.services().values().stream()
                .anyMatch(planned -> planned.service().isCalled(requested))) {
            return Optional.empty();
        }
        return plan.fleet().passthrough().stream()
                .filter(name -> name.isCalled(requested))
                .findFirst()
                .map(PassedSite.class::cast);
    }
}
