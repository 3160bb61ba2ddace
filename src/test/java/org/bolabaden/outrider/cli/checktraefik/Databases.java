package org.bolabaden.outrider.cli.checktraefik;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The ports of databases on the three nodes. Redis is a real one; PostgreSQL and MySQL are what a proxy sees of them:
 * sessions that last, in which each line is answered, here with the node's name.
 */
final class Databases implements AutoCloseable {
    private static final List<Integer> PORTS = List.of(15433, 13307);

    private final List<ServerSocket> listening = new ArrayList<>();

    Databases(Loopback network, Programs programs) throws IOException {
        for (int node = 1; node <= 3; node++) {
            String address = network.translate("10.8.0." + node);
            for (int port : PORTS) {
                listen("node" + node, address, port);
            }
            List<String> redis = new ArrayList<>(List.of("redis-server", "--bind", address, "--port", "16380"));
            redis.addAll(List.of("--save", "", "--protected-mode", "no", "--dbfilename", address + ".rdb"));
            if (node > 1) {
                redis.addAll(List.of("--replicaof", network.translate("10.8.0.1"), "16380"));
            }
            programs.start(redis.toArray(String[]::new));
        }
    }

    private void listen(String name, String address, int port) throws IOException {
        ServerSocket socket = new ServerSocket(port, 100, InetAddress.getByName(address));
        listening.add(socket);
        Thread.ofVirtual().start(() -> {
            while (!socket.isClosed()) {
                try {
                    Socket client = socket.accept();
                    Thread.ofVirtual().start(() -> answer(client, name));
                } catch (IOException closed) {
                    return;
                }
            }
        });
    }

    private static void answer(Socket client, String name) {
        try (client;
                var in =
                        new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII))) {
            while (in.readLine() != null) {
                client.getOutputStream().write((name + "\r\n").getBytes(StandardCharsets.US_ASCII));
            }
        } catch (IOException gone) {
            // As if it had closed.
        }
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket socket : listening) {
            socket.close();
        }
    }
}
