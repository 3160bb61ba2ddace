package org.bolabaden.outrider.features.outputs.render.model;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.Site;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.checks.HttpStatusRanges;
import org.bolabaden.outrider.core.config.load.services.OwnTemplate;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.features.fleet.docker.services.ContainerServiceRegistrar;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.bolabaden.outrider.support.observe.Version;

/** Makes the templates' {@link TemplateModel} of a plan. */
public final class TemplateModelBuilder {
    private final NodeSettings settings;
    private final RouterCoexistenceRules routers;
    private final Set<String> claimedHosts = new HashSet<>();

    private final TraefikRules rules;
    private final Map<Path, BasicAuthFile> logins;
    private final LastServices last;

    /** The models of the services in the last plan. */
    private record LastServices(
            KeyedMemoizer<ServiceName, SiteModel> sites,
            KeyedMemoizer<ServiceName, ServiceModel> models,
            KeyedMemoizer<ServiceName, List<HopRouterFactory.Made>> edges) {
        LastServices() {
            this(new KeyedMemoizer<>(), new KeyedMemoizer<>(), new KeyedMemoizer<>());
        }
    }

    private TemplateModelBuilder(
            NodeSettings settings,
            RouterCoexistenceRules routers,
            TraefikRules rules,
            Map<Path, BasicAuthFile> logins,
            LastServices last) {
        this.last = last;
        last.sites().begin(List.of(settings, logins));
        last.models().begin(List.of());
        this.rules = rules;
        this.logins = logins;
        this.routers = routers;
        this.settings = settings;
    }

    /**
     * Returns the model without what HAProxy takes over its runtime socket. The method stands here because templates
     * can call every public method of the model.
     */
    public static TemplateModel structureOf(TemplateModel model) {
        return structureOf(model, new KeyedMemoizer<>());
    }

    /** Returns the same, with the objects of the last call for the services that have not changed. */
    public static TemplateModel structureOf(TemplateModel model, KeyedMemoizer<String, ServiceModel> last) {
        last.begin(List.of());
        return model.structure(service -> last.of(service.name(), service, service::structure));
    }

    /**
     * Returns a function that builds a template's model from the plan and the present login files. Only the first
     * HAProxy template gets the {@code global} section.
     */
    public static Function<Template, TemplateModel> of(
            NodeSettings settings, String registryVersion, Plan plan, RouterPlanner routerPlanner) {
        return of(settings, registryVersion, plan, routerPlanner, new Kept());
    }

    /**
     * Caches the template models of the last plan. The outputs are checked every ten seconds, mostly with the
     * same plan.
     */
    public static final class Kept {
        private final MemoizedResult<Map<List<Object>, TemplateModel>> made = new MemoizedResult<>();
        private final Map<ProxyKind, LastServices> services = new ConcurrentHashMap<>();
    }

    public static Function<Template, TemplateModel> of(
            NodeSettings settings, String registryVersion, Plan plan, RouterPlanner routerPlanner, Kept kept) {
        List<Service> services =
                plan.services().values().stream().map(ServicePlan::service).toList();
        RouterCoexistenceRules routers = routerPlanner.routers(settings, registryVersion, services);
        Optional<Template> first = settings.templates().stream()
                .filter(template -> ProxyKind.of(template) == ProxyKind.HAPROXY)
                .findFirst();
        Map<List<Object>, TemplateModel> made =
                kept.made.of(List.of(settings, registryVersion, plan, routers), ConcurrentHashMap::new);
        if (made.size() > settings.templates().size()) {
            // Empty the cache once it has more models than templates: some were made from outdated login files.
            made.clear();
        }
        return template -> {
            boolean global = first.equals(Optional.of(template));
            Map<Path, BasicAuthFile> logins = BasicAuthFile.readAll(services, ProxyKind.of(template));
            Set<String> hidden = OwnTemplate.read(template).stream()
                    .flatMap(own -> services.stream()
                            .filter(service -> routers.restrictions().hidesFrom(own, service)))
                    .map(service -> service.name().value())
                    .collect(Collectors.toSet());
            return made.computeIfAbsent(
                    List.of(global, logins, hidden),
                    unmade -> of(
                                    Version.number(),
                                    registryVersion,
                                    settings,
                                    plan,
                                    global,
                                    routers,
                                    logins,
                                    kept.services.computeIfAbsent(ProxyKind.of(template), _ -> new LastServices()))
                            .without(hidden));
        };
    }

