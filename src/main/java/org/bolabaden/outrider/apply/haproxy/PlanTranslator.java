package org.bolabaden.outrider.apply.haproxy;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.config.registry.BackendId;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.plan.Plan;
import org.bolabaden.outrider.plan.ServicePlan;
import org.bolabaden.outrider.support.observe.LastResult;

/**
 * Translates plans into HAProxy's terms. HAProxy is read every two seconds, and mostly only its counters have moved, so
 * the last translation is used again while all that it rests on is the same. Confined to the applier's thread.
 */
final class PlanTranslator {
    private final ProxyChecks checks;
    private final LastResult<ServerMapping> lastMapping = new LastResult<>();
    private final LastResult<DesiredState> lastDesired = new LastResult<>();
    private ServerMapping mapping = ServerMapping.NONE;

    PlanTranslator(ProxyChecks checks) {
        this.checks = checks;
    }

    /** Returns the mapping of the registry's backends to HAProxy's servers from the last translation. */
    ServerMapping mapping() {
        return mapping;
    }

    /**
     * Returns what each of HAProxy's servers shall be.
     *
     * @param addedBackups the backup servers that were added after the statistics were read
     */
    DesiredState desired(Plan plan, ActualState state, Set<ServerRef> addedBackups) {
        Map<String, String> algorithms = HashMap.newHashMap(state.backendStats().size());
        state.backendStats().forEach((backend, row) -> algorithms.put(backend, row.algorithm()));
        Set<ServerRef> backups = new HashSet<>(addedBackups);
        state.serverStats().forEach((server, row) -> {
            if (row.backup()) {
                backups.add(server);
            }
        });
        mapping = lastMapping.of(
                List.of(plan.sequence(), plan, state.servers(), algorithms.keySet()), () -> bind(plan, state));
        return lastDesired.of(
                List.of(plan.sequence(), plan, mapping, state.servers(), algorithms, backups, checks.asking()),
                () -> DesiredState.of(plan, mapping, state, backups::contains, checks));
    }

    private ServerMapping bind(Plan plan, ActualState state) {
        List<Service> services = new ArrayList<>();
        Map<BackendId, Optional<InetAddress>> addresses = new HashMap<>();
        for (ServicePlan service : plan.services().values()) {
            services.add(service.service());
            service.servers().forEach(server -> addresses.put(server.backend().id(), server.address()));
        }
        return ServerMatcher.bind(
                services, backend -> addresses.getOrDefault(backend.id(), Optional.empty()), state, mapping);
    }
}
