package org.bolabaden.outrider.fleet.traefik;

import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.Node;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.config.registry.settings.DiscoverySettings;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.config.registry.settings.ProxyKind;
import org.bolabaden.outrider.config.registry.settings.TraefikVersion;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.health.ratelimit.TraefikResponsiveness;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.TimerCoalescer;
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
    private static final Duration PACE = Duration.ofSeconds(1);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);
    private static final Duration BETWEEN_QUICK_LOOKS = Duration.ofMillis(50);
    // The time that Traefik gets to follow an event of Docker's, with the installer's providersThrottleDuration.
    private static final Duration FOLLOWS_DOCKER = Duration.ofSeconds(1);
    // A busy Traefik, or one with a long providersThrottleDuration, follows later.
    private static final Duration FOLLOWS_AT_LAST = Duration.ofSeconds(20);
    private static final Duration BETWEEN_READS = Duration.ofSeconds(10);

    // Traefik's own health check of a new service fails just after the router appears, and that changes no count.
    private static final Duration AFTER_A_CHANGE = Duration.ofSeconds(2);
    // After this long, one poll counts as stuck. A poll reads several lists of several pages, and each page has its own
    // deadline.
    private static final Duration MAX_TURN = Duration.ofMinutes(2);
    // While a poll takes longer than this, what was read earlier is no evidence.
    private static final Duration OVERDUE = Duration.ofSeconds(6);

    private final Supplier<Configuration> files;
    private final Planning planner;
    private final Discovering discovery;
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
    private Deadline nextRead = Deadline.after(BETWEEN_READS.minus(PACE));
    private Deadline settled = Deadline.after(FOLLOWS_AT_LAST);
    private Deadline nextPaced = Deadline.now();
    private Deadline nextTurn = Deadline.now();

    /** The router planner's listener. It is called after every reading, whether or not the API answered. */
    public interface Planning {
        /**
         * Takes the latest snapshot of Traefik.
         *
         * @param pending true if the API is expected to answer in a moment
         */
        void take(TraefikSnapshot snapshot, boolean pending);
    }

    /** Discovery's listener. It is called after every successful reading while discovery is on. */
    public interface Discovering {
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
                Configuration now,
                BooleanSupplier tlsChallenge);

        /** May ask the API for more. It is called every second while the API answers. */
        default void ask(TraefikApi api) {}

        /** Returns true while each event of Docker's leads to {@link TraefikPoller#expectChange}. */
        default boolean hearsDocker() {
            return false;
        }
    }

    /**
     * Creates a poller that reads nothing until it is started.
     *
     * @param files supplies Outrider's present configuration
     * @param writer takes Outrider's own router to the API
     * @param rateLimiter the rate limiter of this node's Traefik
     */
    public TraefikPoller(
            Supplier<Configuration> files,
            RouterWriter writer,
            Planning planner,
            Discovering discovery,
            TraefikProbeRateLimiter rateLimiter,
            EventSink events) {
        this.rateLimiter = rateLimiter;
        this.files = files;
        this.health = new ApiHealth(events, rateLimiter::answersLate);
        this.reader = new TraefikSnapshotReader(health, writer);
        this.httpsSearch = new HttpsEntryPointSearch(writer);
        this.planner = planner;
        this.discovery = discovery;
        this.worker = new PeriodicWorker(
                "traefik-poller",
                MAX_TURN,
                PACE,
                Duration.ZERO,
                this::turnAndAnswer,
                bug -> events.emit((discovers(files.get().settings())
                                ? Event.error("discovery_fault")
                                : Event.warn("traefik_api_failed"))
                        .reason(bug.toString())));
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
                && rateLimiter.speed() != TraefikResponsiveness.STALLED
                && responseDue.filter(Deadline::hasPassed).isEmpty();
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

    private Duration turnAndAnswer() {
        // Other threads wake this one for their readings, which brings no poll before it is due.
        boolean polls = nextTurn.hasPassed();
        responseDue = Optional.of(Deadline.after(OVERDUE));
        Duration pause = polls ? turn() : Duration.ZERO;
        allRouters.answer(reader.api());
        loadedServices.answer(reader.api());
        responseDue = Optional.empty();
        Duration turn = rateLimiter.spend(TraefikProbeRateLimiter.Cost.LIGHT);
        // A Traefik that has stopped answering is polled without a pause, so that it is soon found dead.
        if (polls && !health.isUnanswered()) {
            nextTurn = Deadline.after(turn);
        }
        return Collections.max(List.of(pause, nextTurn.remaining()));
    }

    private Duration turn() {
        Configuration now = files.get();
        NodeSettings settings = now.settings();
        if (discovers(settings)) {
            return fastTurn(now);
        }
        if (writesForTraefik(settings)) {
            reader.read(
                    settings,
                    Optional.empty(),
                    TraefikApiLocator.configured(settings).isPresent());
        } else {
            health.clear();
        }
        TraefikSnapshot snapshot = httpsSearch.complete(reader.snapshot(), now);
        planner.take(snapshot, httpsSearch.isPending());
        if (httpsSearch.isPending()) {
            return BETWEEN_LOOKS;
        }
        // A silent Traefik is polled more often, because a restart takes only a second or two.
        return health.isUnanswered() || httpsSearch.isUnanswered() ? PACE : SLOW;
    }

    private Duration fastTurn(Configuration now) {
        Deadline began = Deadline.now();
        long beganNanos = System.nanoTime();
        boolean due = nextPaced.hasPassed();
        boolean resting = isAtRest(now);
        if (reader.isPending()
                || (due && isOutdated(now))
                || ((due && !resting) ? reader.mayHaveChanged(now.settings()) : hasOtherCounts())) {
            settled = nextRead.hasPassed() ? settled : began.plus(FOLLOWS_AT_LAST);
            nextRead = began.plus(nextRead.hasPassed() ? BETWEEN_READS : AFTER_A_CHANGE);
            readBy = Optional.of(now);
            readAndPublish(now);
        }
        if (due) {
            // After a rest, the next poll tries a Traefik that has failed again.
            nextPaced =
                    resting ? began : began.plus(BETWEEN_LOOKS.multipliedBy(3).dividedBy(2));
            reader.api().ifPresent(discovery::ask);
        }
        if (!changeExpected.hasPassed() && reader.api().isPresent()) {
            // After a long reading the pause is as long, so that many containers cause few readings.
            return Collections.max(List.of(BETWEEN_QUICK_LOOKS, Duration.ofNanos(System.nanoTime() - beganNanos)));
        }
        Duration pause = resting && settled.hasPassed() && reader.api().isPresent() ? PACE : BETWEEN_LOOKS;
        return Collections.min(List.of(began.plus(pause).remaining(), TimerCoalescer.pause(pause)));
    }

    private boolean isAtRest(Configuration now) {
        return settled.hasPassed()
                && changeExpected.plus(FOLLOWS_AT_LAST).hasPassed()
                && discovery.hearsDocker()
                && reader.dependsOnDockerAlone(now.settings());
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
    private boolean isOutdated(Configuration now) {
        return nextRead.hasPassed() || !changeExpected.hasPassed() || !readBy.equals(Optional.of(now));
    }

    /**
     * Reads Traefik and publishes the result. The planner gets it first, so that a fault in discovery cannot hide an
     * auth middleware from it.
     */
    private void readAndPublish(Configuration now) {
        URI edge = edge(now);
        reader.read(now.settings(), Optional.of(edge), true);
        planner.take(reader.snapshot(), reader.isPending());
        reader.api()
                .ifPresentOrElse(
                        api -> discovery.take(
                                reader.snapshot().running().orElseThrow(),
                                reader.snapshot().version(),
                                edge,
                                now,
                                () -> tlsChallenge.ask(api)),
                        tlsChallenge::forget);
    }

    static boolean writesForTraefik(NodeSettings settings) {
        return settings.templates().stream().anyMatch(template -> ProxyKind.of(template) == ProxyKind.TRAEFIK);
    }

    /** Returns true if discovery reads Traefik. A node that reads Docker may have discovery without a Traefik. */
    private static boolean discovers(NodeSettings settings) {
        return settings.discovery()
                .filter(desired -> desired.docker().isEmpty()
                        || TraefikApiLocator.configured(settings).isPresent()
                        || !DynamicConfigFileReader.rendered(settings.templates())
                                .isEmpty())
                .isPresent();
    }

    /** Where clients and the other nodes reach this node's Traefik. */
    public static URI edge(Configuration now) {
        return now.settings().discovery().flatMap(DiscoverySettings::edge).orElseGet(() -> {
            NodeName self = now.registry().nameOf(now.settings().node());
            String host = Optional.ofNullable(now.registry().nodes().get(self))
                    .flatMap(Node::address)
                    .orElse(self.value());
            return URI.create("https://" + (host.indexOf(':') >= 0 ? "[" + host + "]" : host));
        });
    }
}