    /**
     * The model of a plan.
     *
     * @param version Outrider's version
     * @param registryVersion the version of the registry that the plan is for
     * @param global whether the file shall have HAProxy's {@code global} section
     */
    public static TemplateModel of(
            String version, String registryVersion, NodeSettings settings, Plan plan, boolean global) {
        return of(version, registryVersion, settings, plan, global, RouterCoexistenceRules.ALONE);
    }

    /**
     * Makes the model of a plan for a Traefik that has routers from other sources.
     *
     * @param routers the planned routers of Outrider in that Traefik
     */
    public static TemplateModel of(
            String version,
            String registryVersion,
            NodeSettings settings,
            Plan plan,
            boolean global,
            RouterCoexistenceRules routers) {
        return of(version, registryVersion, settings, plan, global, routers, Map.of(), new LastServices());
    }

    private static TemplateModel of(
            String version,
            String registryVersion,
            NodeSettings settings,
            Plan plan,
            boolean global,
            RouterCoexistenceRules routers,
            Map<Path, BasicAuthFile> logins,
            LastServices last) {
        TemplateModelBuilder models = new TemplateModelBuilder(
                settings,
                routers,
                new TraefikRules(plan.services().values().stream()
                        .map(ServicePlan::service)
                        .toList()),
                logins,
                last);
        plan.services().values().forEach(service -> models.claimedHosts.addAll(hosts(service.service())));
        List<ServiceModel> http = new ArrayList<>();
        List<ServiceModel> tcp = new ArrayList<>();
        List<HopRouter> edges = HopRouterFactory.of(plan, settings.traefik(), routers, last.edges());
        for (ServicePlan service : plan.services().values()) {
            if (service.service().route().isEmpty()) {
                (service.service().section() == RegistrySection.HTTP ? http : tcp).add(models.service(service));
            }
        }
        return new TemplateModel(
                version,
                registryVersion,
                settings.node().value(),
                ProxyModelFactory.haproxy(settings, plan, global),
                ProxyModelFactory.traefik(settings, routers, plan),
                http,
                tcp,
                edges,
                HopModelFactory.of(plan, settings.traefik(), routers),
                new MaintenancePagesModelFactory(plan, settings, routers, models.rules, http).model());
    }

    private static List<String> hosts(Service service) {
        return service.section() == RegistrySection.TCP
                ? List.of()
                : service.hosts().stream()
                        .filter(host -> !host.isWild())
                        .map(HostPattern::text)
                        .toList();
    }

    private ServiceModel service(ServicePlan plan) {
        Service service = plan.service();
        String directHost = service.hasLocal()
                        && !service.hasSingleActiveBackend()
                        && service.section() == RegistrySection.HTTP
                        && mayBeAskedDirectly(service)
                ? directHost(service)
                : "";
        SiteModel written = last.sites().of(service.name(), service, () -> SiteModel.of(service, settings, logins));
        SiteModel site = routers.restrictions().closesInHaproxy(service) ? written.closedInHaproxy() : written;
        RoutersModel own = new RoutersModelFactory(settings.traefik(), routers, rules).of(service, site, directHost);
        return last.models()
                .of(service.name(), List.of(plan, directHost, site, own), () -> service(plan, directHost, site, own));
    }

    private static boolean isLocalFirst(Service service) {
        return service.hasLocal() && !service.hasSingleActiveBackend() && !ServerModelFactory.hasChosenCopy(service);
    }

    private static ServiceModel service(ServicePlan plan, String directHost, SiteModel site, RoutersModel routers) {
        Service service = plan.service();
        boolean primary = service.hasSingleActiveBackend();
        boolean localFirst = isLocalFirst(service) && !plan.options().shared();
        List<ServerModel> servers = ServerModelFactory.servers(plan, localFirst);
        List<PoolModel> pools = (plan.options().shared()
                        ? ServerModelFactory.sharedPools(service, servers)
                        : ServerModelFactory.pools(service, servers))
                .stream()
                        .map(pool -> plan.options().byLoad() ? pool.spreadByLoad() : pool)
                        .map(pool -> plan.options().countedApart() ? pool.countedApart() : pool)
                        .toList();
        return new ServiceModel(
                service.name().value(),
                service.aliases(),
                hosts(service),
                service.port().orElse(0),
                service.balance().key(),
                service.cache()
                        .map(policy -> new CacheModel(
                                policy.scope().key(), policy.time().toSeconds()))
                        .orElse(null),
                directHost,
                primary,
                service.sentinel().isPresent(),
                localFirst,
                check(plan),
                new TlsModel(service.backends().stream()
                        .flatMap(backend -> backend.backendTls().ca().stream())
                        .map(Object::toString)
                        .findFirst()
                        .orElse("")),
                servers,
                pools.getFirst(),
                pools.size() < 2 ? null : pools.getLast(),
                unbound(service),
                routers,
                site);
    }

