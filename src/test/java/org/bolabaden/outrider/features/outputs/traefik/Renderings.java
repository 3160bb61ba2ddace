package org.bolabaden.outrider.features.outputs.traefik;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.BackendTls;
import org.bolabaden.outrider.core.config.BalanceAlgorithm;
import org.bolabaden.outrider.core.config.CachePolicy;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.checks.HttpStatusRanges;
import org.bolabaden.outrider.core.config.checks.HttpVersion;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.PoolOptions;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServerPlans;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions.Order;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.features.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.engine.TemplateException;
import org.bolabaden.outrider.features.outputs.render.model.RouterCoexistenceRules;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModelBuilder;
import org.bolabaden.outrider.support.names.Endpoint;

/** Renders the built-in Traefik template for a few services, without files or running checks. */
public final class Renderings {
    private final String node;
    private final List<Service> services = new ArrayList<>();
    private Predicate<Backend> up = backend -> true;
    private Predicate<Backend> passedOver = backend -> false;
    private Predicate<Backend> held = backend -> false;
    private NodeSettings.Traefik traefik = NodeSettings.Traefik.DEFAULT;
    private Optional<UserTraefikConfiguration> around = Optional.empty();
    private HopConfig hopConfig = HopConfig.NONE;

    private Renderings(String node) {
        this.node = node;
    }

    /** Renders for the node of that name. */
    public static Renderings on(String node) {
        return new Renderings(node);
    }

    public Renderings with(ServiceBuilder service) {
        return with(service.build());
    }

    public Renderings with(Service service) {
        services.add(service);
        return this;
    }

    /** Selects the healthy backends; all by default. */
    public Renderings up(Predicate<Backend> which) {
        up = which;
        return this;
    }

    /** Which backends are drained, or certainly sick. */
    public Renderings passedOver(Predicate<Backend> which) {
        up = which.negate();
        passedOver = which;
        return this;
    }

    /** Selects which of the other backends are held for flapping; none by default. */
    public Renderings held(Predicate<Backend> which) {
        held = which;
        return this;
    }

    /** This node's copy of that site is busy, and shares its clients. They come back at that edge. */
    public Renderings sharing(String site, String edge) {
        URI url = URI.create(edge);
        HopConfig.Target own = new HopConfig.Target(new NodeName(node), EntryPointScheme.HTTPS, url, Endpoint.of(url));
        hopConfig = HopConfig.NONE.withReturnPaths(Map.of(new ServiceName(site), List.of(own)));
        return this;
    }

    public Renderings entryPoints(String http, String https, String resolver) {
        traefik = new NodeSettings.Traefik(
                given(http),
                given(https),
                given(resolver),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty(),
                List.of());
        return this;
    }

    /** With a Traefik that knows passiveHealthCheck. */
    public Renderings passiveChecks() {
        traefik = new NodeSettings.Traefik(
                traefik.httpEntryPoint(),
                traefik.httpsEntryPoint(),
                traefik.certificateResolver(),
                traefik.metrics(),
                true,
                traefik.version(),
                traefik.api(),
                traefik.middlewares());
        return this;
    }

    /** For that release of Traefik. */
    public Renderings version(String release) {
        traefik = new NodeSettings.Traefik(
                traefik.httpEntryPoint(),
                traefik.httpsEntryPoint(),
                traefik.certificateResolver(),
                traefik.metrics(),
                traefik.passiveChecks(),
                TraefikVersion.parse(release),
                traefik.api(),
                traefik.middlewares());
        return this;
    }

    /** Sets the routers that Traefik already has, and the middlewares for all services. */
    Renderings beside(UserTraefikConfiguration others, String... middlewares) {
        around = Optional.of(others);
        traefik = new NodeSettings.Traefik(
                traefik.httpEntryPoint(),
                traefik.httpsEntryPoint(),
                traefik.certificateResolver(),
                traefik.metrics(),
                traefik.passiveChecks(),
                traefik.version(),
                traefik.api(),
                List.of(middlewares));
        return this;
    }

    private static Optional<String> given(String text) {
        return Optional.of(text).filter(t -> !t.isEmpty());
    }

