package org.bolabaden.outrider.core.haproxy.socket;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.names.Endpoint;

/** An exchange that opens a new connection for each line, when the {@link SocketQueue} allows it. */
record Connections(SocketKind kind, String name, SocketAddress target, Duration deadline, SocketQueue queue)
        implements RuntimeSocket.SocketExchange {
    private static final Pattern PREFIX = Pattern.compile("(unix|ipv4|ipv6|tcp|tcp4|tcp6)@(.*)");
    private static final Pattern HOST_AND_PORT =
            Pattern.compile("\\[([0-9A-Fa-f:.]+)]:([0-9]{1,5})|([^:/]+):([0-9]{1,5})");
    // Linux allows 108 bytes for a socket's path (sun_path), including the closing zero.
    private static final int MAX_PATH = 107;
    private static final Duration STEP = Duration.ofMillis(10);

    static Connections to(SocketKind kind, String address, Duration deadline) {
        SocketAddress target = target(address);
        return new Connections(kind, kind.title() + " " + address, target, deadline, SocketQueue.of(kind, target));
    }

    private static SocketAddress target(String text) {
        Matcher prefixed = PREFIX.matcher(text);
        String bare = prefixed.matches() ? prefixed.group(2) : text;
        Matcher host = HOST_AND_PORT.matcher(bare);
        if (text.startsWith("unix@") || bare.indexOf('/') >= 0) {
            if (!bare.isEmpty() && bare.length() <= MAX_PATH) {
                return UnixDomainSocketAddress.of(bare);
            }
        } else if (host.matches()) {
            int group = host.group(1) != null ? 1 : 3;
            Endpoint endpoint = new Endpoint(host.group(group), Integer.parseInt(host.group(group + 1)));
            return InetSocketAddress.createUnresolved(endpoint.host(), endpoint.port());
        }
        throw new IllegalArgumentException("not a HAProxy runtime socket: '" + text + "' (a path of at most " + MAX_PATH
                + " bytes, or host:port)");
    }

    @Override
    public String request(String line) throws IOException {
        return String.join("\n", lines(line));
    }

    @Override
    public List<String> lines(String line) throws IOException {
        awaitTurn(false, System.nanoTime());
        return exchange(line, deadline, queue::add);
    }

    @Override
    public List<String> longLines(String line) throws IOException {
        long began = System.nanoTime();
        // This wait needs no deadline, because the thread that has the lock has one.
        queue.longTable().lock();
        try {
            awaitTurn(true, began);
            return exchange(line, deadline, queue::add);
        } finally {
            queue.longTable().unlock();
        }
    }

    @Override
    public Optional<SocketFileDiagnostics> file() {
        return target instanceof UnixDomainSocketAddress unix
                ? Optional.of(new SocketFileDiagnostics(kind, unix.getPath()))
                : Optional.empty();
    }

    private void awaitTurn(boolean isLong, long began) throws IOException {
        for (SocketQueue.Turn turn = queue.turn(isLong); turn != SocketQueue.Turn.GO; turn = queue.turn(isLong)) {
            Duration left = deadline.minusNanos(System.nanoTime() - began);
            if (turn == SocketQueue.Turn.KNOCK) {
                probe(left);
            } else if (left.isPositive()) {
                sleep();
            } else {
                throw SocketRequest.late(name, deadline);
            }
        }
    }

    private void probe(Duration left) throws IOException {
        boolean answered = false;
        try {
            exchange(kind == SocketKind.MASTER ? "show proc" : "show cli level", left, queue::addProbe);
            answered = true;
        } catch (SocketTimeoutException silent) {
            throw SocketRequest.late(name, deadline);
        } finally {
            queue.probed(answered);
        }
    }

    private void sleep() throws IOException {
        try {
            Thread.sleep(STEP);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw SocketRequest.interrupted(name);
        }
    }

    private List<String> exchange(String line, Duration within, Consumer<LateResponse> late) throws IOException {
        // A host's name is looked up anew each time, because a container's address changes.
        SocketAddress to = target instanceof InetSocketAddress host
                ? new InetSocketAddress(host.getHostString(), host.getPort())
                : target;
        OpenResponses.begin();
        try {
            return new SocketRequest(kind, name, within, line)
                    .send(to, (channel, unsent) -> late.accept(LateResponse.finish(channel, unsent)));
        } catch (SocketException refused) {
            throw file().flatMap(file -> file.explain(refused))
                    .<IOException>map(fault -> new SocketMisconfiguration.Found(name, fault, refused))
                    .orElseGet(() -> new IOException(name + ": " + refused.getMessage(), refused));
        } catch (UnresolvedAddressException unknown) {
            throw new IOException("the host of " + name + " does not resolve", unknown);
        } finally {
            OpenResponses.end();
        }
    }
}
