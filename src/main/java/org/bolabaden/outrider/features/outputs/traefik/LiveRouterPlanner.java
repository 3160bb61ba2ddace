package org.bolabaden.outrider.features.outputs.traefik;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.PeerList;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.load.warnings.ListedSiteDefaults;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.features.fleet.peers.PeerReportsFile;
import org.bolabaden.outrider.features.fleet.peers.ProtectedSites;
import org.bolabaden.outrider.features.fleet.traefik.ApiHealth;
import org.bolabaden.outrider.features.fleet.traefik.DynamicConfigFileReader;
import org.bolabaden.outrider.features.fleet.traefik.TraefikApi;
import org.bolabaden.outrider.features.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.features.fleet.traefik.TraefikSnapshot;
import org.bolabaden.outrider.features.outputs.render.model.RouterCoexistenceRules;
import org.bolabaden.outrider.features.outputs.render.model.RouterPlanner;
import org.bolabaden.outrider.features.outputs.traefik.RouterCoexistencePlanner.Context;
import org.bolabaden.outrider.features.outputs.traefik.RouterCoexistencePlanner.Decision;
import org.bolabaden.outrider.features.outputs.traefik.RouterCoexistencePlanner.Note;
import org.bolabaden.outrider.features.outputs.traefik.UnseenLabelPriorities.Sight;
import org.bolabaden.outrider.features.outputs.traefik.check.TraefikDialect;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.ClosedByDefault;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.files.FailureReportingStateWriter;
import org.bolabaden.outrider.support.observe.Signal;
import org.bolabaden.outrider.support.time.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * Plans Outrider's routers beside those that the Traefik on this node has from elsewhere, by the snapshots of the
 * {@link TraefikPoller}. Rendering waits for Traefik only at the start.
 */
public final class LiveRouterPlanner implements RouterPlanner {
    // The first rendering waits this long for Traefik's files. Otherwise it would be written as if Traefik had no other
    // routers.
    private static final Duration FIRST_READ = Duration.ofSeconds(3);
    // The same with sites in services.yaml, which would go round access control or fall below a catch-all. On a busy
    // machine the poller starts many seconds after the first plan.
    private static final Duration FIRST_READ_FOR_SITES = Duration.ofSeconds(30);

    // A copy of the built-in template without this condition writes only priorities above 0.
    private static final String WRITES_ANY_PRIORITY = "priority != 0";

    private final Supplier<Configuration> configuration;
    private final Supplier<SitesProtectedByPeers> peers;

    /** Fires on the poller's thread when Traefik's routers or middlewares have changed. */
    public final Signal changes = new Signal();

    private final ApiHealth health;
    private final boolean savesState;
    private final boolean isFirstStart;
    private final FailureReportingStateWriter disk;

    private final CountDownLatch read = new CountDownLatch(1);
    private final CountDownLatch settled = new CountDownLatch(1);
    private volatile UserTraefikConfiguration userConfig = UserTraefikConfiguration.UNKNOWN;
    private volatile boolean apiUnread = true;
    private volatile List<UserDefinedRouter> probed = List.of();
    private volatile @Nullable Planned planned;
    private volatile Optional<Deadline> firstAsked = Optional.empty();
    // Only the poller's thread uses these two fields.
    private final LoginProbe probe = new LoginProbe();
    private Optional<Taken> taken = Optional.empty();
    // Only the thread that renders uses this field.
    private final Map<NodeSettings.Template, CatchAllShadowingExplainer> catchAlls = new HashMap<>();

    // The next two fields are guarded by this object's lock.
    private SavedTraefikState saved;
    private final Faults faults;

    private record Taken(TraefikSnapshot snapshot, NodeSettings settings) {}

    private record PlannerInput(
            NodeSettings settings,
            String registry,
            UserTraefikConfiguration userConfig,
            List<UserDefinedRouter> probed,
            Context context) {}

    private record Planned(PlannerInput input, Decision decision) {}

