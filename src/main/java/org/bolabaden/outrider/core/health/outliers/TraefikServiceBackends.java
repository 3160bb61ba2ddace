package org.bolabaden.outrider.core.health.outliers;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.jspecify.annotations.Nullable;

/** Tells which backends stand behind a service in Traefik's metrics. Pure. */
final class TraefikServiceBackends {
    // builtin:traefik-http names Traefik's services SERVICE[:POOL][:hosts|:edges][:at:SERVER], and those of another
    // node SERVICE[:http][:shared][:share|:at:SERVER].
    private static final String PROVIDER = "@file";
    private static final String AT = ":at:";

    private final BackendsInRotation rotation;
    private final Supplier<Map<String, List<String>>> traefik;
    private final Map<ServiceName, List<Backend>> takenOut;
    private @Nullable Map<String, List<BackendId>> containers;

    /**
     * Creates the mapping from Traefik's service names to backends. The names for this node's own containers come from
     * Traefik's configuration.
     *
     * @param traefik the services under which Traefik counts each router's requests
     * @param takenOut backends that the plan no longer has ready, and that may still have had requests
     */
    TraefikServiceBackends(
            BackendsInRotation rotation, Supplier<Map<String, List<String>>> traefik, Set<Backend> takenOut) {
        this.takenOut = takenOut.stream()
                .collect(Collectors.groupingBy(backend -> backend.id().service()));
        this.rotation = rotation;
        this.traefik = traefik;
    }

    /**
     * Returns the backends whose requests Traefik counts under this service name, as one set for each service of the
     * plan.
     */
    Stream<Set<BackendId>> behind(String name) {
        return Stream.concat(
                rendered(name).stream(),
                containers().getOrDefault(name, List.of()).stream().map(Set::of));
    }

    private Optional<Set<BackendId>> rendered(String name) {
        if (!name.endsWith(PROVIDER)) {
            return Optional.empty();
        }
        String[] poolAndServer =
                name.substring(0, name.length() - PROVIDER.length()).split(AT, 2);
        List<String> parts = List.of(poolAndServer[0].split(":", -1));
        if (parts.size() > 1 && parts.getLast().equals("share")) {
            return planned(parts.getFirst()).flatMap(pool -> sharing(pool, parts.contains("http")));
        }
        return planned(parts.getFirst())
                // The user's file may name a container's own service like its host.
                .filter(pool ->
                        pool.service().route().isEmpty() || !containers().containsKey(name))
                .filter(pool -> !isCountedByHaproxy(pool.service(), parts))
                .map(pool -> backends(pool)
                        .filter(backend -> poolAndServer.length > 1
                                ? backend.id().serverName().equals(poolAndServer[1])
                                : isIn(parts.subList(1, parts.size()), backend, pool.service()))
                        .map(Backend::id)
                        .collect(Collectors.toSet()))
                .filter(backends -> !backends.isEmpty());
    }

    /**
     * Returns the copies that share the clients of this node's busy one; empty on the PROXY hop, where HAProxy counts
     * each.
     */
    private Optional<Set<BackendId>> sharing(BackendsInRotation.Pool pool, boolean second) {
        return pool.service()
                .route()
                .map(route ->
                        second ? route.routers().getLast() : route.routers().getFirst())
                .filter(router -> router.hopKind() == HopRouterSettings.HopKind.HEADERS)
                .map(_ -> backends(pool).map(Backend::id).collect(Collectors.toSet()))
                .filter(backends -> !backends.isEmpty());
    }

    private Stream<Backend> backends(BackendsInRotation.Pool pool) {
        return Stream.concat(pool.ready(), takenOut.getOrDefault(pool.service().name(), List.of()).stream());
    }

    private Optional<BackendsInRotation.Pool> planned(String name) {
        try {
            return Optional.ofNullable(rotation.services().get(new ServiceName(name)));
        } catch (IllegalArgumentException usersOwn) {
            return Optional.empty();
        }
    }

    /**
     * Returns true if this Traefik service hands its requests to a pool in HAProxy that chooses the owner. HAProxy's
     * counters are used for those instead.
     */
    private static boolean isCountedByHaproxy(Service service, List<String> parts) {
        return !parts.contains("http")
                && service.route()
                        .filter(route -> route.routers().getFirst().hopKind() == HopRouterSettings.HopKind.PROXY_POOL)
                        .isPresent();
    }

    private static boolean isIn(List<String> pool, Backend backend, Service service) {
        boolean remote = pool.contains("peers") || service.route().isPresent();
        return !(backend.local() ? remote : pool.contains("local"))
                && !pool.contains(backend.url().isPresent() ? "hosts" : "edges");
    }

    private Map<String, List<BackendId>> containers() {
        if (containers == null) {
            containers = findContainers(traefik.get());
        }
        return containers;
    }

    private Map<String, List<BackendId>> findContainers(Map<String, List<String>> countedByRouter) {
        Map<String, List<BackendId>> found = new HashMap<>();
        for (BackendsInRotation.Pool pool : rotation.services().values()) {
            List<String> counted = pool.service()
                    .route()
                    .map(route -> countedByRouter.get(route.router()))
                    .orElse(List.of());
            for (String name : counted) {
                pool.service().backends().stream()
                        .filter(Backend::local)
                        .forEach(backend -> found.computeIfAbsent(name, _ -> new ArrayList<>())
                                .add(backend.id()));
            }
        }
        return found;
    }
}
