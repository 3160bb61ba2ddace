package org.bolabaden.outrider.apply.haproxy.traffic;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.apply.haproxy.desired.BackendServerLines;
import org.bolabaden.outrider.apply.haproxy.desired.HandWrittenBackendWeightPolicy;
import org.bolabaden.outrider.apply.haproxy.desired.UserHaproxyConfig;
import org.bolabaden.outrider.apply.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.apply.haproxy.socket.ServerRef;
import org.bolabaden.outrider.apply.haproxy.sync.DesiredAndActualState;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.health.weights.PoolBalancingConfig;

/** Tells how haproxy.cfg spreads a service's requests. Pure. */
public final class BalancingConfigReader {
    private BalancingConfigReader() {}

    public static PoolBalancingConfig of(Service service, DesiredAndActualState read) {
        String name = read.mapping().backends().getOrDefault(service.name(), "");
        ProxyStats row = read.actual().backendStats().get(name);
        if (row == null) {
            return PoolBalancingConfig.BY_REGISTRY;
        }
        UserHaproxyConfig written = read.checks().files();
        BackendServerLines lines = written.backends().get(name);
        Map<BackendId, Integer> weights = new HashMap<>();
        Set<BackendId> dedicated = new HashSet<>();
        for (Backend backend : service.backends()) {
            ServerRef server = read.mapping().servers().get(backend.id());
            if (server != null && written.has(name)) {
                read.actual().server(server).ifPresent(state -> weights.put(backend.id(), state.initialWeight()));
                if (lines != null && lines.dedicates(server.server())) {
                    dedicated.add(backend.id());
                }
            }
        }
        // Different weights in the registry replace the file's.
        boolean byRegistry =
                service.backends().stream().map(Backend::weight).distinct().count() > 1;
        boolean fixed = !HandWrittenBackendWeightPolicy.spreads(row.algorithm())
                || read.weightedByOthers().contains(name);
        return new PoolBalancingConfig(fixed, byRegistry ? Map.of() : weights, dedicated);
    }
}
