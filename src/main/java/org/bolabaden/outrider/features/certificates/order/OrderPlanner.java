package org.bolabaden.outrider.features.certificates.order;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.certificates.order.OrderRateLimits.Occasion;
import org.bolabaden.outrider.features.certificates.order.acme.AcmeClient;
import org.bolabaden.outrider.features.certificates.order.acme.Http01SelfTestResult;
import org.bolabaden.outrider.features.certificates.order.acme.OrderException;
import org.bolabaden.outrider.features.certificates.order.acme.TimeMinMax;
import org.bolabaden.outrider.features.certificates.order.required.RequiredCertificate;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;

/**
 * One node's state and decisions in ordering certificates. It does no I/O: the time and all inputs come in as
 * arguments. The class is thread-safe.
 *
 * <p>A node first {@linkplain #claim announces} the certificates that it will order, and waits until its peers can have
 * heard that. It then tests and orders {@linkplain #claimed those that are left}, skipping those for which a peer's
 * announcement takes precedence. Each order begins with {@link #placing}, and ends with {@link #issued} or
 * {@link #failed}. Many orders may be under way, but their certificates are issued one by one, and an order is given up
 * if the limits no longer allow its certificate.
 */
final class OrderPlanner {
    // The self-tests of this many certificates run side by side.
    private static final int MAX_CLAIMED = 50;
    // After this many certificates a node announces the rest anew, so that its peers hear the results before it spends
    // more
    // of a rate limit.
    private static final int MAX_ISSUED_PER_CLAIM = 5;
    // An order must start within this time after it was announced to the peers, so that it ends before they stop
    // waiting.
    private static final Duration LATEST_BEGIN = OrderInProgressAnnouncement.TIMEOUT.minus(AcmeClient.MAX_ORDER);
    // Orders are paced, because Let's Encrypt allows an account 300 in three hours.
    private static final Duration PER_ORDER = Duration.ofSeconds(40);
    private static final int BURST = 200;
    // Retries get only a part of the burst, so that many failing names hold up no new one.
    private static final int BURST_OF_RETRIES = 100;

    private final OrderHistory history;
    private final Map<CertificateNames, Instant> noticed = new HashMap<>();
    private final Set<CertificateNames> forced = new HashSet<>();
    private final Set<CertificateNames> underWay = new HashSet<>();
    private final SelfTestRetrySchedule retests = new SelfTestRetrySchedule();
    private NodeCertificateOrderStatus identity;
    private OrderPlannerInput input = new OrderPlannerInput(List.of(), Map.of(), List.of(), List.of(), Map.of());
    private List<RequiredCertificate> needed = List.of();
    private Optional<OrderInProgressAnnouncement> claim = Optional.empty();
    private Optional<CertificateNames> issuing = Optional.empty();
    private int issuedSinceClaim;
    private Instant ordersPaidAt = Instant.EPOCH;

    /**
     * Continues from the state that an earlier process saved. A certificate that it was still ordering counts as
     * issued, because the CA may have issued it.
     */
    OrderPlanner(NodeCertificateOrderStatus saved) {
        identity = saved;
        history = new OrderHistory(saved.node(), saved.history());
        saved.claim()
                .ifPresent(last -> last.sets().stream()
                        .limit(1)
                        .forEach(
                                set -> history.failed(set.names(), false, OrderException.interrupted(), last.since())));
    }

    /** Updates which certificates are needed and due, from those held, the required names and the peers' reports. */
    synchronized void update(OrderPlannerInput latest, Instant now) {
        Map<CertificateNames, CertificateMetadata> before = input.held();
        input = latest;
        latest.peers().stream()
                .filter(peer -> peer.ca().equals(identity.ca()))
                .forEach(peer -> history.merge(peer.history(), now));
        needed = latest.needed(history::failsByDns, now);
        Set<CertificateNames> names = able(needed.stream());
        Set<CertificateNames> due = able(needed.stream().filter(set -> !now.isBefore(dueAt(set.names()))));
        forced.retainAll(names);
        noticed.keySet().retainAll(due);
        retests.keepOnly(due);
        history.stuck().keySet().removeIf(set -> !names.contains(set) || isFixed(set, before));
        due.forEach(set -> noticed.merge(set, now, TimeMinMax::min));
    }

