package org.bolabaden.outrider.core.health.probe.engine;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.bolabaden.outrider.core.config.OutboundAddressPolicy;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.support.names.CachedName;
import org.bolabaden.outrider.support.names.HostResolver;
import org.jspecify.annotations.Nullable;

/**
 * Resolves host names without blocking the probe loop. Lookups run on other threads, one for each name at a time, and
 * their results come back as work for the loop.
 *
 * <p>An address is fresh for 10 s, or for 1 s after a check of it has failed. After that it is still used while a new
 * lookup runs, for up to 5 minutes, so that a name server that is down or slow takes no backend out. A failed lookup is
 * remembered for 1 s.
 *
 * <p>After the response "no such name" the address is used for 30 s more, as by HAProxy's own resolvers: a zone may
 * have lost a record while the server still answers. A private address is used for only 3 s, enough for a hosts file to
 * be rewritten, since it may have belonged to a container that is gone. The address is dropped at once when a check of
 * it fails or another name has it, because it may then be another container's.
 *
 * <p>A second after a container is recreated, its private address may belong to another container. The old backend's
 * checks then go on passing, and its clients see another site. So private addresses are looked up again each second, or
 * less often if there are more than {@value #MAX_LOOKUPS_PER_SECOND} names.
 *
 * <p>The address in use is kept while it passes, so that round-robin DNS moves no sessions.
 *
 * <p>Confined to the loop's thread.
 */
final class Resolver {
    private static final long FRESH = TimeUnit.SECONDS.toNanos(10);
    private static final long USABLE = TimeUnit.MINUTES.toNanos(5);
    private static final long DENIED = TimeUnit.SECONDS.toNanos(30);
    private static final long DENIED_PRIVATE = TimeUnit.SECONDS.toNanos(3);
    private static final long MIN_FRESH = TimeUnit.SECONDS.toNanos(1);

    /** How many lookups of private addresses there may be in a second: one costs 0.1 ms of CPU, or 0.2 ms. */
    private static final int MAX_LOOKUPS_PER_SECOND = 50;

    /** The failure detail for a lookup that this process could not make, which says nothing about the name. */
    static final String NOT_ASKED = "not_asked";

    /** Bounds the addresses kept for a name, since each is checked and a name server can return thousands. */
    private static final int MAX_ADDRESSES = 16;

    private static final String NOT_FOUND = "not_found";

    private final Map<String, Name> names = new HashMap<>();

    /** Names that do not exist any more, whose addresses are still used. */
    private final Map<String, Name> denied = new HashMap<>();

    private final BlockingHostNameResolver blockingResolver;
    private final FileDescriptorShortage shortage;
    private final Executor workers;
    private final Executor slowWorkers;
    private final Consumer<Runnable> loop;
    private final LongSupplier clock;
    private final Moves moves;

    /**
     * Creates a resolver with an empty cache.
     *
     * @param shortage tells whether descriptors ran out, so that a lookup could not be made. On a JVM, loading a class
     *     takes a descriptor too.
     * @param workers run lookups, a bounded number at once
     * @param slowWorkers run the lookups of names that got no response last time; these may take many seconds again,
     *     and must not delay the others
     * @param loop hands work back to the loop's thread
     * @param moves is told, on the loop, of names that have lost an address
     */
    Resolver(
            BlockingHostNameResolver blockingResolver,
            FileDescriptorShortage shortage,
            Executor workers,
            Executor slowWorkers,
            Consumer<Runnable> loop,
            LongSupplier clock,
            Moves moves) {
        this.blockingResolver = blockingResolver;
        this.shortage = shortage;
        this.workers = workers;
        this.slowWorkers = slowWorkers;
        this.loop = loop;
        this.clock = clock;
        this.moves = moves;
    }

    /** Hears of names that have lost an address which they had. */
    @FunctionalInterface
    interface Moves {
        /**
         * Called when a host name has lost an address, with its present addresses; none if the name no longer exists.
         */
        void moved(String host, List<InetAddress> addresses);
    }

    /** What is known of a name now. */
    sealed interface Result {
        /** The name has these addresses, at least one. */
        record Found(List<InetAddress> addresses) implements Result {}

        /**
         * The lookup gave no address. The word is {@code not_found}, {@code failed}, {@code loopback} or
         * {@link #NOT_ASKED}.
         */
        record Failed(String word) implements Result {}

        /** The name is being looked up. */
        record Pending(Lookup lookup) implements Result {}
    }

    /** A lookup under way. */
    static final class Lookup {
        private static final long NOT_YET = Long.MIN_VALUE;

        private volatile long begunAt = NOT_YET;
        private volatile long nanos;
        private final List<Runnable> waiting = new ArrayList<>();

        /** Returns true once a worker has begun the lookup; any wait before that is due to our own limit. */
        boolean begun() {
            return begunAt != NOT_YET;
        }

        long begunAt() {
            return begunAt;
        }

        /** Returns how many nanoseconds the lookup took; 0 before it is done. */
        long nanos() {
            return nanos;
        }

        /** Calls back on the loop when the result is there. */
        void whenDone(Runnable action) {
            waiting.add(action);
        }
    }

    private static final class Name {
        CachedName<String> cached = CachedName.unknown();

        /** How long the addresses may be used after they were found. */
        long usable = USABLE;

        /** True if a check of these addresses has failed since they were found. */
        boolean doubted;

        @Nullable
        Lookup lookup;
    }

