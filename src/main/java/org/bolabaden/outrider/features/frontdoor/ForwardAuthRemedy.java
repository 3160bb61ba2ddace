package org.bolabaden.outrider.features.frontdoor;

import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.report.overview.PathObservation;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;

/**
 * Gives a request that Traefik answers with 500 the remedy for an auth server that is named by its container. Without
 * such a response the name is no fault, since the host may resolve it.
 */
record ForwardAuthRemedy(CurrentRouting currentRouting) {

    PathObservation addedTo(PathObservation observation) {
        return remedy(observation.host(), observation.marks())
                .map(remedy -> observation.with(observation.result(), observation.step(), observation.seen(), remedy))
                .orElse(observation);
    }

    SiteRequestPathFault addedTo(SiteRequestPathFault name) {
        RequestPathStepFault fault = name.fault();
        return remedy(name.host(), fault.marks())
                .map(remedy -> new RequestPathStepFault(
                        fault.step(), fault.kind(), fault.title(), fault.why(), remedy, fault.outage(), fault.marks()))
                .map(better -> new SiteRequestPathFault(name.host(), name.service(), better))
                .orElse(name);
    }

    private Optional<String> remedy(String host, Set<Cause.Mark> marks) {
        return marks.contains(Cause.Mark.INTERNAL_ERROR)
                ? currentRouting.decision().discovered().flatMap(details -> details.authServerRemedy(host))
                : Optional.empty();
    }
}