    private boolean isFixed(CertificateNames names, Map<CertificateNames, CertificateMetadata> before) {
        return input.heldFor(names)
                .filter(held -> !held.equals(before.get(names)))
                .isPresent();
    }

    /** Drops outdated history, now that the CA has just confirmed the time. */
    synchronized void confirmed(Instant now) {
        history.forgetOld(now);
        history.stuck()
                .values()
                .removeIf(failure -> failure.at().isAfter(now.plus(OrderInProgressAnnouncement.TIMEOUT)));
    }

    synchronized NodeCertificateOrderStatus report() {
        return new NodeCertificateOrderStatus(
                identity.node(),
                identity.ca(),
                identity.thumbprint(),
                able(needed.stream()),
                claim,
                history.stuck(),
                history.history());
    }

    /**
     * Returns the state that must survive a restart: the history, and the order whose certificate the CA is issuing.
     */
    synchronized NodeCertificateOrderStatus toKeep() {
        return identity.remembering(
                issuing.flatMap(names -> claim.flatMap(held -> held.keeping(names::equals))), history.history());
    }

    private static Set<CertificateNames> able(Stream<RequiredCertificate> sets) {
        return sets.filter(RequiredCertificate::canBeProven)
                .map(RequiredCertificate::names)
                .collect(Collectors.toSet());
    }

    synchronized OrderPlannerInput input() {
        return input;
    }

    synchronized List<RequiredCertificate> needed() {
        return needed;
    }

    /** Returns when this node may order each needed certificate whose ACME challenge it can answer. */
    synchronized Map<RequiredCertificate, EarliestOrderTime> turns(Instant now) {
        NodeCertificateOrderStatus own = report();
        Map<RequiredCertificate, EarliestOrderTime> turns = new LinkedHashMap<>();
        needed.stream()
                .filter(RequiredCertificate::canBeProven)
                .forEach(set -> turns.put(set, turn(set.names(), own, now)));
        return turns;
    }

    private EarliestOrderTime turn(CertificateNames names, NodeCertificateOrderStatus own, Instant now) {
        CertificateRequestScheduler scheduler = new CertificateRequestScheduler(names, own, input, now);
        Instant since = noticed.get(names);
        if (since == null && !forced.contains(names)) {
            return new EarliestOrderTime(TimeMinMax.max(dueAt(names), now.plusSeconds(1)), "");
        }
        EarliestOrderTime turn =
                since == null || forced.contains(names) ? scheduler.forcedTurn() : scheduler.turn(since);
        return turn.orLater(new EarliestOrderTime(
                pace(names), "this node has reached the CA's three-hour rate limit, and retries later"));
    }

    private Instant pace(CertificateNames names) {
        return ordersPaidAt.minus(PER_ORDER.multipliedBy(isRetry(names) ? BURST_OF_RETRIES : BURST));
    }

    private boolean isRetry(CertificateNames names) {
        return history.refusal(names).isPresent() && !forced.contains(names);
    }

    private Instant dueAt(CertificateNames names) {
        return input.heldFor(names)
                .map(held ->
                        RenewalTime.of(held, Optional.ofNullable(input.windows().get(held.fingerprint()))))
                .orElse(Instant.EPOCH);
    }

    /** Returns when this node has work for each certificate: its turn, or an earlier repetition of the self-test. */
    synchronized Map<RequiredCertificate, Instant> work(Instant now) {
        NodeCertificateOrderStatus own = report();
        Map<RequiredCertificate, Instant> times = new LinkedHashMap<>();
        turns(now)
                .forEach((set, turn) -> times.put(
                        set,
                        retested(set.names())
                                .map(refusal -> new CertificateRequestScheduler(set.names(), own, input, now)
                                        .retestAt(retests.due(set.names(), refusal)))
                                .map(retest -> TimeMinMax.min(turn.at(), TimeMinMax.max(retest, pace(set.names()))))
                                .orElse(turn.at())));
        return times;
    }

