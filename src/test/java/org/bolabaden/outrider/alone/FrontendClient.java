package org.bolabaden.outrider.alone;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.core.parsetools.RecordParser;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Sends requests to one frontend, at a fraction of a full HTTP client's CPU time. Confined to the event loop. */
final class FrontendClient {
    private final List<NetClient> sources;
    private final DrawnBackend backend;
    private final int port;
    private final Map<Integer, Deque<NetSocket>> idleBySource = new HashMap<>();
    private final Map<Integer, String> cookies = new HashMap<>();

    /** Each of the sources has an address of its own. */
    FrontendClient(List<NetClient> sources, DrawnBackend backend, int port) {
        this.sources = sources;
        this.backend = backend;
        this.port = port;
    }

    Future<Response> send(Traffic.PageRequest pageRequest) {
        int user = pageRequest.user();
        String cookie = cookies.containsKey(user) ? "Cookie: " + cookies.get(user) + "\r\n" : "";
        String request =
                "GET /" + pageRequest.page() + "/" + user + "?user=" + user + " HTTP/1.1\r\nHost: app.example.org"
                        + "\r\nX-Client: " + user + "\r\nX-Forwarded-Port: " + port + "\r\n" + cookie + "\r\n";
        return send(backend.affinity().readsSource() ? user : 0, request)
                .onSuccess(head -> keepCookie(user, head))
                .map(Response::of)
                .otherwise(Response.NONE);
    }

    private void keepCookie(int user, String head) {
        if (backend.affinity().kind == Affinity.Kind.COOKIE) {
            head.lines()
                    .filter(line ->
                            line.startsWith("set-cookie: " + backend.affinity().cookieName()))
                    .forEach(line -> cookies.put(user, line.split("[ ;]")[1]));
        }
    }

    /** Like a browser, it repeats a request if a kept connection closes without a response. */
    private Future<String> send(int source, String request) {
        Deque<NetSocket> idle = idleBySource.computeIfAbsent(source, any -> new ArrayDeque<>());
        return idle.isEmpty()
                ? connectAndSend(source, request)
                : exchange(idle.pop(), idle, request).recover(closed -> connectAndSend(source, request));
    }

    private Future<String> connectAndSend(int source, String request) {
        return sources.get(source)
                .connect(port, backend.frontAddress())
                .compose(socket -> exchange(socket, idleBySource.get(source), request));
    }

    private Future<String> exchange(NetSocket socket, Deque<NetSocket> idle, String request) {
        Promise<String> response = Promise.promise();
        socket.exceptionHandler(reset -> socket.close());
        socket.closeHandler(closed -> {
            idle.remove(socket);
            response.tryFail("closed");
        });
        socket.handler(RecordParser.newDelimited("\r\n\r\n", bytes -> {
            String head = bytes.toString();
            response.tryComplete(head);
            if (backend.http() && head.contains("content-length: 0") && !head.contains("connection: close")) {
                idle.push(socket);
            } else {
                socket.close();
            }
        }));
        socket.write(request);
        return response.future();
    }
}
