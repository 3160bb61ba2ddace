package org.bolabaden.outrider.core.health.drain;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;

/**
 * The services and primaries that a drain would take out with no other backend to replace them. Pure.
 *
 * @param unserved the services whose last healthy backends the drain covers
 * @param irreplaceable the services whose one copy in use is at the target, and for which no other may stand in
 * @param primaries the covered backends that are their service's primary */
public record DrainImpact(List<ServiceName> unserved, List<ServiceName> irreplaceable, List<BackendId> primaries) {
    // The owner of a node with a few dozen containers gets all their names.
    private static final int MAX_NAMES = 30;

    public DrainImpact {
        unserved = List.copyOf(unserved);
        irreplaceable = List.copyOf(irreplaceable);
        primaries = List.copyOf(primaries);
    }

    /**
     * The registry, backend health and primaries from which Outrider works out what a drain would take out.
     *
     * @param up tells whether a backend is judged fit to serve
     * @param primaries the backends that may have the sessions of a service with one primary
     */
    public record Input(Registry registry, Predicate<BackendId> up, Set<BackendId> primaries) {}

    /**
     * Works out the impact of draining the target on top of these drains; existing drains of that target are ignored.
     */
    public static DrainImpact of(DrainTarget target, Drains drains, Input input) {
        Drains others = drains.without(target);
        List<ServiceName> unserved = new ArrayList<>();
        List<ServiceName> irreplaceable = new ArrayList<>();
        List<BackendId> primaries = new ArrayList<>();
        for (Service service : input.registry().services().values()) {
            if (!target.mayInclude(service)) {
                continue;
            }
            if (service.namesPrimary()) {
                service.backends().stream()
                        .filter(backend -> target.covers(service, backend))
                        .map(Backend::id)
                        .filter(input.primaries()::contains)
                        .forEach(primaries::add);
            } else if (takesLast(service, target, others, input)) {
                (hasOneCopyInUse(service, input) ? irreplaceable : unserved).add(service.name());
            }
        }
        return new DrainImpact(unserved, irreplaceable, primaries);
    }

    private static boolean takesLast(Service service, DrainTarget target, Drains others, Input input) {
        List<Backend> serving = service.backends().stream()
                .filter(backend -> backend.weight().value() > 0 && input.up().test(backend.id()))
                .filter(backend -> others.covering(service, backend).isEmpty() && mayServe(service, backend, input))
                .toList();
        return !serving.isEmpty()
                && serving.stream().allMatch(backend -> target.includes(service, backend))
                && !primaryAnswers(service, target, others, input);
    }

    private static boolean hasOneCopyInUse(Service service, Input input) {
        return service.copyPolicy().isSingle()
                || service.backends().stream().map(Backend::id).anyMatch(input.primaries()::contains);
    }

    /** A backend with other data is no copy, however healthy it is. */
    private static boolean mayServe(Service service, Backend backend, Input input) {
        if (service.copyPolicy().isSingle()) {
            return service.turn().map(turn -> turn.isAt(backend.node())).orElse(true);
        }
        return service.primary().isEmpty()
                || input.primaries().contains(backend.id())
                || !hasOneCopyInUse(service, input);
    }

    /** Returns true if the service is a read pool whose primary would still answer reads when no replica can. */
    private static boolean primaryAnswers(Service service, DrainTarget target, Drains others, Input input) {
        return service.readsOf().flatMap(input.registry()::service).stream()
                .flatMap(parent -> parent.backends().stream()
                        .filter(backend -> input.primaries().contains(backend.id()))
                        .filter(backend -> !target.covers(parent, backend)
                                && others.covering(parent, backend).isEmpty()))
                .findAny()
                .isPresent();
    }

    /** Returns the impact that remains once the primaries have been moved. */
    DrainImpact withoutPrimaries() {
        return new DrainImpact(unserved, irreplaceable, List.of());
    }

    /** Returns the impact to which the request has not agreed. */
    DrainImpact beyond(DrainRequest request) {
        if (!request.forced() && !request.acceptsDowntime()) {
            return this;
        }
        return new DrainImpact(List.of(), List.of(), request.forced() ? List.of() : primaries);
    }

    public boolean isNothing() {
        return unserved.isEmpty() && irreplaceable.isEmpty() && primaries.isEmpty();
    }

    /** What would be lost and what to do first, for the operator. */
    @Override
    public String toString() {
        List<String> parts = new ArrayList<>();
        if (!primaries.isEmpty()) {
            parts.add(join(primaries) + (primaries.size() == 1 ? " is the primary" : " are primaries")
                    + ": promote another one first (--move-primary does this for Redis with Sentinel)");
        }
        if (!unserved.isEmpty()) {
            parts.add("no other backend is healthy for " + join(unserved));
        }
        if (!irreplaceable.isEmpty()) {
            parts.add("no other copy can take over " + join(irreplaceable));
        }
        return String.join("; ", parts);
    }

    private static String join(List<?> names) {
        String first = names.stream().limit(MAX_NAMES).map(Object::toString).collect(Collectors.joining(", "));
        return names.size() > MAX_NAMES ? first + " and " + (names.size() - MAX_NAMES) + " more" : first;
    }
}
