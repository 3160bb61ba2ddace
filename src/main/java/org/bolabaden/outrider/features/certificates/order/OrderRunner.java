package org.bolabaden.outrider.features.certificates.order;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.certificates.order.acme.Http01SelfTestResult;
import org.bolabaden.outrider.features.certificates.order.acme.Http01Solver;
import org.bolabaden.outrider.features.certificates.order.acme.OrderException;
import org.bolabaden.outrider.features.certificates.order.acme.TimeMinMax;
import org.bolabaden.outrider.features.certificates.order.required.RequiredCertificate;
import org.bolabaden.outrider.features.certificates.store.CertificateWithKey;
import org.bolabaden.outrider.features.certificates.store.FleetCertificateRepository;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.features.fleet.certificates.CertificateOrigin;
import org.bolabaden.outrider.features.fleet.traefik.AcmeChallengeReachability;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Does the slow work of ordering certificates: queries the CA, announces to the peers which certificates
 * this node will order, has them tested, and orders them. An iteration places or finishes one order at most. The
 * self-tests and the validations run side by side meanwhile, so that no name waits for those of another. It blocks the
 * single thread that uses it.
 */
final class OrderRunner {
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);
    private static final Duration SECOND = Duration.ofSeconds(1);
    // At the start, wait this many peer intervals for peers that seem down: nodes that start together take each other
    // for down at first.
    private static final int INTERVALS_FOR_LATE_PEERS = 5;
    // At the start, wait this many peer intervals for unknown peers. By then discovery has reported its names, and a
    // peer that is still unknown will stay so.
    private static final int INTERVALS_FOR_UNKNOWN_PEERS = 30;

    // This many orders may be under way, each with a thread.
    private static final int MAX_UNDER_WAY = 50;
    // Orders that are likely to take long leave room for those whose self-test has passed.
    private static final int MAX_DOUBTFUL = 40;

    private final FleetCertificateRepository fleet;
    private final ChallengeSolverDependencies solverDependencies;
    private final OrderEvents events;
    private final Runnable claimsChanged;
    private final Http01SelfTestRunner tests;
    private final PendingCaValidations validations;
    private final FailedDomainDnsWatcher dnsWatcher;
    private final Deadline started = Deadline.now();
    private Deadline nextCleaning = Deadline.now();

    /**
     * Starts no work yet.
     *
     * @param wake makes the next iteration begin at once
     */
    OrderRunner(
            FleetCertificateRepository fleet,
            ChallengeSolverDependencies solverDependencies,
            OrderEvents events,
            Runnable claimsChanged,
            Runnable wake) {
        this.fleet = fleet;
        this.solverDependencies = solverDependencies;
        this.events = events;
        this.claimsChanged = claimsChanged;
        this.tests = new Http01SelfTestRunner(solverDependencies.fetcher(), wake);
        this.validations = new PendingCaValidations(wake);
        this.dnsWatcher = new FailedDomainDnsWatcher(solverDependencies.fetcher(), wake);
    }

    /**
     * Does the ordering work that is due, and returns the pause before the next iteration.
     *
     * @param reachability how a challenge gets through this node's Traefik
     */
    Duration iterate(OrderCoordinator coordinator, NodeSettings settings, AcmeChallengeReachability reachability)
            throws InterruptedException {
        if (awaitsPeers(settings.peers().interval())) {
            return SECOND;
        }
        coordinator.refresh();
        removeLeftovers(coordinator, settings);
        collectOne(coordinator);
        boolean watching = dnsWatcher.follow(coordinator.planner());
        try {
            List<RequiredCertificate> claimed = claim(coordinator, settings);
            tests.follow(claimed, coordinator.planner().report());
            validations.keepOnly(coordinator.planner().underWay());
            if (coordinator.planner().found(tests.faults(), validations.needPort())) {
                publishClaims(coordinator);
            }
            if (!claimed.isEmpty()) {
                return finishOne(coordinator) || placeOne(claimed, coordinator, settings, reachability)
                        ? Duration.ZERO
                        : SECOND;
            }
        } catch (RuntimeException bug) {
            coordinator.planner().release();
            dropAll();
            throw bug;
        }
        return coordinator.poller().askOneWindow(ordered(coordinator))
                ? Duration.ZERO
                : coordinator
                        .unfinished()
                        .pause(
                                collectable(coordinator),
                                pause(coordinator, watching ? FailedDomainDnsWatcher.INTERVAL : MAX_PAUSE));
    }

    private void collectOne(OrderCoordinator coordinator) {
        coordinator
                .unfinished()
                .dropOutdated(
                        coordinator.account(),
                        coordinator.planner().input().held(),
                        coordinator.poller().now());
        coordinator.unfinished().due(collectable(coordinator)).ifPresent(order -> {
            attempt(order.handle().names(), coordinator).collect(order);
            publishClaims(coordinator);
        });
    }

    /** Returns the names that are still required, and that no attempt works on. */
    private static Set<CertificateNames> collectable(OrderCoordinator coordinator) {
        if (coordinator.unfinished().isEmpty()) {
            return Set.of();
        }
        Set<CertificateNames> names =
                new HashSet<>(coordinator.planner().report().able());
        names.removeAll(coordinator.planner().underWay());
        return Collections.unmodifiableSet(names);
    }

    /** Gives up the self-tests and the orders, which hold only for one account and one announcement. */
    void dropAll() {
        tests.dropAll();
        validations.keepOnly(Set.of());
    }

    /** Ends the threads of the self-tests and the validations at once. Any thread may call it. */
    void cancelAll() {
        tests.dropAll();
        validations.cancelAll();
    }

    private void removeLeftovers(OrderCoordinator coordinator, NodeSettings settings) throws InterruptedException {
        // The records of the orders that are under way are noted too.
        if (nextCleaning.hasPassed()
                && validations.isEmpty()
                && !coordinator.files().texts().isEmpty()) {
            nextCleaning = Deadline.after(MAX_PAUSE);
            Optional<ChallengeTxtRecords> texts = solverDependencies.texts(settings, coordinator.files());
            if (texts.isPresent()) {
                texts.get().removeLeftovers();
            }
        }
    }

    private boolean awaitsPeers(Duration interval) {
        return fleet.peers().stream().anyMatch(peer -> switch (peer.contact()) {
            case UNKNOWN ->
                !started.plus(interval.multipliedBy(INTERVALS_FOR_UNKNOWN_PEERS))
                        .hasPassed();
            case DOWN ->
                !started.plus(interval.multipliedBy(INTERVALS_FOR_LATE_PEERS)).hasPassed();
            case UP -> false;
        });
    }

    /**
     * Fetches the CA's time. Returns false if the CA does not answer, which fails the orders that are
     * due.
     */
    private boolean confirmTime(OrderCoordinator coordinator) {
        try {
            coordinator.poller().askTime();
            coordinator.planner().confirmed(coordinator.poller().now());
            return true;
        } catch (OrderException unreachable) {
            coordinator
                    .planner()
                    .ready(coordinator.poller().now())
                    .forEach(set -> attempt(set.names(), coordinator).failed(unreachable));
            return false;
        } finally {
            coordinator.refresh();
        }
    }

    /**
     * Announces the work that is due, if that is needed, and returns the announced certificates that are this node's to
     * order.
     */
    private List<RequiredCertificate> claim(OrderCoordinator coordinator, NodeSettings settings)
            throws InterruptedException {
        OrderPlanner planner = coordinator.planner();
        Optional<OrderInProgressAnnouncement> before = planner.report().claim();
        if ((planner.needsClaim(coordinator.poller().now())
                        || coordinator.poller().isTimeOld())
                && confirmTime(coordinator)
                && planner.claim(coordinator.poller().now())) {
            publishClaims(coordinator);
            // Wait until each peer can have heard which certificates this node is about to order, and any earlier
            // such announcement of a peer can have arrived here.
            Thread.sleep(announcementDelay(settings));
            coordinator.refresh();
        }
        List<RequiredCertificate> claimed = planner.claimed(coordinator.poller().now());
        if (!planner.report().claim().equals(before)) {
            publishClaims(coordinator);
        }
        return claimed;
    }

    /** Returns the time in which this node's announcement reaches every peer. */
    private Duration announcementDelay(NodeSettings settings) {
        return fleet.peers().isEmpty()
                ? Duration.ZERO
                : settings.peers().interval().multipliedBy(2).plusMillis(500);
    }

    private void publishClaims(OrderCoordinator coordinator) {
        coordinator.refresh();
        claimsChanged.run();
    }

    /** Finishes one order whose validation has ended. Returns false if there is none. */
    private boolean finishOne(OrderCoordinator coordinator) throws InterruptedException {
        Optional<Map.Entry<CertificateNames, PendingCaValidation>> ended = validations.takeEnded();
        if (ended.isPresent()) {
            attempt(ended.get().getKey(), coordinator).finish(ended.get().getValue());
            afterStep(ended.get().getKey(), coordinator);
        }
        return ended.isPresent();
    }

    /**
     * Places the order of one certificate that is ready for it. Returns false if none is ready. A name that has passed
     * its self-test goes first, because it needs no DNS provider, which may be slow to fail. One that has failed its
     * test goes last.
     */
    private boolean placeOne(
            List<RequiredCertificate> claimed,
            OrderCoordinator coordinator,
            NodeSettings settings,
            AcmeChallengeReachability reachability)
            throws InterruptedException {
        Set<CertificateNames> underWay = coordinator.planner().underWay();
        Optional<RequiredCertificate> next = claimed.stream()
                .filter(set -> !underWay.contains(set.names()))
                .filter(set -> set.byDns() || tests.result(set.names()).isPresent())
                .filter(set -> underWay.size() < (set.byDns() || hasFailedItsTest(set) ? MAX_DOUBTFUL : MAX_UNDER_WAY))
                .min(Comparator.comparing(this::hasFailedItsTest).thenComparing(RequiredCertificate::byDns));
        if (next.isEmpty() || (hasFailedItsTest(next.get()) && tests.expectsPass())) {
            return false;
        }
        CertificateNames names = next.get().names();
        Optional<Http01SelfTestResult> test = tests.result(names);
        if (test.isEmpty()
                || coordinator
                        .planner()
                        .tested(names, test.get().digest(), coordinator.poller().now())) {
            boolean refused =
                    coordinator.planner().report().historyOf(names).refusal().isPresent();
            attempt(names, coordinator)
                    .begin(
                            test.map(result -> httpSolver(result, refused, settings, reachability)),
                            solverDependencies.texts(settings, coordinator.files()),
                            solverDependencies.propagation())
                    .ifPresent(validation -> validations.start(names, validation));
        }
        afterStep(names, coordinator);
        return true;
    }

    private Http01Solver httpSolver(
            Http01SelfTestResult test, boolean refused, NodeSettings settings, AcmeChallengeReachability reachability) {
        Optional<Duration> takeover = Http01Solver.needsPort(reachability.barrier(), test, refused)
                ? Optional.of(announcementDelay(settings)
                        .plus(solverDependencies.fetcher().loading()))
                : Optional.empty();
        return new Http01Solver(test, reachability.obstacle(), takeover);
    }

    private void afterStep(CertificateNames names, OrderCoordinator coordinator) {
        if (coordinator.planner().report().claim().isEmpty()) {
            dropAll();
        } else if (!coordinator.planner().underWay().contains(names)) {
            tests.drop(names);
        }
        coordinator.planner().found(tests.faults(), validations.needPort());
        publishClaims(coordinator);
    }

    private boolean hasFailedItsTest(RequiredCertificate set) {
        return tests.result(set.names()).flatMap(Http01SelfTestResult::failure).isPresent();
    }

    private OrderAttempt attempt(CertificateNames names, OrderCoordinator coordinator) {
        return new OrderAttempt(names, coordinator, fleet, events);
    }

    private List<CertificateWithKey> ordered(OrderCoordinator coordinator) {
        Set<CertificateNames> able = coordinator.planner().report().able();
        return fleet.held().stream()
                .filter(certificate -> certificate.metadata().origin().method() == CertificateOrigin.Method.ORDERED)
                .filter(certificate -> able.contains(certificate.metadata().names()))
                .toList();
    }

    private static Duration pause(OrderCoordinator coordinator, Duration max) {
        Instant now = coordinator.poller().now();
        return coordinator.planner().work(now).values().stream()
                .map(at -> TimeMinMax.max(SECOND, Duration.between(now, at)))
                .reduce(max, TimeMinMax::min);
    }
}
