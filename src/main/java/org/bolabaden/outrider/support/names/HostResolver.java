package org.bolabaden.outrider.support.names;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Resolves and caches host names. Lookups run on worker threads, one for each name at a time: Vert.x' clients would ask
 * the operating system on the event loop, where a silent name server would stop the loop for many seconds. The last
 * addresses stay in use until a lookup finds others, so an unreachable name server changes nothing. Safe for use by
 * several threads.
 */
public final class HostResolver {
    private static final long FRESH = TimeUnit.SECONDS.toNanos(30);
    private static final int MAX_CACHED = 1_000;
    private static final int THREADS = 4;

    private final WorkerExecutor workers;
    private final Lookup lookup;
    private final LongSupplier clock;
    private final Supplier<Set<InetAddress>> interfaces;
    private final Map<String, CachedName<Throwable>> known = new HashMap<>();
    private final Map<String, Future<List<InetAddress>>> pending = new HashMap<>();
    private final Map<String, InetAddress> lastGood = new HashMap<>();
    private volatile Set<InetAddress> ownAddresses = Set.of();

    /** Looks a name up; may block. */
    @FunctionalInterface
    public interface Lookup {
        /**
         * Returns the host's addresses, at least one.
         *
         * @throws IOException if it has none
         * @throws InterruptedException if the thread is to end
         */
        List<InetAddress> of(String host) throws IOException, InterruptedException;

        /** Returns the machine's resolver (hosts file and DNS), which gives addresses in the JDK's order. */
        static Lookup ofTheMachine() {
            return host -> List.of(InetAddress.getAllByName(host));
        }
    }

    /**
     * Creates a resolver with an empty cache.
     *
     * @param workers run the lookups; the resolver does not close them
     * @param clock gives nanoseconds, as {@link System#nanoTime} does
     */
    public HostResolver(WorkerExecutor workers, Lookup lookup, LongSupplier clock) {
        this(workers, lookup, clock, Set::of);
    }

    /**
     * Creates a resolver whose {@link #canonical} knows this machine by its own name.
     *
     * @param interfaces reads this machine's addresses; a worker calls it when a name has a loopback address
     */
    public HostResolver(
            WorkerExecutor workers, Lookup lookup, LongSupplier clock, Supplier<Set<InetAddress>> interfaces) {
        this.interfaces = interfaces;
        this.workers = workers;
        this.lookup = lookup;
        this.clock = clock;
    }

    /** Returns a resolver that uses the machine's lookup, on threads that all clients of that Vert.x share. */
    public static HostResolver forClients(Vertx vertx) {
        return new HostResolver(
                vertx.createSharedWorkerExecutor("client-resolver", THREADS), Lookup.ofTheMachine(), System::nanoTime);
    }

    /**
     * Opens a request at whichever address of its host answers first. Its Host header and the name that the certificate
     * must have stay as they are.
     *
     * @param request must have a host and a port, from an absolute URI or a server that was set
     * @return the request, of which nothing is sent yet; fails with {@link UnknownHostException}, or as the client does
     */
    public Future<HttpClientRequest> request(HttpClient client, RequestOptions request) {
        SocketAddress server = request.getServer();
        String host = server == null ? request.getHost() : server.host();
        int port = server == null ? request.getPort() : server.port();
        return connect(
                withoutBrackets(host),
                address -> client.request(new RequestOptions(request)
                        .setServer(SocketAddress.inetSocketAddress(new InetSocketAddress(address, port)))),
                late -> late.exceptionHandler(closed -> {}).connection().close());
    }

    /**
     * Returns an address of the host that takes connections at the port, for a client that must be given a single
     * address. If the host has several, that costs one connection without data.
     */
    public Future<InetAddress> answering(Vertx vertx, Endpoint server, Duration within) {
        return of(server.host()).compose(addresses -> {
            if (addresses.size() == 1) {
                return Future.succeededFuture(addresses.getFirst());
            }
            NetClient client = vertx.createNetClient(new NetClientOptions().setConnectTimeout((int) within.toMillis()));
            return connect(
                            server.host(),
                            address ->
                                    client.connect(server.port(), text(address)).map(address),
                            late -> {})
                    .onComplete(done -> client.close());
        });
    }

    private <T> Future<T> connect(String host, Function<InetAddress, Future<T>> connect, Consumer<T> close) {
        return of(host).compose(addresses -> addresses.size() == 1
                ? connect.apply(addresses.getFirst())
                : HappyEyeballsConnector.run(
                                HappyEyeballsConnector.order(nameless(addresses), lastGood(host)), connect, close)
                        .onSuccess(won -> answered(host, won.address()))
                        .map(HappyEyeballsConnector.Won::connection));
    }

