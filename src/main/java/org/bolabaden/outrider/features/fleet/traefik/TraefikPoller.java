package org.bolabaden.outrider.features.fleet.traefik;

import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.LocalInterfaceAddresses;
import org.bolabaden.outrider.core.config.Node;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.settings.DiscoverySettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.core.health.ratelimit.TraefikResponsiveness;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.TimerCoalescer;
import org.bolabaden.outrider.support.observe.Trigger;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Follows the Traefik on this node on a thread of its own, and hands what it reads to the planner and to discovery.
 *
 * <p>Without discovery it reads every five seconds, and every second while Traefik is silent. With discovery it asks
 * for the counts and for the routers in turn, each once a second. It reads everything when one of these has changed,
 * again two seconds later, and every ten seconds. For a second after an event of Docker's it asks for the counts twenty
 * times a second. While Traefik keeps connections waiting, the polls take their turns in its
 * {@link TraefikProbeRateLimiter}.
 *
 * <p>If only Docker can change the routers, and its events have told of nothing for a while, the routers are left out.
 * The counts are still asked for every second, which finds a dead Traefik.
 */
public final class TraefikPoller implements Stage {
    private static final Duration SLOW = Duration.ofSeconds(5);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration BETWEEN_POLLS = Duration.ofMillis(500);
    private static final Duration BETWEEN_QUICK_POLLS = Duration.ofMillis(50);
    // The time that Traefik gets to follow an event of Docker's, with the installer's providersThrottleDuration.
    private static final Duration FOLLOWS_DOCKER = Duration.ofSeconds(1);
    // A busy Traefik, or one with a long providersThrottleDuration, follows later.
    private static final Duration FOLLOWS_AT_LAST = Duration.ofSeconds(20);
    private static final Duration BETWEEN_READS = Duration.ofSeconds(10);

    // Traefik's own health check of a new service fails just after the router appears, and that changes no count.
    private static final Duration AFTER_A_CHANGE = Duration.ofSeconds(2);
    // After this long, one poll counts as stuck. A poll reads several lists of several pages, and each page has its own
    // deadline.
    private static final Duration MAX_ITERATION = Duration.ofMinutes(2);
    // While a poll takes longer than this, what was read earlier is no evidence.
    private static final Duration OVERDUE = Duration.ofSeconds(6);

    private final Supplier<Configuration> configuration;
    private volatile PlannerListener planner = (_, _) -> {};
    private volatile DiscoveryListener discovery = (_, _, _, _, _) -> {};
    private final TraefikProbeRateLimiter rateLimiter;
    private final ApiHealth health;
    private final TraefikSnapshotReader reader;
    private final AcmeTlsChallengeEnabledCache tlsChallenge = new AcmeTlsChallengeEnabledCache();
    private final HttpsEntryPointSearch httpsSearch;
    private final PeriodicWorker worker;
    private final LiveRouterQuery allRouters = new LiveRouterQuery(this::wakeUp);
    private final LiveServiceQuery loadedServices = new LiveServiceQuery(this::wakeUp);
    private volatile Deadline changeExpected = Deadline.now();
    private volatile Optional<Deadline> responseDue = Optional.empty();
    private Optional<Configuration> readBy = Optional.empty();
    private Deadline nextRead = Deadline.after(BETWEEN_READS.minus(INTERVAL));
    private Deadline settled = Deadline.after(FOLLOWS_AT_LAST);
    private Deadline nextPaced = Deadline.now();
    private Deadline nextPoll = Deadline.now();

    /** The router planner's listener. It is called after every reading, whether or not the API answered. */
    public interface PlannerListener {
        /**
         * Takes the latest snapshot of Traefik.
         *
         * @param pending true if the API is expected to answer in a moment
         */
        void take(TraefikSnapshot snapshot, boolean pending);
    }

    /** Discovery's listener. It is called after every successful reading while discovery is on. */
    public interface DiscoveryListener {
        /**
         * Takes what the API shows, with the TLS options of the user's files and without Outrider's own routers.
         *
         * @param edge where the other nodes reach this Traefik
         * @param tlsChallenge tells whether a certificate resolver uses TLS-ALPN-01; may ask Traefik
         */
        void take(
                TraefikConfig traefik,
                Optional<TraefikVersion> version,
                URI edge,
                Configuration configured,
                BooleanSupplier tlsChallenge);

        /** May ask the API for more. It is called every second while the API answers. */
        default void onPoll(TraefikApi api) {}

        /** Returns true while each event of Docker's leads to {@link TraefikPoller#expectChange}. */
        default boolean hearsDocker() {
            return false;
        }
    }

