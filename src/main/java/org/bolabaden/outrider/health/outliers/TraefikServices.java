package org.bolabaden.outrider.health.outliers;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.BackendId;
import org.bolabaden.outrider.config.registry.RouteLeg;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.ServiceName;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.plan.Plan;
import org.bolabaden.outrider.plan.ServerPlan;
import org.bolabaden.outrider.plan.ServicePlan;
import org.jspecify.annotations.Nullable;

/** Tells which backends stand behind a service in Traefik's metrics. Pure. */
final class TraefikServices {
    // builtin:traefik-http names Traefik's services SERVICE[:POOL][:hosts|:edges][:at:SERVER], and those of another
    // node SERVICE[:http][:shared][:at:SERVER].
    private static final String PROVIDER = "@file";
    private static final String AT = ":at:";

    private final Plan plan;
    private final Optional<TraefikConfig> traefik;
    private final Map<ServiceName, List<Backend>> takenOut;
    private @Nullable Map<String, List<BackendId>> containers;

    /**
     * Creates the mapping from Traefik's service names to backends. The names for this node's own containers come from
     * Traefik's configuration.
     *
     * @param takenOut backends that the plan no longer has ready, and that may still have had requests
     */
    TraefikServices(Plan plan, Optional<TraefikConfig> traefik, Set<Backend> takenOut) {
        this.takenOut = takenOut.stream()
                .collect(Collectors.groupingBy(backend -> backend.id().service()));
        this.plan = plan;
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
        return planned(parts.getFirst())
                // The user's file may name a container's own service like its host.
                .filter(service ->
                        service.service().route().isEmpty() || !containers().containsKey(name))
                .filter(service -> !isCountedByHaproxy(service.service(), parts))
                .map(service -> members(service)
                        .filter(backend -> poolAndServer.length > 1
                                ? backend.id().serverName().equals(poolAndServer[1])
                                : isIn(parts.subList(1, parts.size()), backend, service.service()))
                        .map(Backend::id)
                        .collect(Collectors.toSet()))
                .filter(backends -> !backends.isEmpty());
    }

    private Stream<Backend> members(ServicePlan service) {
        return Stream.concat(
                ready(service), takenOut.getOrDefault(service.service().name(), List.of()).stream());
    }

    static Stream<Backend> ready(ServicePlan service) {
        return service.servers().stream()
                .filter(server -> server.admin() == ServerPlan.Admin.READY)
                .map(ServerPlan::backend);
    }

    private Optional<ServicePlan> planned(String name) {
        try {
            return Optional.ofNullable(plan.services().get(new ServiceName(name)));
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
                        .filter(route -> route.legs().getFirst().way() == RouteLeg.Way.PROXY_POOL)
                        .isPresent();
    }

    private static boolean isIn(List<String> pool, Backend backend, Service service) {
        boolean remote = pool.contains("peers") || service.route().isPresent();
        return !(backend.local() ? remote : pool.contains("local"))
                && !pool.contains(backend.url().isPresent() ? "hosts" : "edges");
    }

    private Map<String, List<BackendId>> containers() {
        if (containers == null) {
            Map<String, List<BackendId>> found = new HashMap<>();
            traefik.ifPresent(config -> findContainers(config.http(), found));
            containers = found;
        }
        return containers;
    }

    private void findContainers(TraefikConfig.Routing http, Map<String, List<BackendId>> found) {
        Map<String, String> services = new HashMap<>();
        http.routers().values().forEach(router -> services.put(router.shortName(), router.service()));
        for (ServicePlan service : plan.services().values()) {
            service.service()
                    .route()
                    .map(route -> services.get(route.router()))
                    .ifPresent(name -> service.service().backends().stream()
                            .filter(Backend::local)
                            .forEach(backend -> withChildren(http, name)
                                    .forEach(counted -> found.computeIfAbsent(counted, _ -> new ArrayList<>())
                                            .add(backend.id()))));
        }
    }

    /**
     * Returns the service and its children, since Traefik counts only at load balancers. Mirrors are left out: their
     * responses reach no visitor.
     */
    private static Stream<String> withChildren(TraefikConfig.Routing http, String name) {
        return Stream.concat(
                Stream.of(name),
                Stream.ofNullable(http.services().get(name))
                        .filter(service -> !service.type().equals("mirroring"))
                        .flatMap(service -> service.children().stream()));
    }
}
