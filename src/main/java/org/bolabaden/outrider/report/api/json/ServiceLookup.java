package org.bolabaden.outrider.report.api.json;

import jakarta.ws.rs.NotFoundException;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.fleet.discovery.RequestDestination;
import org.bolabaden.outrider.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.fleet.routing.services.PassthroughService;
import org.bolabaden.outrider.health.drain.DrainTargetParser;
import org.bolabaden.outrider.plan.Plan;
import org.bolabaden.outrider.plan.ServicePlan;
import org.bolabaden.outrider.report.stages.Stages;
import org.bolabaden.outrider.support.observe.PrintableText;

/** Finds the service that a caller means by a name, or by a host and a path. */
final class ServiceLookup {
    private static final int MAX_REFUSALS = 3;
    private static final int MAX_REFUSAL = 500;

    private ServiceLookup() {}

    /**
     * Returns the service with this name, or else the one that would get a request for this host and path.
     *
     * @throws NotFoundException if there is none; its message names the router that gets the request instead
     */
    static ServicePlan find(String requested, Stages stages) {
        var plans = stages.plan().services();
        return plans.values().stream()
                .filter(plan -> plan.service().isCalled(requested))
                .findFirst()
                .or(() -> stages.discovery().view().destination(requested).flatMap(taker -> switch (taker) {
                    case RequestDestination.OfService service -> Optional.ofNullable(plans.get(service.name()));
                    case RequestDestination.OtherRouter router -> throw notServed(requested, router, stages);
                }))
                .orElseThrow(() -> new NotFoundException(
                        DrainTargetParser.noService(requested, stages.services()) + refusals(requested, stages)));
    }

    /** Returns the passthrough name that the caller means, unless a service has that name. */
    static Optional<PassthroughService> passthrough(String requested, Stages stages) {
        Plan plan = stages.plan();
        if (plan.services().values().stream()
                .anyMatch(planned -> planned.service().isCalled(requested))) {
            return Optional.empty();
        }
        return PlannedRouting.of(plan).passthrough().stream()
                .filter(name -> name.isCalled(requested))
                .findFirst();
    }

    /** Returns the end of a message that tells what asks for the host in vain, or that no container does. */
    private static String refusals(String requested, Stages stages) {
        String refusals =
                PlannedRouting.of(stages.plan()).names().forHost(requested.replaceFirst("[:/].*", "")).stream()
                        .flatMap(row ->
                                row
                                        .refusal()
                                        .map(why -> "; " + row.description() + " asks for it, but " + why)
                                        .stream())
                        .distinct()
                        .limit(MAX_REFUSALS)
                        .map(text -> PrintableText.line(text, MAX_REFUSAL))
                        .collect(Collectors.joining());
        return refusals.isEmpty() && stages.settings().discovery().isPresent()
                ? "; Outrider knows no container that claims this host name either"
                : refusals;
    }

    /**
     * Returns the 404 error for a request that goes to a router without a service of Outrider's. A text without a path
     * may also be a misspelt service name that a catch-all matched, so the message then covers both cases.
     */
    private static NotFoundException notServed(String requested, RequestDestination.OtherRouter router, Stages stages) {
        return new NotFoundException(
                requested.contains("/")
                        ? "no service gets this request: it " + router.description()
                        : DrainTargetParser.noService(requested, stages.services()) + "; a request for that host "
                                + router.description());
    }
}
