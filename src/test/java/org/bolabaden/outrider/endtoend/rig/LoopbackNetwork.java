package org.bolabaden.outrider.endtoend.rig;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.support.process.FreePorts;

/** Clients and applications on the test's own loopback, for tests that need no network namespace and no root. */
public final class LoopbackNetwork implements AutoCloseable {
    public static final String ADDRESS = "127.0.0.1";

    private final NamespaceSockets sockets = new NamespaceSockets();
    private final Map<String, Integer> ports = new HashMap<>();
    private final List<WebServer> servers = new ArrayList<>();

    /** A client who comes from that address of 127.0.0.0/8. The caller closes it. */
    public FleetClient client(String from) {
        return new FleetClient(sockets, from);
    }

    /**
     * The port of the application of that name, which is started at the first call. {@link ClientResponse#seen} reads
     * its responses.
     */
    public int application(String name) {
        return ports.computeIfAbsent(name, _ -> serve((request, _) -> echo(name, request)));
    }

    /** Starts any other server, such as a {@link AuthServer}, and returns its port. */
    public int serve(WebServer.Handler handler) {
        int port = FreePorts.next();
        try {
            servers.add(new WebServer(sockets, new InetSocketAddress(ADDRESS, port), handler));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return port;
    }

    private static HttpMessage echo(String name, HttpMessage request) {
        StringBuilder text = new StringBuilder("container=" + name + "\n");
        text.append("method=" + request.method() + "\npath=" + request.path() + "\n");
        request.headers().forEach((header, value) -> text.append(header + "=" + value + "\n"));
        return HttpMessage.answer(200, Map.of("Content-Type", "text/plain", "Server", "echo"), text.toString());
    }

    @Override
    public void close() {
        servers.forEach(WebServer::close);
        sockets.close();
    }
}
