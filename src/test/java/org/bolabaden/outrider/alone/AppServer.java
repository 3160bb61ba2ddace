package org.bolabaden.outrider.alone;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.parsetools.RecordParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** One server behind both HAProxies. It has no queue, so the clients of one do not affect the other's. Confined to the event loop. */
final class AppServer {
    private static final int USUAL_MILLIS = 20;
    private static final int SLOW_MILLIS = 300;

    private final Vertx vertx;
    private final String address;
    private final List<Integer> ports;
    private final List<NetServer> listeners = new ArrayList<>();
    private Future<?> changed = Future.succeededFuture();
    private Behaviour behaviour = Behaviour.DEAD;

    AppServer(Vertx vertx, String address, List<Integer> ports) {
        this.vertx = vertx;
        this.address = address;
        this.ports = ports;
    }

    /** After a failure to open or close a port, all later results fail too. */
    Future<?> become(Behaviour next) {
        if ((behaviour == Behaviour.DEAD) != (next == Behaviour.DEAD)) {
            changed = changed.compose(before -> next == Behaviour.DEAD ? close() : listen());
        }
        behaviour = next;
        return changed;
    }

    private Future<Void> listen() {
        listeners.clear();
        return Future.all(ports.stream()
                        .map(port -> vertx.createNetServer()
                                .connectHandler(this::accept)
                                .listen(port, address)
                                .onSuccess(listeners::add))
                        .toList())
                .mapEmpty();
    }

    private Future<Void> close() {
        // The kernel frees a port only at the event loop's next turn.
        return Future.all(listeners.stream().map(NetServer::close).toList()).compose(closed -> vertx.timer(5));
    }

    private void accept(NetSocket socket) {
        socket.exceptionHandler(reset -> socket.close());
        socket.handler(RecordParser.newDelimited(
                "\r\n\r\n", head -> serve(socket, head.toString().toLowerCase(Locale.ROOT))));
    }

    private void serve(NetSocket socket, String request) {
        if (behaviour == Behaviour.FROZEN) {
            vertx.setTimer(250, later -> serve(socket, request));
        } else if (behaviour == Behaviour.STARTING) {
            respond(socket, request, "503 Starting", "");
        } else if (request.startsWith("options") || request.startsWith("get /health")) {
            boolean fails = behaviour == Behaviour.FAILS_CHECKS;
            respond(socket, request, fails ? "503 Unavailable" : checkStatus(request), fails ? "" : "ready");
        } else if (behaviour == Behaviour.FAILS_PAGES) {
            respond(socket, request, "500 Error", "");
        } else {
            boolean slow = behaviour == Behaviour.SLOW;
            String status = pageStatus(request) + "\r\n" + (slow ? Outcome.SLOW : Outcome.SERVED).header;
            vertx.setTimer(slow ? SLOW_MILLIS : USUAL_MILLIS, later -> respond(socket, request, status, ""));
        }
    }

    private static String checkStatus(String request) {
        if (request.startsWith("get /health/host") && !request.contains("host: app.example.org")) {
            return "404 Not Found";
        }
        return request.startsWith("get /health/login") ? "401 Unauthorized" : "200 OK";
    }

    private static String pageStatus(String request) {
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
