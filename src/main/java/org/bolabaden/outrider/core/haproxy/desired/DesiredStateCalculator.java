package org.bolabaden.outrider.core.haproxy.desired;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.support.observe.MemoizedResult;

/**
 * Translates plans into HAProxy's terms. HAProxy is read every two seconds, and mostly only its counters have moved, so
 * the last translation is used again while all that it rests on is the same. Confined to the reconcile loop's thread.
 */
public final class DesiredStateCalculator {
    private final HealthCheckTypeDetector checks;
    private final MemoizedResult<ServiceToHaproxyMapping> lastMapping = new MemoizedResult<>();
    private final MemoizedResult<DesiredState> lastDesired = new MemoizedResult<>();
    private ServiceToHaproxyMapping mapping = ServiceToHaproxyMapping.NONE;

    public DesiredStateCalculator(HealthCheckTypeDetector checks) {
        this.checks = checks;
    }

    /** Returns the mapping of the registry's backends to HAProxy's servers from the last translation. */
    public ServiceToHaproxyMapping mapping() {
        return mapping;
    }

    /**
     * Returns what each of HAProxy's servers shall be.
     *
     * @param addedBackups the backup servers that were added after the statistics were read
     */
    public DesiredState desired(
            Plan plan,
            ActualState state,
            Set<ServerRef> addedBackups,
            RuntimeOverrides overrides,
            UserHaproxyConfig userFiles) {
        Map<String, String> algorithms = HashMap.newHashMap(state.backendStats().size());
        state.backendStats().forEach((backend, row) -> algorithms.put(backend, row.algorithm()));
        Set<ServerRef> backups = new HashSet<>(addedBackups);
        state.serverStats().forEach((server, row) -> {
            if (row.backup()) {
                backups.add(server);
            }
        });
        mapping = lastMapping.of(List.of(listed(plan), targets(state), algorithms.keySet()), () -> bind(plan, state));
        return lastDesired.of(
                List.of(
                        plan.sequence(),
                        plan,
                        mapping,
                        state.servers(),
                        state.worker().pid(),
                        algorithms,
                        backups,
                        overrides,
                        checks.asking(),
                        checks.connecting(),
                        userFiles),
                () -> DesiredState.of(plan, mapping, state, backups::contains, overrides, checks, userFiles));
    }

    /**
     * Returns what the mapping takes from a plan: the services, and their backends' addresses. A verdict changes
     * neither.
     */
    private static List<Object> listed(Plan plan) {
        List<Object> listed = new ArrayList<>();
        for (ServicePlan service : plan.services().values()) {
            listed.add(service.service());
            service.servers().forEach(server -> listed.add(server.address()));
        }
        return listed;
    }

    /** Returns what the mapping takes from HAProxy's servers: their names, and where they connect to. */
    private static List<Object> targets(ActualState state) {
        List<Object> targets = new ArrayList<>(5 * state.servers().size());
        state.servers()
                .forEach((ref, server) -> Collections.addAll(
                        targets, ref, server.address(), server.port(), server.fqdn(), server.unresolved()));
        return targets;
    }

    private ServiceToHaproxyMapping bind(Plan plan, ActualState state) {
        List<Service> services = new ArrayList<>();
        Map<BackendId, Optional<InetAddress>> addresses = new HashMap<>();
        for (ServicePlan service : plan.services().values()) {
            services.add(service.service());
            service.servers().forEach(server -> addresses.put(server.backend().id(), server.address()));
        }
        return ServiceToHaproxyMatcher.bind(
                services, backend -> addresses.getOrDefault(backend.id(), Optional.empty()), state, mapping);
    }
}