    /**
     * Drops the name from each address, because Vert.x keeps one pool of connections for all addresses that carry the
     * same name.
     */
    private static List<InetAddress> nameless(List<InetAddress> addresses) {
        return addresses.stream()
                .map(address -> InetAddress.ofLiteral(address.getHostAddress()))
                .toList();
    }

    private synchronized Optional<InetAddress> lastGood(String host) {
        return Optional.ofNullable(lastGood.get(host));
    }

    private synchronized void answered(String host, InetAddress address) {
        lastGood.put(host, address);
    }

    /**
     * Returns the host's addresses, at least one: at once if any are cached, else after a lookup.
     *
     * @return fails with {@link UnknownHostException}, or with the lookup's error
     */
    public synchronized Future<List<InetAddress>> of(String host) {
        Optional<InetAddress> literal = HostName.literal(host);
        if (literal.isPresent()) {
            return Future.succeededFuture(List.of(literal.get()));
        }
        CachedName<Throwable> name = known.getOrDefault(host, CachedName.unknown());
        Future<List<InetAddress>> cached = Future.succeededFuture(name.addresses());
        if (name.isDue(FRESH, clock.getAsLong())) {
            Future<List<InetAddress>> fresh = startLookup(host);
            return name.addresses().isEmpty() ? fresh : cached;
        }
        return name.addresses().isEmpty() ? Future.failedFuture(name.failure().orElseThrow()) : cached;
    }

    private Future<List<InetAddress>> startLookup(String host) {
        Future<List<InetAddress>> before = pending.get(host);
        if (before != null) {
            return before;
        }
        if (known.size() >= MAX_CACHED) {
            known.clear();
            lastGood.clear();
        }
        Future<List<InetAddress>> result = workers.executeBlocking(() -> lookUp(host), false);
        pending.put(host, result);
        result.onComplete(done -> found(host, done));
        return result;
    }

    private List<InetAddress> lookUp(String host) throws IOException, InterruptedException {
        List<InetAddress> addresses = lookup.of(host);
        if (addresses.stream().anyMatch(InetAddress::isLoopbackAddress)) {
            ownAddresses = interfaces.get();
        }
        return addresses;
    }

    private synchronized void found(String host, AsyncResult<List<InetAddress>> result) {
        pending.remove(host);
        long now = clock.getAsLong();
        CachedName<Throwable> last = known.getOrDefault(host, CachedName.unknown());
        known.put(host, result.succeeded() ? CachedName.found(result.result(), now) : last.failed(result.cause(), now));
    }

    /**
     * Returns the endpoint among {@code ours} that equals the named one, or has the same port and address. If there is
     * none, it returns the named endpoint.
     */
    public Endpoint canonical(Endpoint named, Collection<Endpoint> ours) {
        if (ours.contains(named)) {
            return named;
        }
        Set<InetAddress> there = new HashSet<>(now(named.host()));
        return ours.stream()
                .filter(own -> own.port() == named.port())
                .filter(own -> now(own.host()).stream().anyMatch(there::contains))
                .findFirst()
                .or(() -> onThisMachine(named, ours))
                .orElse(named);
    }

    /**
     * Debian's /etc/hosts gives a machine's own name the address 127.0.1.1, while other machines know its private
     * address.
     */
    private Optional<Endpoint> onThisMachine(Endpoint named, Collection<Endpoint> ours) {
        List<Endpoint> same = ours.stream()
                .filter(own -> own.port() == named.port())
                .filter(own -> areThisMachine(own.host(), named.host()) || areThisMachine(named.host(), own.host()))
                .toList();
        return same.size() == 1 ? Optional.of(same.getFirst()) : Optional.empty();
    }

    private boolean areThisMachine(String name, String other) {
        return !HostName.isAddress(name)
                && now(name).stream().anyMatch(InetAddress::isLoopbackAddress)
                && now(other).stream()
                        .anyMatch(address -> !address.isLoopbackAddress() && ownAddresses.contains(address));
    }

    /** Returns the host's cached addresses without waiting, and starts a lookup if they are missing or old. */
    private List<InetAddress> now(String host) {
        Future<List<InetAddress>> result = of(host);
        return result.succeeded() ? result.result() : List.of();
    }

    /**
     * Returns true if a lookup was answered with "no such name" (EAI_NONAME, EAI_NODATA). The JDK tells that from "no
     * response" only in libc's message.
     */
    public static boolean isDenied(Throwable failure) {
        String message = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
        return failure instanceof UnknownHostException
                && (message.contains("not known") || message.contains("no address associated"));
    }

    /** Strips the brackets from an IPv6 host of a URL, as a resolver needs it. */
    public static String withoutBrackets(String host) {
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }

    /**
     * Returns the address as text without brackets, and without a link-local address's interface, which no URI takes.
     */
    public static String text(InetAddress address) {
        return address.getHostAddress().replaceFirst("%.*", "");
    }
}
