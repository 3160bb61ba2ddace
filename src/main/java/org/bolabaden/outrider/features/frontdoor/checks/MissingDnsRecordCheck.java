package org.bolabaden.outrider.features.frontdoor.checks;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;
import org.bolabaden.outrider.support.names.HostResolver;
import org.bolabaden.outrider.support.time.Backoff;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Knows whether the names that this node serves are in DNS. A name is looked up when it is new and then once a minute,
 * at this node's {@link DnsLookupTurn}. It is looked up more often while it has no address or has just got it back,
 * while a node is dead, or when an operator asks about it. Safe for use by several threads.
 */
public final class MissingDnsRecordCheck {

    // A resolver remembers "no such name" for minutes, so a record that is made with its container gets a moment.
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(3);
    private static final Backoff WHILE_MISSING = new Backoff(Duration.ofSeconds(2), Duration.ofSeconds(30));
    private static final Duration FRESH = Duration.ofSeconds(10);
    private static final int MISSES_OF_A_FAULT = 2;
    // If no name at all resolves, the resolver itself may be wrong. These misses take about two minutes.
    private static final int MISSES_OF_ALL = 7;
    // An outage that ends within an alert's delay must not seem longer than it was.
    private static final Duration WHILE_JUST_LOST = Duration.ofSeconds(3);
    private static final int QUICK_MISSES = 60;
    private static final Duration RECHECK = Duration.ofMinutes(1);
    // A record that flaps could pass one lookup a minute, which would start its alert's delay again.
    private static final Duration WHILE_JUST_BACK = Duration.ofSeconds(10);
    private static final int JUST_BACK_LOOKUPS = 12;
    private static final int MAX_RECHECKED = 100;
    private static final int MAX_UNANSWERED = 3;
    // A name that stays at other addresses for this long has been moved on purpose.
    private static final Duration MOVED_FOR_GOOD = Duration.ofDays(1);
    // Up to this many lost records are outages of their own, each with its own delay and recovery. More are one.
    private static final int FEW = 3;
    private static final int MAX_NAMES = 10_000;
    private static final RequestPathStepFault MISSING = new RequestPathStepFault(
            RequestPathStep.DNS,
            "no_address",
            "no address in DNS",
            "this node's resolver has no A or AAAA record for the name, but resolves others in its domain",
            "Add a record with the public address of each node, or correct the name. If only"
                    + " your clients' resolver knows it, set health_checks.front_door to {dns: off}.",
            false);

    private final HostResolver.Lookup lookup;
    private final Executor workers;
    private final Runnable changed;
    private final Duration period;
    private final AtomicBoolean rechecking = new AtomicBoolean();
    private final Map<String, Known> known = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<LookupResult>> running = new ConcurrentHashMap<>();
    /** The names that wait for their first lookup or for another one. */
    private final Map<String, Deadline> due = new ConcurrentHashMap<>();

    private volatile Set<String> followed = Set.of();
    private DnsLookupTurn pending = DnsLookupTurn.ALONE;
    private Deadline nextRecheck;
    private volatile String lastRechecked = "";

    /**
     * The result of a lookup.
     *
     * @param denied true if the resolver said that the name has no address; false if it has one, or the resolver gave
     *     no response
     */
    public record LookupResult(List<String> addresses, boolean denied) {

        static final LookupResult NONE = new LookupResult(List.of(), false);
    }

    /**
     * What is known of a name.
     *
     * @param watched how many more lookups come early, because it has just got its address back
     * @param earlier the addresses that it had before its present result; empty if it has had no others
     * @param moved when other addresses count as its own
     */
    private record Known(
            LookupResult result, int misses, int watched, Deadline stale, List<String> earlier, Deadline moved) {
        static final Known NOTHING = new Known(LookupResult.NONE, 0, 0, Deadline.now(), List.of(), Deadline.now());

        boolean isLost() {
            return result.denied() && !earlier.isEmpty();
        }

        Known after(LookupResult next) {
            // A resolver that gives no response, perhaps because it ran on the dead node, says nothing new of the name.
            if (next.equals(LookupResult.NONE) && (isLost() || !result.denied())) {
                return new Known(result, misses, Math.max(0, watched - 1), Deadline.after(FRESH), earlier, moved);
            }
            boolean left = !result.addresses().isEmpty() && Collections.disjoint(result.addresses(), next.addresses());
            return new Known(
                    next,
                    next.denied() ? misses + 1 : 0,
                    next.denied() ? 0 : isLost() ? JUST_BACK_LOOKUPS : Math.max(0, watched - 1),
                    Deadline.after(FRESH),
                    left ? result.addresses() : earlier,
                    left ? Deadline.after(MOVED_FOR_GOOD) : moved);
        }
    }

    /**
     * Creates the lookups without making one.
     *
     * @param workers run the lookups, which block
     * @param changed is run when a name has lost its address or got it back, and must not block
     */
    public MissingDnsRecordCheck(HostResolver.Lookup lookup, Executor workers, Runnable changed) {
        this(lookup, workers, changed, RECHECK);
    }