    Result find(String host, long now) {
        Name name = names.computeIfAbsent(host, any -> new Name());
        CachedName<String> cached = name.cached;
        if (cached.isYoungerThan(name.usable, now)) {
            if (cached.isDue(fresh(name), now)) {
                lookup(host, name);
            }
            return new Result.Found(cached.addresses());
        }
        drop(host, name);
        return cached.recentFailure(now)
                .<Result>map(Result.Failed::new)
                .orElseGet(() -> new Result.Pending(lookup(host, name)));
    }

    private long fresh(Name name) {
        if (name.doubted) {
            return MIN_FRESH;
        }
        return name.cached.addresses().stream().anyMatch(Resolver::isPrivate)
                ? Math.clamp(MIN_FRESH * names.size() / MAX_LOOKUPS_PER_SECOND, MIN_FRESH, FRESH)
                : FRESH;
    }

    /** Returns true if the address may be a container's: private by RFC 1918 or RFC 4193, or loopback. */
    private static boolean isPrivate(InetAddress address) {
        boolean uniqueLocal = address instanceof Inet6Address && (address.getAddress()[0] & 0xfe) == 0xfc;
        return uniqueLocal || address.isSiteLocalAddress() || address.isLoopbackAddress();
    }

    /** Makes the host name's cached addresses expire early, because a check of them has failed. */
    void refreshSoon(String host) {
        Name name = names.get(host);
        if (name != null) {
            name.doubted = true;
            drop(host, name);
        }
    }

    /** Drops the addresses of a name that no longer exists, so that the next check learns of it. */
    private void drop(String host, Name name) {
        if (denied.remove(host) != null) {
            name.cached = name.cached.withoutAddresses();
        }
    }

    /** Forgets all host names except the given ones. */
    void retain(Set<String> hosts) {
        denied.keySet().retainAll(hosts);
        names.entrySet().removeIf(entry -> !hosts.contains(entry.getKey()) && entry.getValue().lookup == null);
    }

    private Lookup lookup(String host, Name name) {
        Lookup running = name.lookup;
        if (running != null) {
            return running;
        }
        Lookup lookup = new Lookup();
        name.lookup = lookup;
        try {
            Executor executor = name.cached.failure().equals(Optional.of("failed")) ? slowWorkers : workers;
            executor.execute(() -> resolve(host, name, lookup));
        } catch (RejectedExecutionException e) {
            // The executor refused the lookup, so the waiting checks end at their own deadlines.
            name.lookup = null;
        }
        return lookup;
    }

    private void resolve(String host, Name name, Lookup lookup) {
        long begun = clock.getAsLong();
        lookup.begunAt = begun;
        try {
            List<InetAddress> addresses = blockingResolver.resolve(host);
            lookup.nanos = clock.getAsLong() - begun;
            loop.accept(() -> found(host, name, lookup, addresses));
        } catch (UnknownHostException | RuntimeException e) {
            lookup.nanos = clock.getAsLong() - begun;
            boolean asked = !(e instanceof UnknownHostException) || !shortage.mayHaveCaused(begun);
            String word = asked ? word(e) : NOT_ASKED;
            loop.accept(() -> failed(host, name, lookup, word));
        }
    }

    private void found(String host, Name name, Lookup lookup, List<InetAddress> addresses) {
        List<InetAddress> before = name.cached.addresses();
        name.cached = CachedName.found(
                addresses.stream().distinct().limit(MAX_ADDRESSES).toList(), clock.getAsLong());
        name.doubted = false;
        name.usable = USABLE;
        denied.remove(host);
        done(name, lookup);
        notifyMoved(host, before, name.cached.addresses());
        Map.copyOf(denied).forEach((other, gone) -> {
            List<InetAddress> held = gone.cached.addresses();
            if (!Collections.disjoint(held, name.cached.addresses())) {
                drop(other, gone);
                notifyMoved(other, held, List.of());
            }
        });
    }

    private void failed(String host, Name name, Lookup lookup, String word) {
        List<InetAddress> before = name.cached.addresses();
        name.cached = name.cached.failed(word, clock.getAsLong());
        if (word.equals(FailureReason.LOOPBACK)) {
            // The name now resolves to a forbidden loopback address. Drop its cached addresses at once, since a proxy
            // that resolves the name itself would already connect to loopback.
            name.cached = name.cached.withoutAddresses();
        }
        if (word.equals(NOT_FOUND) && !name.cached.addresses().isEmpty() && denied.putIfAbsent(host, name) == null) {
            name.usable = Math.min(USABLE, name.cached.failedAt() - name.cached.foundAt() + keptWhenDenied(name));
            if (name.doubted || isAnothers(host, name)) {
                drop(host, name);
            }
        }
        done(name, lookup);
        notifyMoved(host, before, name.cached.addresses());
    }

    private static long keptWhenDenied(Name name) {
        return name.cached.addresses().stream().anyMatch(Resolver::isPrivate) ? DENIED_PRIVATE : DENIED;
    }

    private boolean isAnothers(String host, Name name) {
        return names.entrySet().stream()
                .anyMatch(other -> !other.getKey().equals(host)
                        && !denied.containsKey(other.getKey())
                        && !Collections.disjoint(other.getValue().cached.addresses(), name.cached.addresses()));
    }

    private void notifyMoved(String host, List<InetAddress> before, List<InetAddress> now) {
        if (!now.containsAll(before)) {
            moves.moved(host, now);
        }
    }

    private static void done(Name name, Lookup lookup) {
        name.lookup = null;
        lookup.waiting.forEach(Runnable::run);
    }

    private static String word(Exception failure) {
        if (OutboundAddressPolicy.LOOPBACK.equals(failure.getMessage())) {
            return FailureReason.LOOPBACK;
        }
        return HostResolver.isDenied(failure) ? NOT_FOUND : "failed";
    }
}
