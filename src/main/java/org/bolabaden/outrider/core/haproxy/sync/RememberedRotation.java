package org.bolabaden.outrider.core.haproxy.sync;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.core.plan.ServicePlan;

/**
 * The servers in rotation at one reading of HAProxy. It remembers the result for each service, since one command asks
 * several times. Safe for use by several threads.
 */
// Comparing two readings or plans would cost more than it saves.
@SuppressWarnings("ReferenceEquality")
final class RememberedRotation implements BackendsReceivingTraffic {
    private final HaproxyStats reading;
    private final ServersInRotation servers;
    private final Map<ServiceName, Result> results = new ConcurrentHashMap<>();

    private record Result(ServicePlan plan, Served served) {}

    RememberedRotation(HaproxyStats reading, boolean alone) {
        this.reading = reading;
        this.servers = new ServersInRotation(Optional.of(reading.state()), reading.mapping(), alone);
    }

    boolean isOf(HaproxyStats other, boolean alone) {
        return reading == other && servers.alone() == alone;
    }

    @Override
    public Served served(ServicePlan service) {
        Result known = results.get(service.service().name());
        if (known == null || known.plan() != service) {
            known = new Result(service, servers.served(service));
            results.put(service.service().name(), known);
        }
        return known.served();
    }
}