    /**
     * Creates a poller that reads nothing until it is started.
     *
     * @param configured supplies Outrider's present configuration
     * @param writer takes Outrider's own router to the API
     * @param rateLimiter the rate limiter of this node's Traefik
     */
    public TraefikPoller(
            Supplier<Configuration> configured,
            RouterWriter writer,
            TraefikProbeRateLimiter rateLimiter,
            EventSink events) {
        this.rateLimiter = rateLimiter;
        this.configuration = configured;
        this.health = new ApiHealth(events, rateLimiter::answersLate);
        this.reader = new TraefikSnapshotReader(health, writer);
        this.httpsSearch = new HttpsEntryPointSearch(writer);
        this.worker = new PeriodicWorker(
                "traefik-poller",
                MAX_ITERATION,
                INTERVAL,
                Duration.ZERO,
                this::iterate,
                bug -> events.emit((discovers(configured.get().settings())
                                ? Event.error("discovery_fault")
                                : Event.warn("traefik_api_failed"))
                        .reason(bug.toString())));
    }

    public void planBy(PlannerListener listener) {
        planner = listener;
    }

    public void discoverBy(DiscoveryListener listener) {
        discovery = listener;
    }

    /** Returns the rate limiter to which all requests to this node's Traefik are charged. */
    public TraefikProbeRateLimiter rateLimiter() {
        return rateLimiter;
    }

    public ApiHealth health() {
        return health;
    }

    /**
     * Returns the configuration that the API showed last, without Outrider's own routers; empty if it never answered.
     * Thread-safe.
     */
    public Optional<TraefikConfig> running() {
        return reader.snapshot().running();
    }

    /** Returns the user's files of the last reading. Only a listener of this poller may call it. */
    public List<UserDynamicFile> userFiles() {
        return reader.userFiles();
    }

    /** Why Traefik's API cannot be read; empty if it can. */
    public Optional<String> fault() {
        return health.fault();
    }

    /** Returns false from the first poll that fails or hangs, long before Traefik counts as down. */
    public boolean answersNow() {
        return health.lastFault().isEmpty()
                && rateLimiter.responsiveness() != TraefikResponsiveness.STALLED
                && responseDue.filter(Deadline::hasPassed).isEmpty();
    }

    @Override
    public boolean isNeeded(Configuration running) {
        return running.settings().discovery().isPresent() || writesForTraefik(running.settings());
    }

    /** Without a Traefik, the other outputs need not wait for a reading. */
    @Override
    public void configure(Configuration running) {
        if (!worker.isStarted()) {
            planner.take(reader.snapshot(), false);
        }
    }

    @Override
    public List<PeriodicWorker> workers() {
        return List.of(worker);
    }

    /** Returns the reader of all routers, for callers that need Outrider's own routers too. */
    public LiveRouterQuery allRouters() {
        return allRouters;
    }

    /** Returns the reader of all services, for drains. */
    public LiveServiceQuery loadedServices() {
        return loadedServices;
    }

    /** Has Traefik's counts polled closely for a moment, since a container has just started or ended. Never blocks. */
    public void expectChange() {
        boolean expected = !changeExpected.hasPassed();
        changeExpected = Deadline.after(FOLLOWS_DOCKER);
        if (!expected) {
            worker.wake();
        }
    }

    private void wakeUp() {
        worker.wake();
    }

    private Duration iterate() {
        // Other threads wake this one for their readings, which brings no poll before it is due.
        boolean polls = nextPoll.hasPassed();
        responseDue = Optional.of(Deadline.after(OVERDUE));
        Duration pause = polls ? poll() : Duration.ZERO;
        allRouters.answer(reader.api());
        loadedServices.answer(reader.api());
        responseDue = Optional.empty();
        Duration delay = rateLimiter.spend(TraefikProbeRateLimiter.Cost.LIGHT);
        // A Traefik that has stopped answering is polled without a pause, so that it is soon found dead.
        if (polls && !health.isUnanswered()) {
            nextPoll = Deadline.after(delay);
        }
        return Collections.max(List.of(pause, nextPoll.remaining()));
    }

    private Duration poll() {
        Configuration configured = configuration.get();
        NodeSettings settings = configured.settings();
        if (discovers(settings)) {
            return pollForDiscovery(configured);
        }
        if (writesForTraefik(settings)) {
            reader.read(
                    settings,
                    Optional.empty(),
                    TraefikApiLocator.configured(settings).isPresent());
        } else {
            health.clear();
        }
        TraefikSnapshot snapshot = httpsSearch.complete(reader.snapshot(), configured);
        planner.take(snapshot, httpsSearch.isPending());
        if (httpsSearch.isPending()) {
            return BETWEEN_POLLS;
        }
        // A silent Traefik is polled more often, because a restart takes only a second or two.
        return health.isUnanswered() || httpsSearch.isUnanswered() ? INTERVAL : SLOW;
    }

