package org.bolabaden.outrider.apply.certificates.order;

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
import org.bolabaden.outrider.fleet.certificates.CertificateFacts;
import org.bolabaden.outrider.fleet.certificates.NameSet;

/**
 * One node's state and decisions in ordering certificates. It does no I/O: the time and all facts come in as arguments.
 * The class is thread-safe.
 *
 * <p>A node first {@linkplain #claim announces} the certificates that it will order, and waits until its peers can have
 * heard that. It then orders {@linkplain #next one after another}, skipping those for which a peer's announcement takes
 * precedence. Each order ends with {@link #issued} or {@link #failed}.
 */
final class OrderBook {
    // A node announces only a few certificate orders at a time, because it may place all of them before its peers have
    // heard the results.
    private static final int MOST_CLAIMED = 5;
    // An order must start within this time after it was announced to the peers, so that it ends before they stop
    // waiting.
    private static final Duration LATEST_BEGIN = OrderClaim.PATIENCE.minus(AcmeAuthority.LONGEST_ORDER);
    // Orders are paced, because Let's Encrypt allows an account 300 in three hours.
    private static final Duration PER_ORDER = Duration.ofSeconds(40);
    private static final int BURST = 200;

    private final OrderReport identity;
    private final OrderMemory memory;
    private final Map<NameSet, Instant> noticed = new HashMap<>();
    private final Set<NameSet> forced = new HashSet<>();
    private OrderInput input = new OrderInput(List.of(), Map.of(), List.of(), List.of(), Map.of());
    private List<WantedSet> needed = List.of();
    private Optional<OrderClaim> claim = Optional.empty();
    private boolean asking;
    private Instant ordersPaidAt = Instant.EPOCH;

    /**
     * Continues from the state that an earlier process saved. A certificate that it was still ordering counts as
     * issued, because the authority may have issued it.
     */
    OrderBook(OrderReport saved) {
        identity = saved;
        memory = new OrderMemory(saved.node(), saved.history());
        saved.claim()
                .ifPresent(last -> last.sets().stream()
                        .limit(1)
                        .forEach(set -> memory.failed(set.names(), false, OrderException.interrupted(), last.since())));
    }

    /** Updates which certificates are needed and due, from those held, the wanted names and the peers' reports. */
    synchronized void see(OrderInput latest, Instant now) {
        Map<NameSet, CertificateFacts> before = input.held();
        input = latest;
        needed = latest.needed(now);
        latest.peers().stream()
                .filter(peer -> peer.authority().equals(identity.authority()))
                .forEach(peer -> memory.hear(peer.history(), now));
        Set<NameSet> names = able(needed.stream());
        Set<NameSet> due = able(needed.stream().filter(set -> !now.isBefore(dueAt(set.names()))));
        forced.retainAll(names);
        noticed.keySet().retainAll(due);
        memory.stuck().keySet().removeIf(set -> !names.contains(set) || isMended(set, before));
        due.forEach(set -> noticed.merge(set, now, Times::least));
    }

    private boolean isMended(NameSet names, Map<NameSet, CertificateFacts> before) {
        return input.heldFor(names)
                .filter(held -> !held.equals(before.get(names)))
                .isPresent();
    }

    /** Drops outdated history, now that the authority has just confirmed the time. */
    synchronized void confirmed(Instant now) {
        memory.forgetOld(now);
        memory.stuck().values().removeIf(failure -> failure.at().isAfter(now.plus(OrderClaim.PATIENCE)));
    }

    synchronized OrderReport report() {
        return new OrderReport(
                identity.node(),
                identity.authority(),
                identity.thumbprint(),
                able(needed.stream()),
                claim,
                memory.stuck(),
                memory.history());
    }

    /** Returns the state that must survive a restart: the history, and the order that the authority is working on. */
    synchronized OrderReport toKeep() {
        return identity.remembering(asking ? claim : Optional.empty(), memory.history());
    }

    private static Set<NameSet> able(Stream<WantedSet> sets) {
        return sets.filter(WantedSet::canBeProven).map(WantedSet::names).collect(Collectors.toSet());
    }

    synchronized OrderInput input() {
        return input;
    }

    synchronized List<WantedSet> needed() {
        return needed;
    }

    /** Returns when this node may order each needed certificate whose ACME challenge it can answer. */
    synchronized Map<WantedSet, OrderTurn> turns(Instant now) {
        OrderReport own = report();
        Map<WantedSet, OrderTurn> turns = new LinkedHashMap<>();
        needed.stream().filter(WantedSet::canBeProven).forEach(set -> turns.put(set, turn(set.names(), own, now)));
        return turns;
    }

