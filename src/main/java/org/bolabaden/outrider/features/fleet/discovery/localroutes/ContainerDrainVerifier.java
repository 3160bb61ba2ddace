package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.drain.MaintenancePageSettings;
import org.bolabaden.outrider.features.fleet.traefik.TraefikApi;

/**
 * Asks this node's Traefik whether drained containers still get clients. A busy Traefik takes seconds to load a new
 * file, and stopping the container before that loses requests.
 */
public final class ContainerDrainVerifier {
    private final Supplier<Registry> running;
    private final Supplier<Drains> drains;
    private volatile Set<BackendId> passedOver = Set.of();

    public ContainerDrainVerifier(Supplier<Registry> running, Supplier<Drains> drains) {
        this.drains = drains;
        this.running = running;
    }

    /**
     * Asks Traefik whether the routers that send clients to other nodes rank above the drained containers' labels.
     * Blocks.
     */
    public void poll(TraefikApi api) {
        passedOver = own().filter(backend -> passedOver.contains(backend)
                        || running.get()
                                .service(backend.service())
                                .filter(service -> isClosed(service, api) || isRaised(service, api))
                                .isPresent())
                .collect(Collectors.toUnmodifiableSet());
    }

    private boolean isClosed(Service service, TraefikApi api) {
        return drains.get().closures().containsKey(service.name())
                && api.priority(MaintenancePageSettings.router(service.name())).isPresent();
    }

    private static boolean isRaised(Service service, TraefikApi api) {
        OptionalInt above =
                service.route().map(route -> route.routers().getFirst().above()).orElse(OptionalInt.empty());
        return service.backends().size() > 1
                && above.isPresent()
                && Stream.of("", DiscoveredRoute.BESIDE_THE_USERS)
                        .anyMatch(suffix ->
                                api.priority(service.name().value() + suffix).equals(above));
    }

    /** Returns for each drained container whether it still gets clients, from the last reading. Sends no request. */
    public Map<BackendId, Boolean> serving() {
        return own().collect(Collectors.toMap(backend -> backend, backend -> !passedOver.contains(backend)));
    }

    private Stream<BackendId> own() {
        return drains.get().all().stream()
                .flatMap(drain -> drain.target().among(running.get()).stream())
                .distinct()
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