    private Duration pollForDiscovery(Configuration configured) {
        Deadline began = Deadline.now();
        long beganNanos = System.nanoTime();
        boolean due = nextPaced.hasPassed();
        boolean resting = isAtRest(configured);
        if (reader.isPending()
                || (due && isOutdated(configured))
                || ((due && !resting) ? reader.mayHaveChanged(configured.settings()) : hasOtherCounts())) {
            settled = nextRead.hasPassed() ? settled : began.plus(FOLLOWS_AT_LAST);
            nextRead = began.plus(nextRead.hasPassed() ? BETWEEN_READS : AFTER_A_CHANGE);
            readBy = Optional.of(configured);
            readAndPublish(configured);
        }
        if (due) {
            // After a rest, the next poll tries a Traefik that has failed again.
            nextPaced =
                    resting ? began : began.plus(BETWEEN_POLLS.multipliedBy(3).dividedBy(2));
            reader.api().ifPresent(discovery::onPoll);
        }
        if (!changeExpected.hasPassed() && reader.api().isPresent()) {
            // After a long reading the pause is as long, so that many containers cause few readings.
            return Collections.max(List.of(BETWEEN_QUICK_POLLS, Duration.ofNanos(System.nanoTime() - beganNanos)));
        }
        Duration pause = resting && settled.hasPassed() && reader.api().isPresent() ? INTERVAL : BETWEEN_POLLS;
        return Collections.min(List.of(began.plus(pause).remaining(), TimerCoalescer.pause(pause)));
    }

    private boolean isAtRest(Configuration configured) {
        return settled.hasPassed()
                && changeExpected.plus(FOLLOWS_AT_LAST).hasPassed()
                && discovery.hearsDocker()
                && reader.dependsOnDockerAlone(configured.settings());
    }

    /** Asks for the counts. They cost Traefik nothing, so the time until their response shows how busy it is. */
    private boolean hasOtherCounts() {
        long began = System.nanoTime();
        boolean other = reader.hasOtherCounts();
        if (!other && reader.api().isPresent()) {
            rateLimiter.answered(System.nanoTime() - began);
        }
        return other;
    }

    /**
     * A replica, or a container's new address, changes neither the counts nor the routers. So Docker's events count
     * too.
     */
    private boolean isOutdated(Configuration configured) {
        return nextRead.hasPassed() || !changeExpected.hasPassed() || !readBy.equals(Optional.of(configured));
    }

    /**
     * Reads Traefik and publishes the result. The planner gets it first, so that a fault in discovery cannot hide an
     * auth middleware from it.
     */
    private void readAndPublish(Configuration configured) {
        URI edge = edge(configured);
        reader.read(configured.settings(), Optional.of(edge), true);
        planner.take(reader.snapshot(), reader.isPending());
        reader.api()
                .ifPresentOrElse(
                        api -> discovery.take(
                                reader.snapshot().running().orElseThrow(),
                                reader.snapshot().version(),
                                edge,
                                configured,
                                () -> tlsChallenge.get(api)),
                        tlsChallenge::forget);
    }

    public static boolean writesForTraefik(NodeSettings settings) {
        return settings.templates().stream().anyMatch(template -> ProxyKind.of(template) == ProxyKind.TRAEFIK);
    }

    /** Returns true if discovery reads Traefik. A node that reads Docker may have discovery without a Traefik. */
    private static boolean discovers(NodeSettings settings) {
        return settings.discovery()
                .filter(discovery -> discovery.docker().isEmpty()
                        || TraefikApiLocator.configured(settings).isPresent()
                        || !DynamicConfigFileReader.outputs(settings.templates())
                                .isEmpty())
                .isPresent();
    }

    /** Where this machine may reach the entry points of its own Traefik, if the API does not tell. */
    public static List<Endpoint> usualEntryPoints(Configuration configured) {
        return ApiAddresses.of(edge(configured), LocalInterfaceAddresses.read()).direct().stream()
                .map(ApiConnection.Address::entryPoint)
                .map(at -> new Endpoint(at.getAddress().getHostAddress(), at.getPort()))
                .toList();
    }

    /** Where clients and the other nodes reach this node's Traefik. */
    public static URI edge(Configuration configured) {
        return configured
                .settings()
                .discovery()
                .flatMap(DiscoverySettings::edge)
                .orElseGet(() -> {
                    NodeName self =
                            configured.registry().nameOf(configured.settings().node());
                    String host = Optional.ofNullable(
                                    configured.registry().nodes().get(self))
                            .flatMap(Node::address)
                            .orElse(self.value());
                    return URI.create("https://" + (host.indexOf(':') >= 0 ? "[" + host + "]" : host));
                });
    }

    public Trigger changes() {
        return reader.changes();
    }
}