    /**
     * Returns the refusal of a due certificate whose self-test failed at this node. Another node may see DNS and the
     * nodes otherwise.
     */
    private Optional<FailedOrder> retested(CertificateNames names) {
        return noticed.containsKey(names)
                ? history.refusal(names)
                        .filter(refusal -> refusal.node().equals(identity.node())
                                && refusal.test().isPresent())
                : Optional.empty();
    }

    /** Returns what the failed self-tests of this node's refused orders saw. */
    synchronized Map<CertificateNames, Http01SelfTestResult.Digest> failedTests() {
        Map<CertificateNames, Http01SelfTestResult.Digest> tests = new HashMap<>();
        noticed.keySet()
                .forEach(names -> retested(names).flatMap(FailedOrder::test).ifPresent(seen -> tests.put(names, seen)));
        return tests;
    }

    /** Has the self-test of a refused name repeated soon, because its addresses in DNS have changed. */
    synchronized void moved(CertificateNames names) {
        retested(names).ifPresent(refusal -> retests.hasten(names, refusal));
    }

    /**
     * Returns the certificates for which this node has work now: retries last, and otherwise the longest-waiting first.
     */
    synchronized List<RequiredCertificate> ready(Instant now) {
        return work(now).entrySet().stream()
                .filter(work -> !work.getValue().isAfter(now))
                .sorted(Comparator.comparing((Map.Entry<RequiredCertificate, Instant> work) ->
                                isRetry(work.getKey().names()))
                        .thenComparing(Map.Entry::getValue))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Makes this node order the matching certificates once, even if they are not due, and returns their names. */
    synchronized List<CertificateNames> force(Predicate<CertificateNames> meant) {
        List<CertificateNames> sets =
                able(needed.stream()).stream().filter(meant).sorted().toList();
        forced.addAll(sets);
        return sets;
    }

    /** Returns true if this node has work that no valid announcement of its own covers. */
    synchronized boolean needsClaim(Instant now) {
        Optional<OrderInProgressAnnouncement> valid = validClaim(now);
        return Stream.concat(setsUnderWay(), ready(now).stream().limit(MAX_CLAIMED - MAX_ISSUED_PER_CLAIM))
                .anyMatch(set -> valid.filter(held -> held.has(set.names())).isEmpty());
    }

    private Stream<RequiredCertificate> setsUnderWay() {
        return claim.stream().flatMap(held -> held.sets().stream()).filter(set -> underWay.contains(set.names()));
    }

    /** Returns the certificates whose orders are placed and have not ended. */
    synchronized Set<CertificateNames> underWay() {
        return Set.copyOf(underWay);
    }

    private Optional<OrderInProgressAnnouncement> validClaim(Instant now) {
        return issuedSinceClaim < MAX_ISSUED_PER_CLAIM
                ? claim.filter(held -> now.isBefore(held.since().plus(LATEST_BEGIN)))
                : Optional.empty();
    }

    /**
     * Reserves the certificates for which this node has work now, so that its peers wait. Returns whether there are
     * any.
     */
    synchronized boolean claim(Instant now) {
        List<RequiredCertificate> sets = Stream.concat(
                        setsUnderWay(),
                        ready(now).stream().limit(MAX_CLAIMED).filter(set -> !underWay.contains(set.names())))
                .toList();
        claim = sets.isEmpty()
                ? Optional.empty()
                : Optional.of(new OrderInProgressAnnouncement(
                        now,
                        false,
                        sets,
                        claim.map(OrderInProgressAnnouncement::faults).orElse(Map.of()),
                        claim.filter(OrderInProgressAnnouncement::needsPort).isPresent()));
        issuedSinceClaim = 0;
        return claim.isPresent();
    }

    /**
     * Returns the announced certificates that are still this node's to order. Call it once the peers can have heard of
     * them.
     */
    synchronized List<RequiredCertificate> claimed(Instant now) {
        NodeCertificateOrderStatus own = report();
        claim = validClaim(now).flatMap(held -> held.begin().keeping(names -> isStillOurs(names, own, now)));
        underWay.removeIf(names -> claim.filter(held -> held.has(names)).isEmpty());
        return claim.map(OrderInProgressAnnouncement::sets).orElse(List.of());
    }

    /**
     * Adds to the announcement what the self-tests have found, and whether a validation needs port 80. Returns true if
     * that is a change.
     */
    synchronized boolean found(Map<CertificateNames, String> faults, boolean needsPort) {
        Optional<OrderInProgressAnnouncement> before = claim;
        claim = claim.map(held -> held.with(faults, needsPort));
        return !claim.equals(before);
    }

    private boolean isStillOurs(CertificateNames names, NodeCertificateOrderStatus own, Instant now) {
        boolean byForce = forced.contains(names);
        Instant since = own.claim().map(OrderInProgressAnnouncement::since).orElse(now);
        return (byForce || noticed.containsKey(names))
                && !new CertificateRequestScheduler(names, own, input, now).mustYield()
                && (byForce
                        || own.historyOf(names)
                                .lastIssued()
                                .filter(last -> !last.isBefore(since))
                                .isEmpty())
                && isAllowed(names, own, retested(names).isPresent(), now);
    }

    private boolean isAllowed(CertificateNames names, NodeCertificateOrderStatus own, boolean changed, Instant now) {
        Occasion unforced = changed ? Occasion.CHANGED : Occasion.DUE;
        return !OrderRateLimits.earliest(
                        names, own, input.heldFor(names), forced.contains(names) ? Occasion.FORCED : unforced)
                .at()
                .isAfter(now);
    }

    /**
     * Takes the result of a self-test, and returns whether the CA is to be asked. It always is, unless the test was
     * only repeated and saw nothing new.
     */
    synchronized boolean tested(CertificateNames names, Http01SelfTestResult.Digest seen, Instant now) {
        Optional<FailedOrder> same =
                retested(names).filter(refusal -> refusal.test().equals(Optional.of(seen)));
        if (same.isEmpty() || isAllowed(names, report(), false, now)) {
            return true;
        }
        retests.unchanged(names, same.get(), now);
        withdraw(names);
        return false;
    }

    /** Records that an order is about to be sent to the CA. */
    synchronized void placing(CertificateNames names, Instant now) {
        underWay.add(names);
        ordersPaidAt = TimeMinMax.max(ordersPaidAt, now).plus(PER_ORDER);
    }

    /** Records that the CA is about to be asked to issue the certificate. */
    synchronized void issuing(CertificateNames names) {
        issuing = Optional.of(names);
        issuedSinceClaim++;
    }

    /**
     * Records a successful order.
     *
     * @param before the certificate that this node had for these names
     * @param replaces whether the CA accepted the new certificate as its successor, which is exempt from rate
     *     limits inside the renewal window
     */
    synchronized void issued(
            CertificateNames names, Optional<CertificateMetadata> before, boolean replaces, Instant now) {
        boolean exempt = replaces
                && before.map(old -> input.windows().get(old.fingerprint()))
                        .filter(window -> now.isAfter(window.start()) && now.isBefore(window.end()))
                        .isPresent();
        history.issued(names, before.isEmpty(), exempt, now);
        done(names);
    }

    synchronized void failed(CertificateNames names, OrderException failure, Instant now) {
        history.failed(names, input.heldFor(names).isEmpty(), failure, now);
        done(names);
    }

    private void done(CertificateNames names) {
        forced.remove(names);
        withdraw(names);
    }

    private void withdraw(CertificateNames names) {
        underWay.remove(names);
        issuing = Optional.empty();
        claim = claim.flatMap(held -> held.keeping(set -> !set.equals(names)));
    }

    /** Goes on with another account. Its orders must be announced anew, so that the peers answer its challenges. */
    synchronized void useAccount(String thumbprint) {
        identity = identity.withAccount(thumbprint);
        release();
    }

    /** Withdraws this node's announcement of certificate orders, so that its peers no longer wait for it. */
    synchronized void release() {
        underWay.clear();
        issuing = Optional.empty();
        claim = Optional.empty();
    }
}
