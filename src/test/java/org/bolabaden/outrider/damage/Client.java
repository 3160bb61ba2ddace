package org.bolabaden.outrider.damage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.Callable;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.NamespaceSockets;
import org.bolabaden.outrider.endtoend.rig.ReturningClient;

/**
 * A client or a writing client at one node.
 *
 * @param service Outrider's name for what the client uses
 * @param asksFor the host or port by which the client asks
 * @param attempt returns {@link #SERVED}, or what the client got instead
 */
record Client(FleetNode node, String service, String asksFor, Callable<String> attempt) {
    static final String SERVED = "served";

    /** How the page of each application begins. */
    static final String PAGE = "served by";

    static Client client(Fleet fleet, FleetNode node, String host) {
        ReturningClient client = new ReturningClient(
                fleet, node, ClientRequest.of("https://" + host + "/").loggedIn());
        return new Client(node, host, host, () -> {
            ClientResponse response = client.ask();
            return response.status() == 200 && response.body().startsWith(PAGE) ? SERVED : start(response.toString());
        });
    }

    static Client plainClient(Rig rig, FleetNode node, String service, InetSocketAddress address) {
        return onTheNode(rig, node, service, address, "GET / HTTP/1.0\r\n\r\n", PAGE);
    }

    static Client clientOf(Rig rig, FleetNode node, String host, InetSocketAddress address) {
        String request = "GET / HTTP/1.0\r\nHost: " + host + "\r\n\r\n";
        return new Client(
                node,
                host,
                host,
                onTheNode(rig, node, host, address, request, PAGE + " " + host).attempt());
    }

    static Client writer(Rig rig, FleetNode node, String service, InetSocketAddress address) {
        return onTheNode(rig, node, service, address, "SET key value\r\nQUIT\r\n", "+OK\r\n+OK");
    }

    private static Client onTheNode(
            Rig rig, FleetNode node, String service, InetSocketAddress address, String request, String expected) {
        NamespaceSockets sockets = rig.socketsOf(node);
        return new Client(node, service, Integer.toString(address.getPort()), () -> {
            try (Socket socket = sockets.client().socket()) {
                socket.connect(address);
                socket.getOutputStream().write(request.getBytes(UTF_8));
                String response = new String(socket.getInputStream().readAllBytes(), UTF_8);
                return response.contains(expected) ? SERVED : start(response);
            } catch (IOException failed) {
                return failed.toString();
            }
        });
    }

    private static String start(String response) {
        return "%.70s".formatted(response.lines().findFirst().orElse("closed without an answer"));
    }
}