    private LiveRouterPlanner(
            Supplier<Configuration> configuration,
            Supplier<SitesProtectedByPeers> peers,
            ApiHealth health,
            EventSink events,
            boolean savesState) {
        this.configuration = configuration;
        this.peers = peers;
        this.health = health;
        this.faults = new Faults(events);
        this.savesState = savesState;
        this.disk = new FailureReportingStateWriter(
                events,
                "after a restart, Outrider would not remember"
                        + " which of your Traefik routers restrict access to a service");
        Path stateDirectory = configuration.get().settings().stateDir();
        this.saved = SavedTraefikState.read(stateDirectory);
        this.isFirstStart = !SavedTraefikState.isIn(stateDirectory);
    }

    /**
     * Creates the sidecar's planner, which waits for a poller to call {@link #take}.
     *
     * @param peers supplies the sites that each peer protects
     */
    public static LiveRouterPlanner following(
            ApiHealth health,
            Supplier<Configuration> configuration,
            Supplier<SitesProtectedByPeers> peers,
            EventSink events) {
        return new LiveRouterPlanner(configuration, peers, health, events, true);
    }

    /**
     * Reads Traefik once, for a command: it emits no events and writes nothing. Only the sidecar can use Outrider's own
     * router to the API, so a command relies on the protecting routers that the sidecar has remembered.
     */
    public static LiveRouterPlanner readOnce(NodeSettings settings, Registry registry) {
        ApiHealth health = new ApiHealth(event -> {});
        TraefikSnapshot snapshot = TraefikSnapshot.readOnce(settings, health);
        Configuration configured = new Configuration(settings, registry, Instant.EPOCH);
        SitesProtectedByPeers peers = new SitesProtectedByPeers(PeerReportsFile.in(settings.stateDir())
                .protectedSites(PeerList.of(settings, registry).keySet()));
        LiveRouterPlanner routerPlanner =
                new LiveRouterPlanner(() -> configured, () -> peers, health, event -> {}, false);
        routerPlanner.take(snapshot, false);
        return routerPlanner;
    }

    /**
     * Takes a reading of Traefik, as {@link TraefikPoller.PlannerListener} does. Only the poller's thread may call it.
     */
    public void take(TraefikSnapshot snapshot, boolean pending) {
        List<Object> before = List.of(userConfig, apiUnread, probed);
        Taken now = new Taken(snapshot, settings());
        if (!taken.equals(Optional.of(now))) {
            taken = Optional.of(now);
            UserTraefikConfiguration seen =
                    UserTraefikConfiguration.of(snapshot, now.settings().traefik());
            userConfig = hasBuiltin(now.settings()) ? seen : seen.withoutRendered(snapshot.files());
        }
        apiUnread = !userConfig.all() || health.isUnreadable();
        if (!apiUnread) {
            probed = List.of();
        } else if (savesState && !pending && TraefikPoller.writesForTraefik(now.settings())) {
            probed = Stream.concat(probed.stream(), probe.round(configuration.get(), knownProtectedSites()).stream())
                    .distinct()
                    .toList();
        }
        read.countDown();
        if (!pending) {
            settled.countDown();
        }
        if (!before.equals(List.of(userConfig, apiUnread, probed))) {
            changes.fire();
        }
    }

    private NodeSettings settings() {
        return configuration.get().settings();
    }

    /** Returns the sites that the other nodes must not serve. Until this node has ever seen its routers, any site may have a login. */
    public ProtectedSites protectedSites() {
        Configuration configured = configuration.get();
        return planned == null && isFirstStart && TraefikPoller.writesForTraefik(configured.settings())
                ? new ProtectedSites(LoginProbe.mayHaveALogin(configured.registry())
                        .filter(Service::hasLocal)
                        .collect(Collectors.toMap(service -> service.name().value(), _ -> List.of())))
                : knownProtectedSites();
    }

    /** Before the first plan, the remembered routers count. */
    private ProtectedSites knownProtectedSites() {
        Planned now = planned;
        if (now != null) {
            return now.decision().protectedSites();
        }
        Configuration configured = configuration.get();
        List<UserDefinedRouter> remembered = saved().protectingRouters();
        return !TraefikPoller.writesForTraefik(configured.settings())
                        || (remembered.isEmpty() && userConfig.routers().isEmpty())
                ? ProtectedSites.NONE
                : RouterCoexistencePlanner.decide(
                                configured.registry().services().values(),
                                configured.settings().traefik(),
                                userConfig,
                                remembered)
                        .protectedSites();
    }

