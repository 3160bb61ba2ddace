package org.bolabaden.outrider.features.certificates.order;

import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.settings.CertificateSettings;
import org.bolabaden.outrider.features.certificates.order.acme.AcmeServerClock;
import org.bolabaden.outrider.features.certificates.order.required.HostNamesNeedingCertificates;
import org.bolabaden.outrider.features.certificates.order.required.RequiredCertificate;
import org.bolabaden.outrider.features.certificates.order.required.RequiredCertificates;
import org.bolabaden.outrider.features.certificates.store.CertificateOrderService;
import org.bolabaden.outrider.features.certificates.store.FleetCertificateRepository;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.features.fleet.certificates.NodeCertificateInventory;
import org.bolabaden.outrider.features.fleet.routing.PlannedRouting;
import org.bolabaden.outrider.features.fleet.routing.names.RequestedNames;
import org.bolabaden.outrider.features.fleet.traefik.AcmeChallengeReachability;
import org.bolabaden.outrider.features.fleet.traefik.RouterWriter;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.ThreadHeartbeat;

/**
 * Orders the fleet's certificates while watcher.yaml has {@code certificates.email}; without it the stage is idle.
 *
 * <p>It has two threads. One orders, and waits for the CA and the DNS provider. The other follows the peers meanwhile,
 * so that this node answers their challenges and tells them what it wants.
 */
public final class CertificateOrderingStage implements Stage, CertificateOrderService {
    private static final Duration IDLE_PAUSE = Duration.ofMinutes(1);
    private static final Duration CLOSING = Duration.ofSeconds(1);
    private static final Duration MAX_ITERATION = Duration.ofMinutes(20);

    private final FleetCertificateRepository fleet;
    private final PeerAcmeAccountVerifier verifier;
    private final Supplier<PlannedRouting> routing;
    private final Supplier<Optional<TraefikConfig>> traefik;
    private final MemoizedResult<List<RequiredCertificate>> required = new MemoizedResult<>();
    private final AcmeServerClock clock;
    private final OrderStateFiles files;
    private final OrderEvents orderEvents;
    private final Http01ChallengeRoute challengeRoute;
    private final Supplier<ChallengeSolverDependencies> solverDependencies;
    private final PeriodicWorker orderer;
    private final PeriodicWorker follower;
    private volatile Optional<Configuration> running = Optional.empty();
    private volatile Optional<OrderCoordinator> coordinator = Optional.empty();
    private volatile boolean working;
    // Only the ordering thread sets this field.
    private volatile Optional<OrderRunner> runner = Optional.empty();

    /**
     * Creates the stage without ordering anything.
     *
     * @param routing the last routing decision, with every name that anything asks for
     * @param traefik that Traefik's configuration, if its API has shown it
     * @param publicVertx the Vert.x instance that answers requests from the public
     */
    public CertificateOrderingStage(
            FleetCertificateRepository fleet,
            PeerAcmeAccountVerifier verifier,
            Supplier<PlannedRouting> routing,
            Supplier<Optional<TraefikConfig>> traefik,
            RouterWriter routers,
            Path stateDirectory,
            Vertx publicVertx,
            EventSink events,
            AcmeServerClock clock) {
        this(
                fleet,
                verifier,
                routing,
                traefik,
                routers,
                stateDirectory,
                publicVertx,
                events,
                clock,
                () -> ChallengeSolverDependencies.ofTheMachine(publicVertx));
    }

    CertificateOrderingStage(
            FleetCertificateRepository fleet,
            PeerAcmeAccountVerifier verifier,
            Supplier<PlannedRouting> routing,
            Supplier<Optional<TraefikConfig>> traefik,
            RouterWriter routers,
            Path stateDirectory,
            Vertx publicVertx,
            EventSink events,
            AcmeServerClock clock,
            Supplier<ChallengeSolverDependencies> solverDependencies) {
        this.fleet = fleet;
        this.verifier = verifier;
        this.routing = routing;
        this.traefik = traefik;
        this.clock = clock;
        this.solverDependencies = solverDependencies;
        this.files = new OrderStateFiles(stateDirectory, events);
        this.orderEvents = new OrderEvents(events);
        this.challengeRoute = new Http01ChallengeRoute(publicVertx, routers, events);
        Consumer<Throwable> fault =
                bug -> events.emit(Event.error("certificate_order_fault").reason(bug.toString()));
        this.orderer =
                new PeriodicWorker("certificate-orders", MAX_ITERATION, IDLE_PAUSE, Duration.ZERO, this::order, fault);
        this.follower = new PeriodicWorker(
                "certificate-challenges", IDLE_PAUSE.multipliedBy(2), IDLE_PAUSE, Duration.ZERO, this::follow, fault);
    }

    @Override
    public void configure(Configuration configuration) {
        running = Optional.of(configuration);
        if (!working && settings(configuration).isPresent()) {
            working = true;
            follower.start();
            orderer.start();
        }
        changed();
    }