    public String text() {
        NodeSettings settings = new NodeSettings(
                new NodeName(node),
                true,
                Path.of("services.yaml"),
                List.of(),
                NodeSettings.HealthChecks.DEFAULT,
                NodeSettings.Haproxy.NONE,
                traefik,
                NodeSettings.Api.DEFAULT,
                NodeSettings.Peers.DEFAULT,
                NodeSettings.Otlp.NONE,
                NodeSettings.Events.DEFAULT,
                List.of(),
                Optional.empty(),
                Path.of("state"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        Map<ServiceName, ServicePlan> plans = new LinkedHashMap<>();
        services.forEach(service -> plans.put(
                service.name(),
                new ServicePlan(
                        service,
                        service.backends().stream().map(this::server).toList(),
                        Optional.empty(),
                        Map.of(),
                        false,
                        new PoolOptions(
                                !hopConfig.returnPaths().isEmpty(), false, false, false, false, false, false))));
        RouterCoexistenceRules routers = around.map(
                        others -> RouterCoexistencePlanner.decide(services, traefik, others, List.of())
                                .routers())
                .orElse(RouterCoexistenceRules.ALONE);
        try {
            return new Renderer()
                    .render(
                            "builtin:traefik-http",
                            TemplateModelBuilder.of(
                                    "1.0",
                                    "v1",
                                    settings,
                                    new Plan(1, plans, hopConfig, PlannedRouting.NONE),
                                    true,
                                    routers));
        } catch (TemplateException broken) {
            throw new AssertionError(broken);
        }
    }

    private ServerPlan server(Backend backend) {
        boolean ready = up.test(backend);

        return ServerPlans.of(
                backend,
                ready ? ServerPlan.Admin.READY : ServerPlan.Admin.MAINT,
                ready ? backend.weight() : Weight.ZERO,
                ServerPlan.Role.ACTIVE,
                Optional.empty(),
                "a test says so",
                new ServerStateChangeOptions(
                        !ready && held.test(backend) ? Order.RESERVE : Order.APPLY,
                        false,
                        passedOver.test(backend),
                        false));
    }

    public static ServiceBuilder service(String name) {
        return new ServiceBuilder(name);
    }

    /** An http service with good defaults. */
    public static final class ServiceBuilder {
        private final ServiceName name;
        private final List<Backend> backends = new ArrayList<>();
        private List<String> aliases = List.of();
        private BalanceAlgorithm balance = BalanceAlgorithm.ROUNDROBIN;
        private Optional<CachePolicy> cache = Optional.empty();
        private BackendTls tls = BackendTls.DEFAULT;
        private Optional<List<String>> middlewares = Optional.empty();
        private HealthCheckDefinition check = http("/_healthz");

        private ServiceBuilder(String name) {
            this.name = new ServiceName(name);
        }

        static HealthCheckDefinition.Http http(String path) {
            return new HealthCheckDefinition.Http(
                    new HealthCheckDefinition.Common(schedule()),
                    new HealthCheckDefinition.Http.Request("GET", path, Optional.empty(), Map.of()),
                    HealthCheckDefinition.Http.Expectation.of(HttpStatusRanges.DEFAULT, Optional.empty()),
                    Optional.empty(),
                    HttpVersion.HTTP_1_1);
        }

        public static HealthCheckDefinition.Schedule schedule() {
            return new HealthCheckDefinition.Schedule(Duration.ofMillis(200), Duration.ofMillis(500));
        }

        public ServiceBuilder aliases(String... names) {
            aliases = List.of(names);
            return this;
        }

        public ServiceBuilder balance(BalanceAlgorithm other) {
            balance = other;
            return this;
        }

        public ServiceBuilder cache(CachePolicy.Scope scope, Duration time) {
            cache = Optional.of(new CachePolicy(scope, time));
            return this;
        }

        public ServiceBuilder tls(BackendTls other) {
            tls = other;
            return this;
        }

        ServiceBuilder middlewares(String... names) {
            middlewares = Optional.of(List.of(names));
            return this;
        }

        /** Sets the check of the backends that are added after this call. */
        public ServiceBuilder check(HealthCheckDefinition other) {
            check = other;
            return this;
        }

        public ServiceBuilder check(String path) {
            return check(http(path));
        }

        public ServiceBuilder local(int port) {
            return backend("127.0.0.1", port, true, 100);
        }

        public ServiceBuilder peer(int port) {
            return peer(port, 100);
        }

        public ServiceBuilder peer(int port, int weight) {
            return backend("127.0.0.1", port, false, weight);
        }

        public ServiceBuilder backend(String host, int port, boolean local, int weight) {
            return add(new Endpoint(host, port), local, weight, Optional.empty());
        }

        /** Adds a backend that is reached through its node's edge. */
        public ServiceBuilder edge(String url) {
            return edge(url, false);
        }

        public ServiceBuilder edge(String url, boolean local) {
            URI uri = URI.create(url);
            int port = uri.getPort() > 0 ? uri.getPort() : uri.getScheme().equals("https") ? 443 : 80;
            return add(new Endpoint(uri.getHost(), port), local, 100, Optional.of(uri));
        }

        private ServiceBuilder add(Endpoint at, boolean local, int weight, Optional<URI> url) {
            backends.add(new Backend(
                    new BackendId(name, at), new NodeName(at.host()), at, local, new Weight(weight), url, tls, check));
            return this;
        }

        public Service build() {
            return new Service(
                    name,
                    RegistrySection.HTTP,
                    aliases,
                    OptionalInt.empty(),
                    balance,
                    cache,
                    Optional.empty(),
                    List.of(),
                    List.of(),
                    backends,
                    Optional.empty(),
                    List.of(),
                    middlewares,
                    Optional.empty());
        }
    }
}
