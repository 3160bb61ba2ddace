package org.bolabaden.outrider.alone;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.parsetools.RecordParser;
import java.net.BindException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * One server behind both HAProxies. It has a queue or a rate limit for each, so the clients of one do not affect the
 * other's. Confined to the event loop.
 */
final class AppServer {
    private static final int USUAL_MILLIS = 20;
    private static final int SLOW_MILLIS = 300;
    private static final int POLL_MILLIS = 3_000;
    private static final int BIND_TRIES = 500;

    private final Vertx vertx;
    private final int number;
    private final List<SocketAddress> addresses;
    private final Map<SocketAddress, NetServer> listeners = new HashMap<>();
    private final Map<String, RateLimit.Bucket> bucketsByFrontend = new HashMap<>();
    private Future<?> changed = Future.succeededFuture();
    private Behaviour behaviour = Behaviour.DEAD;
    private Left left = Left.NOTHING;
    private RateLimit limit = RateLimit.NONE;

    /** What has moved away from the first address. */
    enum Left {
        NOTHING,
        CHECK,
        ALL
    }

    /** The first address is the one in haproxy.cfg. */
    AppServer(Vertx vertx, int number, List<SocketAddress> addresses) {
        this.vertx = vertx;
        this.number = number;
        this.addresses = addresses;
    }

    Future<?> become(Behaviour next) {
        behaviour = next;
        return adjustPorts();
    }

    Future<?> leave(Left next) {
        left = next;
        return adjustPorts();
    }

    Future<?> limit(RateLimit next) {
        limit = next;
        return changed;
    }

    /** After a failure to open or close a port, all later results fail too. */
    private Future<?> adjustPorts() {
        changed = changed.compose(
                before -> Future.all(addresses.stream().map(this::adjustPort).toList()));
        return changed;
    }

    private Future<?> adjustPort(SocketAddress address) {
        boolean first = address.equals(addresses.getFirst());
        boolean open = behaviour != Behaviour.DEAD && !(first && left == Left.ALL);
        if (open == listeners.containsKey(address)) {
            return Future.succeededFuture();
        }
        return open
                ? listen(address, first, BIND_TRIES)
                : listeners.remove(address).close();
    }

    /**
     * The kernel frees a port only at the event loop's next turn, and later if a child process is just being started.
     */
    private Future<NetServer> listen(SocketAddress address, boolean first, int tries) {
        return vertx.createNetServer()
                .connectHandler(socket -> accept(socket, first))
                .listen(address)
                .onSuccess(listener -> listeners.put(address, listener))
                .recover(failed -> failed instanceof BindException && tries > 1
                        ? vertx.timer(20).compose(later -> listen(address, first, tries - 1))
                        : Future.failedFuture(new IllegalStateException("cannot listen at " + address, failed)));
    }

    private void accept(NetSocket socket, boolean first) {
        socket.exceptionHandler(reset -> socket.close());
        socket.handler(RecordParser.newDelimited(
                "\r\n\r\n", head -> serve(socket, first, head.toString().toLowerCase(Locale.ROOT))));
    }

    private void serve(NetSocket socket, boolean first, String request) {
        if (behaviour == Behaviour.FROZEN) {
            vertx.setTimer(250, later -> serve(socket, first, request));
        } else if (behaviour == Behaviour.STARTING) {
            respond(socket, request, "503 Starting", "");
        } else if (request.startsWith("options") || request.startsWith("get /health")) {
            boolean fails = behaviour == Behaviour.FAILS_CHECKS || (first && left == Left.CHECK);
            respond(socket, request, fails ? "503 Unavailable" : checkStatus(request), fails ? "" : "ready");
        } else if (behaviour == Behaviour.FAILS_PAGES) {
            respond(socket, request, "500 Error", "");
        } else {
            servePage(socket, request, waitFor(request));
        }
    }

    private void servePage(NetSocket socket, String request, double waitSeconds) {
        if (waitSeconds > 0 && !limit.queues()) {
            respond(socket, request, limit.status() + " " + RateLimit.REASON, "");
            return;
        }
        long millis = Math.round(1000 * waitSeconds) + (behaviour == Behaviour.SLOW ? SLOW_MILLIS : USUAL_MILLIS);
        String head = pageStatus(request) + "\r\n" + (millis >= SLOW_MILLIS ? Outcome.SLOW : Outcome.SERVED).header
                + "\r\n" + Response.SERVER_HEADER + number + "\r\nset-cookie: SESSION=1";
        vertx.setTimer(
                millis + (request.startsWith("get /poll") ? POLL_MILLIS : 0),
                later -> respond(socket, request, head, ""));
    }

    private double waitFor(String request) {
        return request.lines()
                .filter(line -> limit.exists() && line.startsWith("x-forwarded-port"))
                .mapToDouble(frontend -> bucketsByFrontend
                        .computeIfAbsent(frontend, any -> limit.new Bucket())
                        .take())
                .sum();
    }

    private static String checkStatus(String request) {
        if (request.startsWith("get /health/host") && !request.contains("host: app.example.org")) {
            return "404 Not Found";
        }
        return request.startsWith("get /health/login") ? "401 Unauthorized" : "200 OK";
    }

    private static String pageStatus(String request) {
        if (request.startsWith("get /cart")) {
            return "500 Error";
        }
        return request.startsWith("get /broken")
                ? "503 Broken"
                : request.startsWith("get /missing") ? "404 Not Found" : "200 OK";
    }

    private static void respond(NetSocket socket, String request, String head, String body) {
        socket.write("HTTP/1.1 " + head + "\r\ncontent-length: " + body.length() + "\r\n\r\n" + body);
        if (request.contains("http/1.0") || request.contains("connection: close")) {
            socket.close();
        }
    }
}