    private static Optional<CertificateSettings> settings(Configuration configuration) {
        return configuration
                .settings()
                .certificates()
                .filter(settings -> settings.email().isPresent());
    }

    @Override
    public void changed() {
        if (working) {
            follower.wake();
            orderer.wake();
        }
    }

    /**
     * Orders the certificates that are due, and returns the pause until the next iteration. Only this thread replaces
     * the {@link OrderCoordinator} when the settings change, so that this never happens while a certificate is issued.
     */
    private Duration order() throws InterruptedException {
        Configuration configuration = running.orElseThrow();
        Optional<CertificateSettings> settings = settings(configuration);
        if (settings.isEmpty()
                ? coordinator.isPresent()
                : coordinator.filter(current -> current.isFor(settings.get())).isEmpty()) {
            coordinator = settings.map(other -> new OrderCoordinator(
                    configuration.settings().node(), other, files, fleet, verifier, () -> required(other), clock));
            clock.set(Optional.empty());
            runner.ifPresent(OrderRunner::dropAll);
            follower.wake();
        }
        if (runner.isEmpty()) {
            runner = Optional.of(
                    new OrderRunner(fleet, solverDependencies.get(), orderEvents, follower::wake, orderer::wake));
        }
        coordinator.ifPresent(current -> current.account().registerIfDue());
        orderEvents.registration(
                coordinator.flatMap(current -> current.account().failure()));
        Duration pause = coordinator.isPresent()
                ? runner.get().iterate(coordinator.get(), configuration.settings(), reachability(configuration))
                : IDLE_PAUSE;
        orderEvents.failing(coordinator
                .map(current -> OrderStatusList.failing(
                        current.planner(), current.poller().now()))
                .orElse(Set.of()));
        return pause;
    }

    private List<RequiredCertificate> required(CertificateSettings settings) {
        Configuration configuration = running.orElseThrow();
        RequestedNames names = routing.get().names();
        TraefikConfig config = traefik.get().orElse(TraefikConfig.EMPTY);
        return required.of(
                List.of(configuration, names, config, settings),
                () -> RequiredCertificates.of(
                        HostNamesNeedingCertificates.of(configuration, names, config),
                        configuration.registry().nameOf(configuration.settings().node()),
                        configuration.settings().dns(),
                        OrderRateLimits.isLetsEncrypt(settings.directory().toString())));
    }

    private AcmeChallengeReachability reachability(Configuration configuration) {
        return new AcmeChallengeReachability(
                configuration.settings().traefik(),
                traefik.get().orElse(TraefikConfig.EMPTY),
                !routing.get().passthrough().isEmpty());
    }

    private Duration follow() throws InterruptedException {
        Optional<OrderCoordinator> current = coordinator;
        current.ifPresentOrElse(OrderCoordinator::refresh, () -> fleet.publish(NodeCertificateInventory.NO_ORDERS));
        Configuration configuration = running.orElseThrow();
        challengeRoute.keep(
                configuration,
                reachability(configuration),
                current.map(OrderCoordinator::planner)
                        .map(planner -> PendingHttp01Challenges.of(
                                planner.report(), planner.input().peers()))
                        .orElseGet(TreeMap::new),
                current.map(OrderCoordinator::planner)
                        .filter(planner -> PendingHttp01Challenges.needPort(
                                planner.report(), planner.input().peers()))
                        .isPresent());
        return IDLE_PAUSE;
    }

    @Override
    public List<Order> orders() {
        return coordinator
                .map(current ->
                        OrderStatusList.of(current.planner(), current.poller().now()))
                .orElse(List.of());
    }

    private Stream<CertificateNames> failing() {
        return orders().stream().filter(order -> order.failure().isPresent()).map(Order::names);
    }

    @Override
    public List<CertificateNames> renew(Optional<String> name) {
        List<CertificateNames> sets = coordinator
                .map(current ->
                        current.planner().force(set -> name.map(set::covers).orElse(true)))
                .orElse(List.of());
        changed();
        return sets;
    }

    /** Adds the metrics of orders, which have no series on a node that orders nothing. */
    public void register(DynamicLabelMeters meters) {
        meters.counters(
                "outrider.certificate.orders",
                "This node's certificate requests, by result.",
                () -> coordinator.isPresent() ? orderEvents.counts() : Map.of());
        meters.gauge(
                "outrider.certificate.orders.failing",
                "Wanted certificates whose last request failed, at any node.",
                () -> coordinator.map(current -> failing().count()));
    }

    @Override
    public Stream<ThreadHeartbeat> heartbeats() {
        return Stream.of(orderer.heartbeat(), follower.heartbeat());
    }

    @Override
    public void close() {
        orderer.close();
        runner.ifPresent(OrderRunner::cancelAll);
        follower.stop(CLOSING);
        follower.close();
        challengeRoute.close();
    }
}