    MissingDnsRecordCheck(HostResolver.Lookup lookup, Executor workers, Runnable changed, Duration period) {
        this.changed = changed;
        this.period = period;
        this.nextRecheck = Deadline.after(period);
        this.lookup = lookup;
        this.workers = workers;
    }

    /** Follows these names, and starts the lookups that are due. Never blocks. Only one thread may call it. */
    void follow(Set<String> hosts) {
        if (!hosts.equals(followed)) {
            Set<String> before = followed;
            followed = hosts;
            known.keySet().retainAll(hosts);
            due.keySet().retainAll(hosts);
            hosts.stream()
                    .filter(host -> !before.contains(host))
                    .forEach(host -> due.put(host, Deadline.after(FIRST_PAUSE)));
        }
        due.forEach((host, when) -> {
            if (when.hasPassed() && due.remove(host, when)) {
                var _ = start(host);
            }
        });
        if (!hosts.isEmpty() && nextRecheck.hasPassed() && rechecking.compareAndSet(false, true)) {
            planRecheck();
            workers.execute(this::recheck);
        }
    }

    /** Takes this node's turn. Only the thread that calls {@link #follow} may call it. */
    void takeTurn(DnsLookupTurn own) {
        if (!own.equals(pending)) {
            pending = own;
            planRecheck();
        }
    }

    private void planRecheck() {
        nextRecheck = Deadline.after(pending.until(period, Instant.now()));
    }

    /** Returns how long the thread that calls {@link #follow} may rest. */
    Duration untilRecheck() {
        return followed.isEmpty() ? period : nextRecheck.remaining();
    }

    /** Looks the names up in turn, on one worker, so that a silent resolver leaves the other one free. */
    private void recheck() {
        try {
            NavigableSet<String> names = new TreeSet<>(followed);
            Iterator<String> queue = Stream.concat(
                            names.tailSet(lastRechecked, false).stream(), names.headSet(lastRechecked, true).stream())
                    .filter(host -> !due.containsKey(host))
                    .limit(MAX_RECHECKED)
                    .toList()
                    .iterator();
            int unanswered = 0;
            while (queue.hasNext() && unanswered < MAX_UNANSWERED) {
                String host = queue.next();
                LookupResult result = resolve(host);
                take(host, result);
                lastRechecked = host;
                unanswered = result.equals(LookupResult.NONE) ? unanswered + 1 : 0;
            }
        } finally {
            rechecking.set(false);
        }
    }

    /** Returns true if no lookup waits or runs. */
    boolean areAtRest() {
        return due.isEmpty() && running.isEmpty();
    }

    /**
     * Returns the name's addresses for an operator. Looks it up unless that was just done, and waits that long at most.
     */
    public LookupResult ask(String host, Duration timeout) throws InterruptedException {
        Known last = known.get(host);
        if (last != null && !last.stale().hasPassed()) {
            return last.result();
        }
        try {
            return start(host).get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException silent) {
            return LookupResult.NONE;
        }
    }

    private CompletableFuture<LookupResult> start(String host) {
        CompletableFuture<LookupResult> mine = new CompletableFuture<>();
        CompletableFuture<LookupResult> earlier = running.putIfAbsent(host, mine);
        if (earlier != null) {
            return earlier;
        }
        workers.execute(() -> {
            LookupResult result = resolve(host);
            take(host, result);
            running.remove(host);
            mine.complete(result);
        });
        return mine;
    }

    private LookupResult resolve(String host) {
        try {
            return new LookupResult(
                    lookup.of(host).stream().map(HostResolver::text).sorted().toList(), false);
        } catch (IOException failed) {
            return new LookupResult(List.of(), HostResolver.isDenied(failed));
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            return LookupResult.NONE;
        }
    }

    private void take(String host, LookupResult result) {
        Known last = known.get(host);
        if (last != null || known.size() < MAX_NAMES) {
            known.put(host, Objects.requireNonNullElse(last, Known.NOTHING).after(result));
        }
        if (last != null && !result.addresses().isEmpty() && last.isLost()) {
            // The names that were lost together are likely to be back together.
            missing().filter(followed::contains).forEach(name -> due.put(name, Deadline.now()));
            changed.run();
        } else if (result.denied() && knownOf(host).isLost() && knownOf(host).misses() == missesOfAFault()) {
            changed.run();
        }
        if (knownOf(host).watched() > 0 && followed.contains(host)) {
            due.put(host, Deadline.after(WHILE_JUST_BACK));
        }
        // The name that was found may be the first of its domain, which makes the missing ones faults.
        missing().filter(followed::contains).forEach(name -> due.computeIfAbsent(name, this::nextLookup));
    }

    private Deadline nextLookup(String host) {
        Known name = knownOf(host);
        boolean endCounts = name.isLost() && name.misses() < QUICK_MISSES && anyResolves();
        return Deadline.after(endCounts ? WHILE_JUST_LOST : WHILE_MISSING.after(name.misses()));
    }

    private int missesOfAFault() {
        return anyResolves() ? MISSES_OF_A_FAULT : MISSES_OF_ALL;
    }

    private boolean anyResolves() {
        return known.values().stream()
                .anyMatch(name -> !name.result().addresses().isEmpty());
    }

