package org.bolabaden.outrider.apply.certificates.order;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.apply.certificates.FleetCertificates;
import org.bolabaden.outrider.apply.certificates.KeyedCertificate;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.config.registry.NodeSettings;
import org.bolabaden.outrider.fleet.certificates.CertificateOrigin;
import org.bolabaden.outrider.fleet.certificates.NameSet;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Does the slow work of ordering certificates: queries the ACME authority, announces to the peers which certificates
 * this node will order, and orders them. It blocks the single thread that uses it.
 */
final class OrderRounds {
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);
    private static final Duration SECOND = Duration.ofSeconds(1);
    // After this many failed self-tests of HTTP-01, about a minute, the certificate is ordered even if some of the
    // name's addresses do not answer.
    private static final int FAILURES_BEFORE_INSISTING = 2;
    // At the start, wait this many peer intervals for peers that seem down: nodes that start together take each other
    // for down at first.
    private static final int INTERVALS_FOR_LATE_PEERS = 5;
    // At the start, wait this many peer intervals for unknown peers. By then discovery has reported its names, and a
    // peer that is still unknown will stay so.
    private static final int INTERVALS_FOR_UNKNOWN_PEERS = 30;

    private final FleetCertificates fleet;
    private final ChallengeTypes challengeTypes;
    private final OrderEvents events;
    private final Runnable claimsChanged;
    private final Deadline started = Deadline.now();

    OrderRounds(FleetCertificates fleet, ChallengeTypes challengeTypes, OrderEvents events, Runnable claimsChanged) {
        this.fleet = fleet;
        this.challengeTypes = challengeTypes;
        this.events = events;
        this.claimsChanged = claimsChanged;
    }

    /** Does the ordering work that is due, and returns the pause before the next round. */
    Duration round(OrderDesk desk, NodeSettings settings) throws InterruptedException {
        if (awaitsPeers(settings.peers().interval())) {
            return SECOND;
        }
        desk.refresh();
        boolean asks = !ready(desk).isEmpty() || desk.watch().isTimeOld();
        if (asks && confirmTime(desk) && desk.book().claim(desk.watch().now())) {
            orderClaimed(desk, settings);
            return Duration.ZERO;
        }
        return desk.watch().askOneWindow(ordered(desk)) ? Duration.ZERO : pause(desk);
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

    private static List<WantedSet> ready(OrderDesk desk) {
        return desk.book().ready(desk.watch().now());
    }

    /**
     * Fetches the authority's time. Returns false if the authority does not answer, which fails the orders that are
     * due.
     */
    private boolean confirmTime(OrderDesk desk) {
        try {
            desk.watch().askTime();
            desk.book().confirmed(desk.watch().now());
            return true;
        } catch (OrderException unreachable) {
            ready(desk).forEach(set -> failed(desk, set.names(), unreachable));
            return false;
        } finally {
            desk.refresh();
        }
    }

    private void orderClaimed(OrderDesk desk, NodeSettings settings) throws InterruptedException {
        try {
            publishClaims(desk);
            if (!fleet.peers().isEmpty()) {
                // Wait until each peer can have heard which certificates this node is about to order, and any earlier
                // such announcement of a peer can have arrived here.
                Thread.sleep(settings.peers().interval().multipliedBy(2).plusMillis(500));
            }
            desk.refresh();
            for (Optional<WantedSet> set = next(desk); set.isPresent(); set = next(desk)) {
                order(desk, set.get(), settings);
                desk.refresh();
            }
        } catch (RuntimeException bug) {
            desk.book().release();
            throw bug;
        }
    }

    private Optional<WantedSet> next(OrderDesk desk) {
        Optional<WantedSet> set = desk.book().next(desk.watch().now());
        publishClaims(desk);
        return set;
    }

    private void publishClaims(OrderDesk desk) {
        desk.refresh();
        claimsChanged.run();
    }

    private void order(OrderDesk desk, WantedSet set, NodeSettings settings) throws InterruptedException {
        long began = System.nanoTime();
        Optional<KeyedCertificate> before = held(set.names());
        try (ChallengeAnswers answers =
                challengeTypes.of(set, settings, desk.book().report().thumbprint(), isInsisting(desk, set.names()))) {
            answers.rehearse();
            desk.book().asking(desk.watch().now());
            desk.refresh();
            AcmeOrder.Issued issued =
                    desk.authority().order(set.names(), answers, replaced(before, settings.node()), settings.node());
            if (!fleet.add(issued.certificate())) {
                throw OrderException.lost("the new certificate begins no later than the one that the fleet has");
            }
            desk.book()
                    .issued(
                            set.names(),
                            before.map(KeyedCertificate::facts),
                            issued.replaces(),
                            desk.watch().now());
            events.issued(issued.certificate().facts(), answers, Duration.ofNanos(System.nanoTime() - began));
        } catch (OrderException failure) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            failed(desk, set.names(), failure);
        }
    }

    private void failed(OrderDesk desk, NameSet names, OrderException failure) {
        desk.book().failed(names, failure, desk.watch().now());
        events.failed(names, failure);
    }

    private static boolean isInsisting(OrderDesk desk, NameSet names) {
        FailedOrder last = desk.book().report().stuck().get(names);
        return desk.book().isForced(names) || (last != null && last.count() >= FAILURES_BEFORE_INSISTING);
    }

    /**
     * Returns the id of the certificate to replace. The authority lets only the account that ordered a certificate
     * replace it.
     */
    private static Optional<String> replaced(Optional<KeyedCertificate> before, NodeName self) {
        return before.filter(held -> held.facts().origin().equals(CertificateOrigin.orderedBy(self)))
                .flatMap(held -> RenewalId.of(held.chain().getFirst()));
    }

    private Optional<KeyedCertificate> held(NameSet names) {
        return fleet.held().stream()
                .filter(one -> one.facts().names().equals(names))
                .findFirst();
    }

    private List<KeyedCertificate> ordered(OrderDesk desk) {
        Set<NameSet> able = desk.book().report().able();
        return fleet.held().stream()
                .filter(one -> one.facts().origin().method() == CertificateOrigin.Method.ORDERED)
                .filter(one -> able.contains(one.facts().names()))
                .toList();
    }

    private static Duration pause(OrderDesk desk) {
        Instant now = desk.watch().now();
        return desk.book().turns(now).values().stream()
                .map(turn -> Times.greatest(SECOND, Duration.between(now, turn.at())))
                .reduce(LONGEST_PAUSE, Times::least);
    }
}
