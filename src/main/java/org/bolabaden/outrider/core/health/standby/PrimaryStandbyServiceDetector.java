package org.bolabaden.outrider.core.health.standby;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.followed.HaproxyServerReport;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Finds the services in which HAProxy's own check chooses by role. It has no effects, and is not thread-safe.
 *
 * <p>Where a check {@linkplain HaproxyServerReport.Purpose#PERHAPS_ROLE may ask for anything}, the first clear sight
 * decides. One server that passes beside others that decline is a primary. Several that pass are a pool, such as
 * Galera, which stays one when its servers fail.
 */
final class PrimaryStandbyServiceDetector {
    // During a switchover, the last checks of two servers may both have passed.
    private static final Duration MAX_SWITCHOVER = Duration.ofSeconds(30);

    private final Map<ServiceName, Boolean> byRole = new HashMap<>();
    private final Map<ServiceName, Instant> severalSince = new HashMap<>();
    private final Set<Endpoint> primaries = new HashSet<>();

    /** Takes HAProxy's present reports. */
    void observe(Collection<Service> services, Map<BackendId, HaproxyServerReport> reports, Instant now) {
        Set<ServiceName> names = services.stream().map(Service::name).collect(Collectors.toSet());
        byRole.keySet().retainAll(names);
        severalSince.keySet().retainAll(names);
        primaries.clear();
        for (Service service : services) {
            Map<HaproxyServerReport.Outcome, List<Endpoint>> outcomes =
                    new EnumMap<>(HaproxyServerReport.Outcome.class);
            for (Backend backend : service.backends()) {
                HaproxyServerReport report = reports.get(backend.id());
                if (report != null) {
                    outcomes.computeIfAbsent(report.outcome(), _ -> new ArrayList<>())
                            .add(backend.address());
                }
            }
            judge(service.name(), outcomes, now);
        }
    }

    private void judge(ServiceName service, Map<HaproxyServerReport.Outcome, List<Endpoint>> outcomes, Instant now) {
        List<Endpoint> passing = outcomes.getOrDefault(HaproxyServerReport.Outcome.PASSED, List.of());
        if (passing.size() > 1) {
            if (!byRole.containsKey(service)
                    || now.isAfter(
                            severalSince.computeIfAbsent(service, _ -> now).plus(MAX_SWITCHOVER))) {
                byRole.put(service, false);
            }
            return;
        }
        severalSince.remove(service);
        if (passing.size() == 1
                && outcomes.containsKey(HaproxyServerReport.Outcome.DECLINED)
                && !outcomes.containsKey(HaproxyServerReport.Outcome.PENDING)) {
            byRole.putIfAbsent(service, true);
        }
        if (byRole.getOrDefault(service, false)) {
            primaries.addAll(passing);
        }
    }

    /**
     * Returns true if HAProxy's check of the server is about its role. A primary also stands by in the backend of its
     * replicas.
     */
    boolean asksRole(Backend backend, HaproxyServerReport report) {
        return switch (report.purpose()) {
            case HEALTH -> false;
            case ROLE, PATRONI -> true;
            case PERHAPS_ROLE ->
                byRole.getOrDefault(backend.id().service(), false) || primaries.contains(backend.address());
        };
    }
}
