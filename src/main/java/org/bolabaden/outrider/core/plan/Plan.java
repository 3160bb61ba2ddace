package org.bolabaden.outrider.core.plan;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.MaintenancePageSettings;
import org.bolabaden.outrider.core.health.drain.SiteHold;
import org.bolabaden.outrider.core.health.outliers.BackendsInRotation;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;

/**
 * The desired state of every server, as one immutable and consistent value.
 *
 * @param sequence counts up with each plan of this process; it is drawn before the plan's inputs are read
 * @param services the services by name, in the registry's order
 * @param hopConfig what the proxies need for discovered routes, as the registry has it
 * @param fleet the passthrough names, and the files beside the outputs
 * @param closed the services whose clients get the maintenance page, also those that have no container now
 * @param holds the holds of all nodes' running redeploys
 */
public record Plan(
        long sequence,
        Map<ServiceName, ServicePlan> services,
        HopConfig hopConfig,
        FleetRoutingPlan fleet,
        Map<ServiceName, MaintenancePageSettings> closed,
        List<SiteHold> holds)
        implements BackendsInRotation {
    /** The plan before anything is known. */
    public static final Plan EMPTY = new Plan(0, Map.of());

    public Plan {
        services = Collections.unmodifiableMap(new LinkedHashMap<>(services));
    }

    /** Creates a plan in which no site is held. */
    public Plan(
            long sequence,
            Map<ServiceName, ServicePlan> services,
            HopConfig hopConfig,
            FleetRoutingPlan fleet,
            Map<ServiceName, MaintenancePageSettings> closed) {
        this(sequence, services, hopConfig, fleet, closed, List.of());
    }

    /** Creates a plan in which no site is closed. */
    public Plan(long sequence, Map<ServiceName, ServicePlan> services, HopConfig hopConfig, FleetRoutingPlan fleet) {
        this(sequence, services, hopConfig, fleet, Map.of());
    }

    /** Creates the plan of a node without discovery. */
    public Plan(long sequence, Map<ServiceName, ServicePlan> services) {
        this(sequence, services, HopConfig.NONE, FleetRoutingPlan.NONE);
    }

    @Override
    public boolean canShare(ServiceName service) {
        return hopConfig.returnPaths().containsKey(service);
    }

    /** Returns this plan with other plans for its services. */
    public Plan with(Map<ServiceName, ServicePlan> others) {
        return new Plan(sequence, others, hopConfig, fleet, closed, holds);
    }

    /** Returns this plan under another number, and without any lowered weight. */
    public Plan atFullWeights(long next) {
        Map<ServiceName, ServicePlan> full = new LinkedHashMap<>(services);
        full.replaceAll((_, service) -> service.atFullWeights());
        return new Plan(next, full, hopConfig, fleet, closed, holds);
    }

    public Plan with(FleetRoutingPlan other) {
        return new Plan(sequence, services, hopConfig, other, closed, holds);
    }

    /** Returns the backends that take sessions in the services that have a single primary. */
    public Set<BackendId> primaries() {
        return services.values().stream()
                .filter(ServicePlan::singlePrimary)
                .flatMap(service -> service.servers().stream())
                .filter(server -> server.admin() == Admin.READY)
                .map(server -> server.backend().id())
                .collect(Collectors.toUnmodifiableSet());
    }
}
