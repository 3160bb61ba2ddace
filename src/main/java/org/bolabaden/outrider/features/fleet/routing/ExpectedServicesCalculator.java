package org.bolabaden.outrider.features.fleet.routing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.features.fleet.gone.GoneService;
import org.bolabaden.outrider.features.fleet.gone.GoneServices;
import org.bolabaden.outrider.features.fleet.gone.RouteClaimKey;
import org.bolabaden.outrider.features.fleet.routing.services.PassthroughService;

/**
 * Turns the services that the proxies have into those that the operator wants, for the overview, the API and the
 * metrics. The two differ where containers are gone. The proxies keep a removed name for a while, and have nothing for
 * a stopped TCP router or path. Pure.
 */
public final class ExpectedServicesCalculator {

    private ExpectedServicesCalculator() {}

    /**
     * Returns the plan without the services that have ended and the other nodes' private sites, and with a service without backends for each other gone
     * name.
     */
    public static Plan of(Plan plan) {
        PlannedRouting routing = PlannedRouting.of(plan);
        GoneServices gone = routing.gone();
        if (gone.all().isEmpty()
                && plan.services().values().stream()
                        .noneMatch(one -> one.service().isPrivateElsewhere())) {
            return plan;
        }
        Set<ServiceName> ended = gone.ended().keySet();
        List<PassthroughService> passthrough = routing.passthrough().stream()
                .filter(name -> !ended.contains(name.service().name()))
                .toList();
        Set<ServiceName> passthroughNames =
                passthrough.stream().map(name -> name.service().name()).collect(Collectors.toSet());
        Map<ServiceName, ServicePlan> services = new LinkedHashMap<>(plan.services());
        services.keySet().removeAll(ended);
        services.values().removeIf(one -> one.service().isPrivateElsewhere());
        gone.down().forEach((name, copies) -> {
            if (!passthroughNames.contains(name) && !copies.stream().allMatch(GoneService::drained)) {
                services.putIfAbsent(
                        name, withoutBackends(name, copies.getFirst().name()));
            }
        });
        return plan.with(services).with(routing.with(passthrough));
    }

    private static ServicePlan withoutBackends(ServiceName name, RouteClaimKey gone) {
        Service service = gone.port() == 0
                ? Service.ofContainers(name, RegistrySection.HTTP, OptionalInt.empty(), List.of(), CopyPolicy.UNSAID)
                : Service.ofContainers(
                        name, RegistrySection.TCP, OptionalInt.of(gone.port()), List.of(), CopyPolicy.UNSAID);
        return new ServicePlan(service, List.of(), Optional.empty(), Map.of(), false);
    }
}
