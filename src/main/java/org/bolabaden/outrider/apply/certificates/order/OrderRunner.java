package org.bolabaden.outrider.apply.certificates.order;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.apply.certificates.CertificateWithKey;
import org.bolabaden.outrider.apply.certificates.FleetCertificateRepository;
import org.bolabaden.outrider.apply.certificates.order.acme.Http01SelfTestResult;
import org.bolabaden.outrider.apply.certificates.order.acme.Http01Solver;
import org.bolabaden.outrider.apply.certificates.order.acme.OrderException;
import org.bolabaden.outrider.apply.certificates.order.acme.TimeMinMax;
import org.bolabaden.outrider.apply.certificates.order.required.RequiredCertificate;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.bolabaden.outrider.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.fleet.certificates.CertificateOrigin;
import org.bolabaden.outrider.fleet.traefik.AcmeChallengeReachability;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Does the slow work of ordering certificates: queries the ACME authority, announces to the peers which certificates
 * this node will order, has them tested, and orders them. A round places or finishes one order at most. The self-tests and the
 * validations run side by side meanwhile, so that no name waits for those of another. It blocks the single thread that uses it.
 */
final class OrderRunner {
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);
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
    private final ChallengeSolverDependencies challengeTypes;
    private final OrderEvents events;
    private final Runnable claimsChanged;
    private final Http01SelfTestRunner tests;
    private final PendingCaValidations validations;
    private final FailedDomainDnsWatcher addresses;
    private final Deadline started = Deadline.now();
    private Deadline nextCleaning = Deadline.now();

    /**
     * Starts no work yet.
     *
     * @param wake makes the next round begin at once
     */
    OrderRunner(
            FleetCertificateRepository fleet,
            ChallengeSolverDependencies challengeTypes,
            OrderEvents events,
            Runnable claimsChanged,
            Runnable wake) {
        this.fleet = fleet;
        this.challengeTypes = challengeTypes;
        this.events = events;
        this.claimsChanged = claimsChanged;
        this.tests = new Http01SelfTestRunner(challengeTypes.fetcher(), wake);
        this.validations = new PendingCaValidations(wake);
        this.addresses = new FailedDomainDnsWatcher(challengeTypes.fetcher(), wake);
    }

    /**
     * Does the ordering work that is due, and returns the pause before the next round.
     *
     * @param path how a challenge gets through this node's Traefik
     */
    Duration round(OrderCoordinator desk, NodeSettings settings, AcmeChallengeReachability path)
            throws InterruptedException {
        if (awaitsPeers(settings.peers().interval())) {
            return SECOND;
        }
        desk.refresh();
        removeLeftovers(desk, settings);
        collectOne(desk);
        boolean watching = addresses.follow(desk.book());
        try {
            List<RequiredCertificate> claimed = claim(desk, settings);
            tests.follow(claimed, desk.book().report());
            validations.keepOnly(desk.book().underWay());
            if (desk.book().found(tests.findings(), validations.needPort())) {
                publishClaims(desk);
            }
            if (!claimed.isEmpty()) {
                return finishOne(desk) || placeOne(claimed, desk, settings, path) ? Duration.ZERO : SECOND;
            }
        } catch (RuntimeException bug) {
            desk.book().release();
            dropAll();
            throw bug;
        }
        return desk.watch().askOneWindow(ordered(desk))
                ? Duration.ZERO
                : desk.unfinished()
                        .pause(
                                collectable(desk),
                                pause(desk, watching ? FailedDomainDnsWatcher.INTERVAL : LONGEST_PAUSE));
    }

    private void collectOne(OrderCoordinator desk) {
        desk.unfinished()
                .dropOutdated(
                        desk.account(), desk.book().input().held(), desk.watch().now());
        desk.unfinished().due(collectable(desk)).ifPresent(order -> {
            attempt(order.handle().names(), desk).collect(order);
            publishClaims(desk);
        });
    }

    /** Returns the names that are still wanted, and that no attempt works on. */
    private static Set<CertificateNames> collectable(OrderCoordinator desk) {
        if (desk.unfinished().isEmpty()) {
            return Set.of();
        }
        Set<CertificateNames> names = new HashSet<>(desk.book().report().able());
        names.removeAll(desk.book().underWay());
        return names;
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

    private void removeLeftovers(OrderCoordinator desk, NodeSettings settings) throws InterruptedException {
        // The records of the orders that are under way are noted too.
        if (nextCleaning.hasPassed()
                && validations.isEmpty()
                && !desk.files().texts().isEmpty()) {
            nextCleaning = Deadline.after(LONGEST_PAUSE);
            Optional<ChallengeTxtRecords> texts = challengeTypes.texts(settings, desk.files());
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
     * Fetches the authority's time. Returns false if the authority does not answer, which fails the orders that are
     * due.
     */
    private boolean confirmTime(OrderCoordinator desk) {
        try {
            desk.watch().askTime();
            desk.book().confirmed(desk.watch().now());
            return true;
        } catch (OrderException unreachable) {
            desk.book()
                    .ready(desk.watch().now())
                    .forEach(set -> attempt(set.names(), desk).failed(unreachable));
            return false;
        } finally {
            desk.refresh();
        }
    }

    /** Announces the work that is due, if that is needed, and returns the announced certificates that are this node's to order. */
    private List<RequiredCertificate> claim(OrderCoordinator desk, NodeSettings settings) throws InterruptedException {
        OrderPlanner book = desk.book();
        Optional<OrderInProgressAnnouncement> before = book.report().claim();
        if ((book.needsClaim(desk.watch().now()) || desk.watch().isTimeOld())
                && confirmTime(desk)
                && book.claim(desk.watch().now())) {
            publishClaims(desk);
            // Wait until each peer can have heard which certificates this node is about to order, and any earlier
            // such announcement of a peer can have arrived here.
            Thread.sleep(hearing(settings));
            desk.refresh();
        }
        List<RequiredCertificate> claimed = book.claimed(desk.watch().now());
        if (!book.report().claim().equals(before)) {
            publishClaims(desk);
        }
        return claimed;
    }

    /** Returns the time in which news of this node reaches every peer. */
    private Duration hearing(NodeSettings settings) {
        return fleet.peers().isEmpty()
                ? Duration.ZERO
                : settings.peers().interval().multipliedBy(2).plusMillis(500);
    }

    private void publishClaims(OrderCoordinator desk) {
        desk.refresh();
        claimsChanged.run();
    }

    /** Finishes one order whose validation has ended. Returns false if there is none. */
    private boolean finishOne(OrderCoordinator desk) throws InterruptedException {
        Optional<Map.Entry<CertificateNames, PendingCaValidation>> ended = validations.takeEnded();
        if (ended.isPresent()) {
            attempt(ended.get().getKey(), desk).finish(ended.get().getValue());
            afterStep(ended.get().getKey(), desk);
        }
        return ended.isPresent();
    }

    /**
     * Places the order of one certificate that is ready for it. Returns false if none is ready. A name that has passed its self-test goes
     * first, because it needs no DNS provider, which may be slow to fail. One that has failed its test goes last.
     */
    private boolean placeOne(
            List<RequiredCertificate> claimed,
            OrderCoordinator desk,
            NodeSettings settings,
            AcmeChallengeReachability path)
            throws InterruptedException {
        Set<CertificateNames> underWay = desk.book().underWay();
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
                || desk.book().tested(names, test.get().digest(), desk.watch().now())) {
            boolean refused = desk.book().report().historyOf(names).refusal().isPresent();
            attempt(names, desk)
                    .begin(
                            test.map(result -> httpAnswers(result, refused, settings, path)),
                            challengeTypes.texts(settings, desk.files()),
                            challengeTypes.propagation())
                    .ifPresent(validation -> validations.start(names, validation));
        }
        afterStep(names, desk);
        return true;
    }

    private Http01Solver httpAnswers(
            Http01SelfTestResult test, boolean refused, NodeSettings settings, AcmeChallengeReachability path) {
        Optional<Duration> takeover = Http01Solver.needsPort(path.barrier(), test, refused)
                ? Optional.of(hearing(settings).plus(challengeTypes.fetcher().loading()))
                : Optional.empty();
        return new Http01Solver(test, path.obstacle(), takeover);
    }

    private void afterStep(CertificateNames names, OrderCoordinator desk) {
        if (desk.book().report().claim().isEmpty()) {
            dropAll();
        } else if (!desk.book().underWay().contains(names)) {
            tests.drop(names);
        }
        desk.book().found(tests.findings(), validations.needPort());
        publishClaims(desk);
    }

    private boolean hasFailedItsTest(RequiredCertificate set) {
        return tests.result(set.names()).flatMap(Http01SelfTestResult::failure).isPresent();
    }

    private OrderAttempt attempt(CertificateNames names, OrderCoordinator desk) {
        return new OrderAttempt(names, desk, fleet, events);
    }

    private List<CertificateWithKey> ordered(OrderCoordinator desk) {
        Set<CertificateNames> able = desk.book().report().able();
        return fleet.held().stream()
                .filter(one -> one.facts().origin().method() == CertificateOrigin.Method.ORDERED)
                .filter(one -> able.contains(one.facts().names()))
                .toList();
    }

    private static Duration pause(OrderCoordinator desk, Duration longest) {
        Instant now = desk.watch().now();
        return desk.book().work(now).values().stream()
                .map(at -> TimeMinMax.greatest(SECOND, Duration.between(now, at)))
                .reduce(longest, TimeMinMax::least);
    }
}