    /**
     * Returns true if the service may get a second host name that leads to this node's backends alone. Such a name
     * would bypass another service that serves some paths of the same host. It would also bypass what depends on the
     * host name: TLS options, and an auth server's rules. A sticky service has no pool of local backends to lead to.
     */
    private boolean mayBeAskedDirectly(Service service) {
        Site site = service.site();
        return site.reach().equals(Site.PLAIN.reach())
                && !site.sticky()
                && site.entryPoint().options().isEmpty()
                && site.access().forward().isEmpty()
                && !rules.sharesAHost(service);
    }

    /**
     * Returns why HAProxy does not listen at the service's port on this node; empty if it does, or the service has no
     * port.
     */
    private static String unbound(Service service) {
        if (service.section() == RegistrySection.HTTP || service.ownBinds().isEmpty()) {
            return "";
        }
        Endpoint own = service.ownBinds().getFirst().endpoint();
        return service.port().orElse(0) == own.port()
                ? own + " is on this node, and HAProxy would connect to itself"
                : "another program listens there on this node";
    }

    private static CheckModel check(ServicePlan plan) {
        Service service = plan.service();
        HealthCheckDefinition check = service.backends().isEmpty()
                ? ContainerServiceRegistrar.check(service.section(), DiscoveryRules.ALL.schedule())
                : service.backends().getFirst().check();
        long interval = check.schedule().interval().toMillis();
        long timeout = check.schedule().timeout().toMillis();
        CheckModel connection = new CheckModel("tcp", "", "", "", "", "", false, interval, timeout, false);
        if (plan.options().connectOnly()) {
            return connection;
        }
        return switch (check) {
            // Give the proxy a plain TCP check if its own HTTP check cannot do what is configured: another address,
            // separate TLS settings, following redirects or extra headers.
            case HealthCheckDefinition.Http http
            when http.common().elsewhere()
                    || http.tls().isPresent()
                    || http.request().followRedirects()
                    || !http.request().headers().isEmpty() -> connection;
            // Give the proxy a plain TCP check for HTTP/2 servers, which may not speak the HTTP/1.1 of its HTTP check.
            case HealthCheckDefinition.Http http
            when http.speaksHttp2() || service.protocol().http2() -> connection;
            case HealthCheckDefinition.Http http ->
                new CheckModel(
                        "http",
                        http.request().method(),
                        http.request().path(),
                        http.request()
                                .host()
                                .or(service.protocol()::host)
                                .orElse(service.name().value()),
                        http.expect().status().toString(),
                        http.expect().body().orElse(""),
                        http.expect().status().equals(HttpStatusRanges.ANY_RESPONSE)
                                && !plan.options().unusualStatus(),
                        interval,
                        timeout,
                        plan.options().patient());
            default -> connection;
        };
    }

    /**
     * Returns the service's direct host: its first label in front of this node's name. A node's short name gets the
     * service's own domain. It is empty if another service or direct host already has that name.
     */
    private String directHost(Service service) {
        String name = service.name().value().toLowerCase(Locale.ROOT);
        String node = settings.node().value().toLowerCase(Locale.ROOT);
        if (HostName.isAddress(name) || HostName.isAddress(node)) {
            return "";
        }
        int dot = name.indexOf('.');
        String label = dot < 0 ? name : name.substring(0, dot);
        String domain = dot < 0 ? "" : name.indexOf('.', dot + 1) < 0 ? name : name.substring(dot + 1);
        String host = label + "." + node + (node.indexOf('.') >= 0 || domain.isEmpty() ? "" : "." + domain);
        return HostName.isValid(host) && claimedHosts.add(host) ? host : "";
    }
}
