package org.bolabaden.outrider.plan;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.drain.Drain;
import org.bolabaden.outrider.drain.DrainTarget;
import org.bolabaden.outrider.drain.Drains;
import org.bolabaden.outrider.registry.Backend;
import org.bolabaden.outrider.registry.BackendId;
import org.bolabaden.outrider.registry.MaintenanceWindow;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.Registry;
import org.bolabaden.outrider.registry.Service;
import org.bolabaden.outrider.registry.ServiceName;

/**
 * Whose events are muted, and why: a service's while one that it depends on has no backend that is up, and everybody's in
 * their maintenance windows and while they are drained. How traffic is judged has nothing to do with it.
 *
 * @param registry what there is
 * @param drains what is drained now
 * @param up whether a backend serves or could: up, or held
 * @param now when it is looked at
 */
public record EventSilences(Registry registry, Drains drains, Predicate<BackendId> up, Instant now) {
    /** Those alone that an operator wanted: drains and maintenance windows. */
    public static EventSilences planned(Registry registry, Drains drains, Instant now) {
        return new EventSilences(registry, drains, any -> true, now);
    }

    /** Why the events of all its backends are muted; empty: they are not. */
    public Optional<String> reason(Service service) {
        return service.dependsOn().stream()
                .filter(this::down)
                .findFirst()
                .map(parent -> "depends on " + parent + ", which is down")
                .or(() -> maintenance(service.maintenance()));
    }

    /** Why the backend's events are muted; empty: they are not. */
    public Optional<String> reason(Backend backend) {
        return registry.service(backend.id().service())
                .flatMap(service -> reason(service).or(() -> own(service, backend)));
    }

    /** Why the backend's events are muted that are not muted for all of its service; empty: they are not. */
    Optional<String> own(Service service, Backend backend) {
        return maintenance(ActiveMaintenance.ofNode(registry, backend))
                .or(() -> drains.covering(service, backend).map(Drain::toString));
    }

    /** Why trouble with the node as a whole is expected; empty: it is not. */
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
                : ActiveMaintenance.open(windows.stream(), now).map(ActiveMaintenance.Open::toString);
    }
}
