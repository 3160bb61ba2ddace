package org.bolabaden.outrider.core.haproxy;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** An echo server on loopback that records what it receives. It can start in a state in which connecting hangs. */
public final class TcpServer implements AutoCloseable {
    private final ServerSocket listening;
    private final List<SocketChannel> fillers = new ArrayList<>();
    private final List<Socket> accepted = new CopyOnWriteArrayList<>();
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();

    private TcpServer(int backlog) throws IOException {
        listening = new ServerSocket(0, backlog, InetAddress.getLoopbackAddress());
    }

    public static TcpServer echo() throws IOException {
        TcpServer server = new TcpServer(100);
        server.open();
        return server;
    }

    /** Returns a server whose connections the kernel completes, and which neither reads nor closes them. */
    public static TcpServer frozen() throws IOException {
        return new TcpServer(100);
    }

    /** Closes the client once its connection has arrived, waits until that shows here, and keeps this end open. */
    public void isHungUpOnBy(TcpClient client) throws IOException {
        client.send("x");
        listening.setSoTimeout(30_000);
        Socket session = listening.accept();
        accepted.add(session);
        session.setSoTimeout(30_000);
        session.getInputStream().readNBytes(1);
        client.close();
        session.getInputStream().readAllBytes();
    }

    /** Returns a server with a full backlog: the kernel drops connection attempts until {@link #open}. */
    public static TcpServer stuck() throws IOException {
        TcpServer server = new TcpServer(1);
        for (int i = 0; i < 5; i++) {
            SocketChannel filler = SocketChannel.open();
            filler.configureBlocking(false);
            filler.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
            server.fillers.add(filler);
        }
        return server;
    }

    /** Accepts everybody from now on. */
    public void open() {
        Thread.ofVirtual().start(() -> {
            while (!listening.isClosed()) {
                try {
                    Socket client = listening.accept();
                    accepted.add(client);
                    Thread.ofVirtual().start(() -> echo(client));
                } catch (IOException closed) {
                    return;
                }
            }
        });
    }

    private void echo(Socket client) {
        byte[] chunk = new byte[1_000];
        try (client) {
            for (int n = client.getInputStream().read(chunk);
                    n >= 0;
                    n = client.getInputStream().read(chunk)) {
                synchronized (received) {
                    received.write(chunk, 0, n);
                }
                client.getOutputStream().write(chunk, 0, n);
            }
        } catch (IOException gone) {
            // As if it had closed.
        }
    }

    /** Closes its port and goes on with its sessions, as a program does that stops gracefully. */
    public void stopListening() throws IOException {
        listening.close();
    }

    public int port() {
        return listening.getLocalPort();
    }

    /** All that anybody has sent. */
    public String received() {
        synchronized (received) {
            return received.toString(US_ASCII);
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
        for (SocketChannel filler : fillers) {
            filler.close();
        }
        for (Socket client : accepted) {
            client.close();
        }
    }
}
