package org.bolabaden.outrider.core.plan;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.MaintenanceWindow;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.drain.FailedRelease;

/**
 * Says which events are muted, and why. A service's events are muted while a service that it depends on has no backend
 * up. Any events are muted during maintenance windows and drains, and for a followed backend without clients.
 * Muting has no effect on traffic.
 *
 * @param drains the drains in force
 * @param up tells whether a backend serves or could: it is up, or held
 * @param now the time to judge by
 * @param ended the services that were removed or forgotten, and are still checked
 */
public record EventMutingRules(
        Registry registry, Drains drains, Predicate<BackendId> up, Instant now, Set<ServiceName> ended) {

    /** The page of a failed release is an outage, so its drain mutes nothing. */
    public EventMutingRules {
        if (drains.all().stream().anyMatch(FailedRelease::closes)) {
            drains = new Drains(
                    drains.all().stream()
                            .filter(drain -> !FailedRelease.closes(drain))
                            .toList(),
                    drains.holds());
        }
    }

    /** Creates the rules for a fleet in which no service has ended. */
    public EventMutingRules(Registry registry, Drains drains, Predicate<BackendId> up, Instant now) {
        this(registry, drains, up, now, Set.of());
    }
    /** Returns the rules that say what is out on purpose. The drains of a dry run take nothing out. */
    public static EventMutingRules planned(Registry registry, Drains drains, boolean dryRun, Instant now) {
        return new EventMutingRules(registry, dryRun ? Drains.NONE : drains, any -> true, now);
    }

    /** Returns why the events of all the service's backends are muted; empty if they are not. */
    public Optional<String> reason(Service service) {
        for (ServiceName parent : service.dependsOn()) {
            if (down(parent)) {
                return Optional.of("depends on " + parent + ", which is down");
            }
        }
        if (service.isUnused()) {
            return Optional.of("HAProxy sends no client there");
        }
        Optional<String> window = maintenance(service.maintenance());
        return window.isEmpty() && ended.contains(service.name())
                ? Optional.of(service.name() + " was removed or forgotten")
                : window;
    }

    /** Why the backend's events are muted; empty: they are not. */
    public Optional<String> reason(Backend backend) {
        return registry.service(backend.id().service())
                .flatMap(service -> reason(service).or(() -> own(service, backend)));
    }

    /**
     * Returns the drain, or the node's maintenance window, that mutes this backend's events. The service's own windows
     * and dependencies are not considered.
     */
    Optional<String> own(Service service, Backend backend) {
        return maintenance(MaintenanceWindowLookup.ofNode(registry, backend))
                .or(() -> drains.covering(service, backend).map(Drain::toString));
    }

    /** Returns why a fault of the whole node is expected, a drain or maintenance; empty if it is not. */
    public Optional<String> reason(NodeName node) {
        return drains.of(new DrainTarget.OfNode(node))
                .map(Drain::toString)
                .or(() -> Optional.ofNullable(registry.nodes().get(node))
                        .flatMap(known -> maintenance(known.maintenance())));
    }

    private boolean down(ServiceName parent) {
        return registry.service(parent)
                .map(service -> service.backends().stream().noneMatch(backend -> up.test(backend.id())))
                .orElse(false);
    }

    private Optional<String> maintenance(List<MaintenanceWindow> windows) {
        return windows.isEmpty()
                ? Optional.empty()
                : MaintenanceWindowLookup.open(windows.stream(), now).map(MaintenanceWindowLookup.Open::toString);
    }
}
