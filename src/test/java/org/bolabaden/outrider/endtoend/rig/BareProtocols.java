package org.bolabaden.outrider.endtoend.rig;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

/**
 * Servers and clients for what is not HTTP: a TCP server that speaks first, as a mail server does, and a UDP server
 * that echoes.
 */
public final class BareProtocols implements AutoCloseable {
    public static final int GREETING_PORT = 2525;
    public static final int UDP_PORT = 5353;
    public static final String GREETING = "220 ready";

    private static final int TIMEOUT_MILLIS = 3000;

    private final NamespaceSockets clients;
    private final List<Closeable> servers = new ArrayList<>();

    /** Starts both servers at all addresses of each node. */
    public BareProtocols(Fleet fleet) throws IOException {
        clients = new NamespaceSockets(fleet.network().file(Fleet.CLIENTS));
        for (FleetNode node : fleet.nodes()) {
            try (NamespaceSockets sockets = new NamespaceSockets(fleet.network().file(node.name()))) {
                ServerSocketChannel tcp = sockets.server().bind(new InetSocketAddress(GREETING_PORT));
                DatagramChannel udp = sockets.datagram().bind(new InetSocketAddress(UDP_PORT));
                servers.addAll(List.of(tcp, udp));
                Thread.startVirtualThread(() -> greet(tcp));
                Thread.startVirtualThread(() -> echo(udp));
            }
        }
    }

    /** What a stranger reads at that port of the node before he has sent a byte, or the error. */
    public String greetingAt(FleetNode node, int port) {
        try (Socket socket = clients.client().socket()) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.connect(new InetSocketAddress(node.publicAddress(), port), TIMEOUT_MILLIS);
            return new String(socket.getInputStream().readNBytes(GREETING.length()), US_ASCII);
        } catch (IOException failed) {
            return failed.toString();
        }
    }

    /** What a user of the LAN gets back for a datagram with that text, or the error. */
    public String echoAt(FleetNode node, int port, String text) {
        try (DatagramSocket socket = clients.datagram().socket()) {
            DatagramPacket packet = new DatagramPacket(text.getBytes(US_ASCII), text.length());
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.connect(new InetSocketAddress(node.privateAddress(), port));
            socket.send(packet);
            socket.receive(packet);
            return new String(packet.getData(), 0, packet.getLength(), US_ASCII);
        } catch (IOException failed) {
            return failed.toString();
        }
    }

    private static void greet(ServerSocketChannel server) {
        while (server.isOpen()) {
            try (SocketChannel connection = server.accept()) {
                connection.write(US_ASCII.encode(GREETING));
            } catch (IOException gone) {
                // The client has left, or the server was stopped.
            }
        }
    }

    private static void echo(DatagramChannel server) {
        while (server.isOpen()) {
            try {
                ByteBuffer bytes = ByteBuffer.allocate(512);
                SocketAddress client = server.receive(bytes);
                server.send(bytes.flip(), client);
            } catch (IOException gone) {
                // The client has left, or the server was stopped.
            }
        }
    }

    @Override
    public void close() throws IOException {
        clients.close();
        for (Closeable server : servers) {
            server.close();
        }
    }
}