    /** A resolver that knows no name of a domain may not be the one that clients ask, so it proves nothing. */
    private Stream<String> missing() {
        List<String> denied = known.entrySet().stream()
                .filter(entry -> entry.getValue().result().denied())
                .map(Map.Entry::getKey)
                .toList();
        if (denied.isEmpty()) {
            return Stream.empty();
        }
        Set<String> domains = known.entrySet().stream()
                .filter(entry -> !entry.getValue().result().addresses().isEmpty())
                .map(entry -> domain(entry.getKey()))
                .collect(Collectors.toSet());
        return denied.stream()
                .filter(host -> domains.contains(domain(host)) || knownOf(host).isLost());
    }

    private Known knownOf(String host) {
        return known.getOrDefault(host, Known.NOTHING);
    }

    private static String domain(String host) {
        return host.substring(host.lastIndexOf('.', host.lastIndexOf('.') - 1) + 1);
    }

    /**
     * Returns the last known addresses of the name that no other name of its domain has; none if no other name has an
     * address.
     */
    public List<String> strayAddresses(String host) {
        Set<String> usual = known.entrySet().stream()
                .filter(entry ->
                        !entry.getKey().equals(host) && domain(entry.getKey()).equals(domain(host)))
                .flatMap(entry -> entry.getValue().result().addresses().stream())
                .collect(Collectors.toSet());
        return Stream.ofNullable(known.get(host))
                .flatMap(last -> last.result().addresses().stream())
                .filter(address -> !usual.isEmpty() && !usual.contains(address))
                .toList();
    }

    /**
     * Returns the last known addresses of the followed names, and has them refreshed for the next call. Never blocks.
     * Names with the same addresses usually share a wildcard record, so one of them is looked up for all, and the
     * others only if its response changes.
     */
    public Map<String, List<String>> addresses() {
        Map<String, List<String>> all = new TreeMap<>();
        Map<List<String>, List<String>> alike = new HashMap<>();
        new TreeMap<>(known).forEach((host, last) -> {
            List<String> addresses = last.result().addresses();
            if (followed.contains(host) && !addresses.isEmpty()) {
                all.put(host, addresses);
                alike.computeIfAbsent(addresses, _ -> new ArrayList<>()).add(host);
            }
        });
        alike.forEach(this::refresh);
        return all;
    }

    private void refresh(List<String> addresses, List<String> hosts) {
        Known first = known.get(hosts.getFirst());
        if (first != null && first.stale().hasPassed()) {
            var _ = start(hosts.getFirst()).thenAccept(result -> {
                if (!result.addresses().isEmpty() && !result.addresses().equals(addresses)) {
                    hosts.stream().skip(1).forEach(host -> due.put(host, Deadline.now()));
                }
            });
        }
    }

    /**
     * Returns a fault for each followed name that has repeatedly had no address, or has left the fleet.
     *
     * @param ofNodes tells whether an address is a node's
     */
    public List<SiteRequestPathFault> faults(Predicate<String> ofNodes) {
        int misses = missesOfAFault();
        boolean few = known.values().stream().filter(Known::isLost).count() <= FEW;
        Stream<SiteRequestPathFault> without = missing()
                .filter(host -> knownOf(host).misses() >= misses)
                .map(host -> new SiteRequestPathFault(
                        host, knownOf(host).isLost() ? lost(few ? host : "the name") : MISSING));
        Stream<SiteRequestPathFault> elsewhere = known.entrySet().stream()
                .filter(entry -> hasLeft(entry.getValue(), ofNodes))
                .map(entry -> new SiteRequestPathFault(entry.getKey(), elsewhere(entry.getValue())));
        return Stream.concat(without, elsewhere)
                .filter(fault -> followed.contains(fault.host()))
                .sorted(Comparator.comparing(SiteRequestPathFault::host))
                .toList();
    }

    private static RequestPathStepFault lost(String name) {
        return new RequestPathStepFault(
                RequestPathStep.DNS,
                RequestPathStepFault.LOST_ADDRESS,
                "no address in DNS any more",
                "this node's resolver had an A or AAAA record for " + name + ", and now says that there is none",
                "Put the record back, and check that the domain has not expired. If the name is gone on purpose, remove"
                        + " it from its container's labels or from services.yaml.",
                true);
    }

    private static boolean hasLeft(Known name, Predicate<String> ofNodes) {
        List<String> present = name.result().addresses();
        return !name.moved().hasPassed()
                && !present.isEmpty()
                && name.earlier().stream().anyMatch(ofNodes)
                && present.stream().noneMatch(ofNodes);
    }

    /** A CDN may have been put in front of the fleet, so this is no outage. */
    private static RequestPathStepFault elsewhere(Known name) {
        return new RequestPathStepFault(
                RequestPathStep.DNS,
                "other_address",
                "a DNS record that no longer leads to a node",
                "it had " + String.join(", ", name.earlier()) + ", and now has only addresses that no node has",
                "Correct the record. If you have moved the name or put a CDN in front of it, this warning ends after a"
                        + " day, or when Outrider restarts.",
                false);
    }
}
