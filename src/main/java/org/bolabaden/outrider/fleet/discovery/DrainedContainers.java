package org.bolabaden.outrider.fleet.discovery;

import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.BackendId;
import org.bolabaden.outrider.config.registry.DiscoveredRoute;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.fleet.traefik.TraefikApi;

/**
 * Asks this node's Traefik whether drained containers still get visitors. A busy Traefik takes seconds to load a new
 * file, and stopping the container before that loses requests.
 */
final class DrainedContainers {
    private final Supplier<Registry> running;
    private volatile Supplier<Set<BackendId>> drained = Set::of;
    private volatile Set<BackendId> passedOver = Set.of();

    DrainedContainers(Supplier<Registry> running) {
        this.running = running;
    }

    void connect(Supplier<Set<BackendId>> now) {
        drained = now;
    }

    /**
     * Asks Traefik whether the routers that send visitors to other nodes rank above the drained containers' labels.
     * Blocks.
     */
    void look(TraefikApi api) {
        passedOver = own().filter(backend -> passedOver.contains(backend)
                        || running.get()
                                .service(backend.service())
                                .filter(service -> isRaised(service, api))
                                .isPresent())
                .collect(Collectors.toUnmodifiableSet());
    }

    private static boolean isRaised(Service service, TraefikApi api) {
        OptionalInt above =
                service.route().map(route -> route.legs().getFirst().above()).orElse(OptionalInt.empty());
        return service.backends().size() > 1
                && above.isPresent()
                && Stream.of("", DiscoveredRoute.BESIDE_THE_USERS)
                        .anyMatch(suffix ->
                                api.priority(service.name().value() + suffix).equals(above));
    }

    /** Returns for each drained container whether it still gets visitors, from the last reading. Sends no request. */
    Map<BackendId, Boolean> serving() {
        return own().collect(Collectors.toMap(backend -> backend, backend -> !passedOver.contains(backend)));
    }

    private Stream<BackendId> own() {
        return drained.get().stream()
                .filter(id ->
                        running
                                .get()
                                .service(id.service())
                                .filter(service -> service.route().isPresent())
                                .stream()
                                .flatMap(service -> service.backends().stream())
                                .anyMatch(backend ->
                                        backend.local() && backend.id().equals(id)));
    }
}