    @Override
    public List<ClosedByDefault> closed() {
        Planned now = planned;
        return now == null
                ? List.of()
                : Stream.concat(
                                now.decision().closed().stream(),
                                ListedSiteDefaults.ofRouters(
                                        now.input().settings(),
                                        now.decision().routers().restrictions().byRouters())
                                        .stream())
                        .toList();
    }

    /** Why Traefik counts as down; empty if it answers, or if it is not known where to ask. */
    public Optional<String> silence() {
        return health.silence();
    }

    /** Returns Traefik's release, as its API reported it. */
    public Optional<TraefikVersion> version() {
        return userConfig.version();
    }

    /** Returns the release and rule syntax with which Traefik reads files. */
    public TraefikDialect dialect() {
        UserTraefikConfiguration now = userConfig;
        return new TraefikDialect(
                settings()
                        .traefik()
                        .version()
                        .or(now::version)
                        .or(() -> saved().version())
                        .orElse(TraefikDialect.USUAL.version()),
                now.oldRules().or(() -> saved().oldRules()).orElse(false));
    }

    private synchronized SavedTraefikState saved() {
        return saved;
    }

    /** Plans the routers. At the start it waits for the first snapshot of Traefik. */
    @Override
    public RouterCoexistenceRules routers(NodeSettings configured, String registry, Collection<Service> services) {
        if (TraefikPoller.writesForTraefik(configured)) {
            awaitFirstSnapshot(services);
        }
        Context context = new Context(sight(configured), peers.get());
        if (!TraefikPoller.writesForTraefik(configured) && context.peers().equals(SitesProtectedByPeers.NONE)) {
            planned = null;
            return RouterCoexistenceRules.ALONE;
        }
        RouterCoexistenceRules routers = decide(
                        new PlannerInput(configured, registry, userConfig, probed, context), services)
                .routers();
        return hasBuiltin(configured) ? routers : RouterCoexistenceRules.ALONE.with(routers.restrictions());
    }

    private Sight sight(NodeSettings configured) {
        if (!apiUnread) {
            return Sight.READ;
        }
        return configured.templates().stream()
                        .filter(template -> isOurs(template) && !template.isBuiltin())
                        .allMatch(copy -> CatchAllShadowingExplainer.text(Path.of(copy.input()))
                                .contains(WRITES_ANY_PRIORITY))
                ? Sight.UNREAD
                : Sight.UNREAD_AND_POSITIVE;
    }

    private static boolean hasBuiltin(NodeSettings configured) {
        return configured.templates().stream().anyMatch(LiveRouterPlanner::isOurs);
    }

    private synchronized Decision decide(PlannerInput input, Collection<Service> services) {
        Planned before = planned;
        if (before != null && before.input().equals(input)) {
            return before.decision();
        }
        UserTraefikConfiguration known = new UserTraefikConfiguration(
                input.userConfig().version().or(saved::version),
                input.userConfig().oldRules().or(saved::oldRules),
                input.userConfig().routers(),
                input.userConfig().middlewares(),
                input.userConfig().all(),
                entryPoints(input),
                input.userConfig().takenNames());
        // What a probe has found is a guess, which the API replaces.
        List<UserDefinedRouter> remembered = Stream.concat(saved.protectingRouters().stream(), input.probed().stream())
                .filter(router -> input.context().sight() != Sight.READ || !router.isProbed())
                .toList();
        Decision decision = RouterCoexistencePlanner.decide(
                services, input.settings().traefik(), known, remembered, input.context());
        planned = new Planned(input, decision);
        remember(
                new SavedTraefikState(
                        known.version(),
                        known.oldRules(),
                        decision.remembered(),
                        known.entryPoints().options(),
                        known.entryPoints().tls()),
                input.settings());
        faults.set(decision.notes().stream().map(LiveRouterPlanner::fault).toList());
        return decision;
    }