    private OrderTurn turn(NameSet names, OrderReport own, Instant now) {
        OrderQueue queue = new OrderQueue(names, own, input, now);
        Instant since = noticed.get(names);
        if (since == null && !forced.contains(names)) {
            return new OrderTurn(Times.greatest(dueAt(names), now.plusSeconds(1)), "");
        }
        OrderTurn turn = since == null || forced.contains(names) ? queue.forcedTurn() : queue.turn(since);
        return turn.orLater(new OrderTurn(
                ordersPaidAt.minus(PER_ORDER.multipliedBy(BURST)), "this node has made many orders in three hours"));
    }

    private Instant dueAt(NameSet names) {
        return input.heldFor(names)
                .map(held ->
                        RenewalTime.of(held, Optional.ofNullable(input.windows().get(held.fingerprint()))))
                .orElse(Instant.EPOCH);
    }

    /** Returns the certificates that this node may order now, the longest-waiting first. */
    synchronized List<WantedSet> ready(Instant now) {
        return turns(now).entrySet().stream()
                .filter(turn -> !turn.getValue().at().isAfter(now))
                .sorted(Comparator.comparing(turn -> turn.getValue().at()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Makes this node order the matching certificates once, even if they are not due, and returns their names. */
    synchronized List<NameSet> force(Predicate<NameSet> meant) {
        List<NameSet> sets =
                able(needed.stream()).stream().filter(meant).sorted().toList();
        forced.addAll(sets);
        return sets;
    }

    synchronized boolean isForced(NameSet names) {
        return forced.contains(names);
    }

    /**
     * Reserves a few of the certificates that this node may order now, so that its peers wait. Returns whether there
     * are any.
     */
    synchronized boolean claim(Instant now) {
        List<WantedSet> sets = ready(now).stream().limit(MOST_CLAIMED).toList();
        claim = sets.isEmpty() ? Optional.empty() : Optional.of(new OrderClaim(now, false, sets));
        return claim.isPresent();
    }

    /**
     * Returns the next certificate to order among those that this node announced to its peers. Empty if none is left,
     * or the announcement is too old to begin another order.
     */
    synchronized Optional<WantedSet> next(Instant now) {
        OrderReport own = report();
        claim = claim.filter(held -> now.isBefore(held.since().plus(LATEST_BEGIN)))
                .flatMap(held -> held.begin().keeping(names -> isStillOurs(names, own, now)));
        return claim.map(held -> held.sets().getFirst());
    }

    private boolean isStillOurs(NameSet names, OrderReport own, Instant now) {
        boolean byForce = forced.contains(names);
        Instant since = own.claim().map(OrderClaim::since).orElse(now);
        return (byForce || noticed.containsKey(names))
                && !new OrderQueue(names, own, input, now).mustYield()
                && (byForce
                        || own.historyOf(names)
                                .lastIssued()
                                .filter(last -> !last.isBefore(since))
                                .isEmpty())
                && !OrderLimits.earliest(names, own, input.heldFor(names), byForce)
                        .at()
                        .isAfter(now);
    }

    /** Records that an order is about to be sent to the authority. */
    synchronized void asking(Instant now) {
        asking = true;
        ordersPaidAt = Times.greatest(ordersPaidAt, now).plus(PER_ORDER);
    }

    /**
     * Records a successful order.
     *
     * @param before the certificate that this node had for these names
     * @param replaces whether the authority accepted the new certificate as its successor, which is exempt from rate
     *     limits inside the renewal window
     */
    synchronized void issued(NameSet names, Optional<CertificateFacts> before, boolean replaces, Instant now) {
        boolean exempt = replaces
                && before.map(old -> input.windows().get(old.fingerprint()))
                        .filter(window -> now.isAfter(window.start()) && now.isBefore(window.end()))
                        .isPresent();
        memory.issued(names, before.isEmpty(), exempt, now);
        done(names);
    }

    synchronized void failed(NameSet names, OrderException failure, Instant now) {
        memory.failed(names, input.heldFor(names).isEmpty(), failure, now);
        done(names);
    }

    private void done(NameSet names) {
        asking = false;
        forced.remove(names);
        claim = claim.flatMap(held -> held.keeping(set -> !set.equals(names)));
    }

    /** Withdraws this node's announcement of certificate orders, so that its peers no longer wait for it. */
    synchronized void release() {
        asking = false;
        claim = Optional.empty();
    }
}
