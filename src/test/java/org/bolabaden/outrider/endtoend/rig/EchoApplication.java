package org.bolabaden.outrider.endtoend.rig;

import java.net.Socket;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * All containers of a node. Each has an address of its own, as in Docker's bridge network, and answers 200 with lines
 * of {@code name=value}: container, node, method, path, and each header of the request.
 */
public final class EchoApplication implements WebServer.Handler {
    public static final int PORT = 9000;

    /** The path, without its slash, at which a container answers as a {@link StreamApplication}. */
    public static final String WEBSOCKET = "echoing-socket";

    static final String NETWORK = "172.18.0.0/16";

    private final String node;
    private final Map<String, String> addresses = new ConcurrentHashMap<>();
    private final Map<String, String> containers = new ConcurrentHashMap<>();

    EchoApplication(String node) {
        this.node = node;
    }

    public synchronized String url(String container) {
        int number = addresses.size();
        String address =
                addresses.computeIfAbsent(container, _ -> "172.18.%d.%d".formatted(number / 250, number % 250 + 2));
        containers.put(address, container);
        return "http://" + address + ":" + PORT;
    }

    @Override
    public HttpMessage answer(HttpMessage request, Socket connection) {
        if (request.path().equals("/" + WEBSOCKET)) {
            return new StreamApplication().answer(request, connection);
        }
        String container = containers.getOrDefault(connection.getLocalAddress().getHostAddress(), "unnamed");
        StringBuilder text = new StringBuilder("container=" + container + "\nnode=" + node + "\n");
        text.append("method=" + request.method() + "\npath=" + request.path() + "\n");
        request.headers().forEach((name, value) -> text.append(name + "=" + value + "\n"));
        return HttpMessage.answer(200, Map.of("Content-Type", "text/plain"), text.toString());
    }
}