    /**
     * Returns the entry points' settings. While the API is silent, the HTTPS entry point keeps its remembered TLS
     * options, unless there is no way to the API that could ever correct them.
     */
    private EntryPointDefaults entryPoints(PlannerInput input) {
        NodeSettings configured = input.settings();
        boolean asked = configured.discovery().isPresent()
                || TraefikApi.address(configured.traefik()).isPresent();
        EntryPointDefaults seen = input.userConfig().entryPoints();
        return asked && !input.userConfig().all() ? seen.remembering(saved) : seen;
    }

    private void remember(SavedTraefikState next, NodeSettings configured) {
        // The file also tells a later start that this node has seen its routers.
        boolean isMissing =
                TraefikPoller.writesForTraefik(configured) && !SavedTraefikState.isIn(configured.stateDir());
        if (!savesState || (next.equals(saved) && !isMissing)) {
            return;
        }
        saved = next;
        disk.keep(() -> next.write(configured.stateDir()));
    }

    private static Fault fault(Note note) {
        Event event = note.held()
                ? Event.warn("router_held")
                : Event.info("router_shared").about(note.text());
        return Fault.of(event.service(note.service()).reason(note.service() + " " + note.text()));
    }

    /**
     * Waits a limited time for the first reading of Traefik. It waits longer if services.yaml has HTTP services, since
     * their routers could bypass access control in a container's labels, which only the API shows.
     */
    private void awaitFirstSnapshot(Collection<Service> services) {
        boolean mayBypass = services.stream()
                .anyMatch(service -> service.section() == RegistrySection.HTTP
                        && service.route().isEmpty());
        Duration forResponse =
                mayBypass ? ApiHealth.FIRST_RESPONSE : saved().oldRules().isEmpty() ? FIRST_READ : Duration.ZERO;
        Duration forFiles = mayBypass ? FIRST_READ_FOR_SITES : FIRST_READ;
        Deadline began = firstAsked.orElseGet(Deadline::now);
        firstAsked = Optional.of(began);
        try {
            var _ = read.await(began.plus(forFiles).remaining().toNanos(), TimeUnit.NANOSECONDS)
                    && settled.await(began.plus(forResponse).remaining().toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean isOurs(NodeSettings.Template template) {
        return ProxyKind.of(template) == ProxyKind.TRAEFIK && template.isBuiltinOrCopy();
    }

    /**
     * Leaves a built-in template's file out if Traefik's API answers. The front door then judges what Traefik has
     * loaded.
     */
    @Override
    public List<Cause> catchAlls(NodeSettings configured, Collection<Service> services) {
        catchAlls.keySet().retainAll(configured.templates());
        return configured.templates().stream()
                .filter(template -> !(userConfig.all() && isOurs(template)))
                .flatMap(template ->
                        catchAlls(template, () -> CatchAllShadowingExplainer.text(template.output()), services)
                                .stream())
                .collect(Collectors.toMap(Cause::key, cause -> cause, (first, _) -> first, TreeMap::new))
                .values()
                .stream()
                .toList();
    }

    /** Returns a cause for each catch-all that takes sites from that text of a template's output. */
    public List<Cause> catchAlls(NodeSettings.Template template, Supplier<String> text, Collection<Service> services) {
        return DynamicConfigFileReader.isProvided(template.output())
                ? catchAlls
                        .computeIfAbsent(template, CatchAllShadowingExplainer::new)
                        .of(text, settings(), services, userConfig)
                : List.of();
    }

    @Override
    public List<String> notes() {
        Planned now = planned;
        return now == null
                ? List.of()
                : Stream.concat(
                                health.lastFault().stream(),
                                now.decision().notes().stream().map(note -> note.service() + " " + note.text()))
                        .toList();
    }

    /**
     * Returns the middlewares and TLS options that Outrider's routers name. If one is missing, Traefik leaves out only
     * the router that names it.
     */
    public Set<String> named() {
        Planned now = planned;
        return now == null
                ? Set.of()
                : now.decision().routers().services().values().stream()
                        .flatMap(service ->
                                Stream.concat(service.middlewares().stream(), Stream.of(service.tlsOptions())))
                        .filter(name -> !name.isEmpty())
                        .collect(Collectors.toSet());
    }
}
