package org.bolabaden.outrider.plan;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.plan.ServerPlan.Admin;
import org.bolabaden.outrider.registry.BackendId;
import org.bolabaden.outrider.registry.Forwarding;
import org.bolabaden.outrider.registry.ServiceName;

/**
 * What the world shall be: the desired state of every server, as one immutable and consistent value.
 *
 * @param sequence counts up with each plan of this process; drawn before what the plan is made of was looked at
 * @param services by name, in the registry's order
 * @param forwarding what the proxies need for discovered routes, as the registry has it
 */
public record Plan(long sequence, Map<ServiceName, ServicePlan> services, Forwarding forwarding) {
    /** Before anything is known. */
    public static final Plan EMPTY = new Plan(0, Map.of());

    public Plan {
        services = Collections.unmodifiableMap(new LinkedHashMap<>(services));
    }

    /** One of a node that discovers nothing. */
    public Plan(long sequence, Map<ServiceName, ServicePlan> services) {
        this(sequence, services, Forwarding.NONE);
    }

    /** The servers that take sessions, of those services that have one primary at the most. */
    public Set<BackendId> primaries() {
        return services.values().stream()
                .filter(ServicePlan::exclusive)
                .flatMap(service -> service.servers().stream())
                .filter(server -> server.admin() == Admin.READY)
                .map(server -> server.backend().id())
                .collect(Collectors.toUnmodifiableSet());
    }
}
