package org.bolabaden.outrider.support.names;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLException;

/**
 * Connects a client of Vert.x by whichever address of a name answers first (RFC 8305). The next address is tried as
 * soon as an attempt fails or has had its head start, and earlier attempts go on meanwhile.
 * {@link BlockingHappyEyeballs} does the same for a thread that may block.
 */
final class HappyEyeballsConnector<T> {
    /** How long an attempt runs alone, as RFC 8305 recommends. */
    static final Duration HEAD_START = Duration.ofMillis(250);

    // A name server can return thousands of addresses, and each attempt takes a descriptor.
    private static final int MAX_ADDRESSES = 16;

    private final List<InetAddress> addresses;
    private final Function<InetAddress, Future<T>> connect;
    private final Consumer<T> close;
    private final Promise<Won<T>> winner = Promise.promise();
    private final List<Throwable> failures = new ArrayList<>();

    /** The first connection, and the address that gave it. */
    record Won<C>(InetAddress address, C connection) {}

    private HappyEyeballsConnector(
            List<InetAddress> addresses, Function<InetAddress, Future<T>> connect, Consumer<T> close) {
        this.addresses = addresses;
        this.connect = connect;
        this.close = close;
    }

    /**
     * Tries the addresses in their order, and fails once all have failed.
     *
     * @param close gets the connections that come too late
     */
    static <C> Future<Won<C>> run(
            List<InetAddress> addresses, Function<InetAddress, Future<C>> connect, Consumer<C> close) {
        HappyEyeballsConnector<C> race = new HappyEyeballsConnector<>(addresses, connect, close);
        race.attempt(0);
        return race.winner.future();
    }

    /** Sorts a name's addresses: first the one that answered last time, and then IPv4 and IPv6 in turn. */
    static List<InetAddress> order(List<InetAddress> addresses, Optional<InetAddress> lastGood) {
        InetAddress first = lastGood.filter(addresses::contains).orElse(addresses.getFirst());
        Deque<InetAddress> same = new ArrayDeque<>(List.of(first));
        Deque<InetAddress> other = new ArrayDeque<>();
        addresses.stream()
                .distinct()
                .filter(one -> !one.equals(first))
                .forEach(one ->
                        ((one instanceof Inet4Address) == (first instanceof Inet4Address) ? same : other).add(one));
        List<InetAddress> ordered = new ArrayList<>();
        while (ordered.size() < MAX_ADDRESSES && !(same.isEmpty() && other.isEmpty())) {
            Optional.ofNullable(same.poll()).ifPresent(ordered::add);
            Optional.ofNullable(other.poll()).ifPresent(ordered::add);
        }
        return ordered;
    }

    private void attempt(int index) {
        if (winner.future().isComplete()) {
            return;
        }
        InetAddress address = addresses.get(index);
        // The timer belongs to the attempt's own context, so that all attempts run on one event loop.
        Future<T> attempt = begin(address);
        attempt.onComplete(done -> ended(address, done));
        if (index + 1 < addresses.size()) {
            attempt.timeout(HEAD_START.toMillis(), TimeUnit.MILLISECONDS).onFailure(slowOrFailed -> attempt(index + 1));
        }
    }

    private Future<T> begin(InetAddress address) {
        try {
            return connect.apply(address);
        } catch (RuntimeException closed) {
            return Future.failedFuture(closed);
        }
    }

    private void ended(InetAddress address, AsyncResult<T> done) {
        if (done.succeeded()) {
            if (!winner.tryComplete(new Won<>(address, done.result()))) {
                close.accept(done.result());
            }
            return;
        }
        failed(done.cause()).ifPresent(winner::tryFail);
    }

    /** Returns what to report once all attempts have failed: a refused certificate, or else the first failure. */
    private synchronized Optional<Throwable> failed(Throwable cause) {
        failures.add(cause);
        return failures.size() < addresses.size()
                ? Optional.empty()
                : Optional.of(failures.stream()
                        .filter(SSLException.class::isInstance)
                        .findFirst()
                        .orElse(failures.getFirst()));
    }
}
