package org.bolabaden.outrider.support.names;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Opens a blocking TCP connection by whichever address of a name answers first, in the manner of
 * {@link HappyEyeballsConnector}.
 */
public final class BlockingHappyEyeballs {
    private final Deque<InetAddress> untried;
    private final int port;
    private final List<SocketChannel> attempts = new ArrayList<>();
    private Optional<Exception> failure = Optional.empty();
    private Deadline next = Deadline.now();

    private BlockingHappyEyeballs(List<InetAddress> addresses, int port) {
        this.untried = new ArrayDeque<>(addresses);
        this.port = port;
    }

    /**
     * Looks the host up and connects. An interrupt of the thread that uses the socket closes it.
     *
     * @param lastGood the address to try first, if the host still has it
     * @throws java.net.UnknownHostException if the host has no address
     * @throws ConnectException if every address has failed
     * @throws SocketTimeoutException if no address has answered in time
     */
    public static Socket connect(String host, int port, Optional<InetAddress> lastGood, Deadline deadline)
            throws IOException {
        return connect(HappyEyeballsConnector.order(List.of(InetAddress.getAllByName(host)), lastGood), port, deadline);
    }

    static Socket connect(List<InetAddress> addresses, int port, Deadline deadline) throws IOException {
        BlockingHappyEyeballs race = new BlockingHappyEyeballs(addresses, port);
        try {
            SocketChannel winner;
            try (Selector selector = Selector.open()) {
                winner = race.run(selector, deadline);
            }
            winner.configureBlocking(true);
            race.attempts.remove(winner);
            return winner.socket();
        } finally {
            for (SocketChannel loser : race.attempts) {
                loser.close();
            }
        }
    }

    private SocketChannel run(Selector selector, Deadline deadline) throws IOException {
        while (true) {
            if (!untried.isEmpty() && next.hasPassed()) {
                begin(untried.remove(), selector);
            }
            for (SocketChannel attempt : List.copyOf(attempts)) {
                if (isConnected(attempt)) {
                    return attempt;
                }
            }
            failIfOver(deadline);
            Duration wait = untried.isEmpty() ? deadline.remaining() : next.remaining();
            selector.select(ready -> {}, Math.max(1, wait.toMillis()));
        }
    }

    private void failIfOver(Deadline deadline) throws IOException {
        if (attempts.isEmpty() && untried.isEmpty()) {
            throw new ConnectException(failure.flatMap(cause -> Optional.ofNullable(cause.getMessage()))
                    .orElse("Network is unreachable"));
        }
        if (deadline.hasPassed()) {
            throw new SocketTimeoutException("Connect timed out");
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted");
        }
    }

    private void begin(InetAddress address, Selector selector) throws IOException {
        SocketChannel attempt = SocketChannel.open();
        attempts.add(attempt);
        next = Deadline.after(HappyEyeballsConnector.HEAD_START);
        try {
            attempt.configureBlocking(false).register(selector, SelectionKey.OP_CONNECT);
            attempt.connect(new InetSocketAddress(address, port));
        } catch (IOException | UnsupportedAddressTypeException unreachable) {
            failed(attempt, unreachable);
        }
    }

    private boolean isConnected(SocketChannel attempt) throws IOException {
        try {
            return attempt.finishConnect();
        } catch (IOException refused) {
            failed(attempt, refused);
            return false;
        }
    }

    private void failed(SocketChannel attempt, Exception cause) throws IOException {
        failure = failure.or(() -> Optional.of(cause));
        next = Deadline.now();
        attempts.remove(attempt);
        attempt.close();
    }
}
