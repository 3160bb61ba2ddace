package org.bolabaden.outrider.report.siteprobes;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.cause.RequestPathStep;
import org.bolabaden.outrider.support.cause.RequestPathStepFault;
import org.bolabaden.outrider.support.cause.SiteRequestPathFault;
import org.bolabaden.outrider.support.names.HostResolver;
import org.bolabaden.outrider.support.time.Backoff;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Knows whether the names that this node serves are in DNS. A name is looked up once when it is new, and again only while it has no
 * address, while a node is dead, or when an operator asks about it. Safe for use by several threads.
 */
public final class MissingDnsRecordCheck {

    // A resolver remembers "no such name" for minutes, so a record that is made with its container gets a moment.
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(3);
    private static final Backoff WHILE_MISSING = new Backoff(Duration.ofSeconds(2), Duration.ofSeconds(30));
    private static final Duration FRESH = Duration.ofSeconds(10);
    private static final int MISSES_OF_A_FAULT = 2;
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
    private final Map<String, Known> known = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<Answer>> running = new ConcurrentHashMap<>();
    /** The names that wait for their first lookup or for another one. */
    private final Map<String, Deadline> due = new ConcurrentHashMap<>();

    private volatile Set<String> followed = Set.of();

    /**
     * The result of a lookup.
     *
     * @param denied true if the resolver said that the name has no address; false if it has one, or the resolver gave no answer
     */
    public record Answer(List<String> addresses, boolean denied) {

        static final Answer NONE = new Answer(List.of(), false);
    }

    private record Known(Answer answer, int misses, Deadline stale) {}

    /**
     * Creates the lookups without making one.
     *
     * @param workers run the lookups, which block
     */
    public MissingDnsRecordCheck(HostResolver.Lookup lookup, Executor workers) {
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
    }

    /** Returns true if no lookup waits or runs. */
    boolean areAtRest() {
        return due.isEmpty() && running.isEmpty();
    }

    /** Returns the name's addresses for an operator. Looks it up unless that was just done, and waits that long at most. */
    public Answer ask(String host, Duration patience) throws InterruptedException {
        Known last = known.get(host);
        if (last != null && !last.stale().hasPassed()) {
            return last.answer();
        }
        try {
            return start(host).get(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException silent) {
            return Answer.NONE;
        }
    }

    private CompletableFuture<Answer> start(String host) {
        CompletableFuture<Answer> mine = new CompletableFuture<>();
        CompletableFuture<Answer> earlier = running.putIfAbsent(host, mine);
        if (earlier != null) {
            return earlier;
        }
        workers.execute(() -> {
            Answer answer = resolve(host);
            take(host, answer);
            running.remove(host);
            mine.complete(answer);
        });
        return mine;
    }

    private Answer resolve(String host) {
        try {
            return new Answer(
                    lookup.of(host).stream().map(HostResolver::text).sorted().toList(), false);
        } catch (IOException failed) {
            return new Answer(List.of(), HostResolver.isDenied(failed));
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            return Answer.NONE;
        }
    }

    private void take(String host, Answer answer) {
        Known last = known.get(host);
        int misses = answer.denied() ? (last == null ? 0 : last.misses()) + 1 : 0;
        // A resolver that gives no answer, perhaps because it ran on the dead node, says nothing new of the name.
        Answer kept =
                last != null && answer.equals(Answer.NONE) && !last.answer().denied() ? last.answer() : answer;
        if (last != null || known.size() < MAX_NAMES) {
            known.put(host, new Known(kept, misses, Deadline.after(FRESH)));
        }
        // The name that was found may be the first of its domain, which makes the missing ones faults.
        missing().filter(followed::contains).forEach(name -> due.computeIfAbsent(name, this::nextLookup));
    }

    private Deadline nextLookup(String host) {
        return Deadline.after(WHILE_MISSING.after(
                Optional.ofNullable(known.get(host)).map(Known::misses).orElse(0)));
    }

    /** A resolver that knows no name of a domain may not be the one that visitors ask, so it proves nothing. */
    private Stream<String> missing() {
        List<String> denied = known.entrySet().stream()
                .filter(one -> one.getValue().answer().denied())
                .map(Map.Entry::getKey)
                .toList();
        if (denied.isEmpty()) {
            return Stream.empty();
        }
        Set<String> domains = known.entrySet().stream()
                .filter(one -> !one.getValue().answer().addresses().isEmpty())
                .map(one -> domain(one.getKey()))
                .collect(Collectors.toSet());
        return denied.stream().filter(host -> domains.contains(domain(host)));
    }

    private static String domain(String host) {
        return host.substring(host.lastIndexOf('.', host.lastIndexOf('.') - 1) + 1);
    }

    /** Returns the last known addresses of the name that no other name of its domain has; none if no other name has an address. */
    public List<String> strayAddresses(String host) {
        Set<String> usual = known.entrySet().stream()
                .filter(one ->
                        !one.getKey().equals(host) && domain(one.getKey()).equals(domain(host)))
                .flatMap(one -> one.getValue().answer().addresses().stream())
                .collect(Collectors.toSet());
        return Stream.ofNullable(known.get(host))
                .flatMap(last -> last.answer().addresses().stream())
                .filter(address -> !usual.isEmpty() && !usual.contains(address))
                .toList();
    }

    /**
     * Returns the last known addresses of the followed names, and has them refreshed for the next call. Never blocks. Names with the
     * same addresses usually share a wildcard record, so one of them is looked up for all, and the others only if its answer changes.
     */
    public Map<String, List<String>> addresses() {
        Map<String, List<String>> all = new TreeMap<>();
        Map<List<String>, List<String>> alike = new HashMap<>();
        new TreeMap<>(known).forEach((host, last) -> {
            List<String> addresses = last.answer().addresses();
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
            var _ = start(hosts.getFirst()).thenAccept(answer -> {
                if (!answer.addresses().isEmpty() && !answer.addresses().equals(addresses)) {
                    hosts.stream().skip(1).forEach(host -> due.put(host, Deadline.now()));
                }
            });
        }
    }

    /** Returns a fault for each followed name that has repeatedly had no address. */
    public List<SiteRequestPathFault> faults() {
        return missing()
                .filter(followed::contains)
                .filter(host ->
                        Optional.ofNullable(known.get(host)).map(Known::misses).orElse(0) >= MISSES_OF_A_FAULT)
                .sorted()
                .map(host -> new SiteRequestPathFault(host, MISSING))
                .toList();
    }
}
