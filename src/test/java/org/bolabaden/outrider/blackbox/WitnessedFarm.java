package org.bolabaden.outrider.blackbox;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.support.http.PlainHttpServer;

/**
 * Three servers behind a HAProxy, with its log and a client's records. The backend {@code plain} has no retries, and
 * {@code retrying} has.
 */
final class WitnessedFarm implements AutoCloseable {
    final Map<String, Integer> delays = new ConcurrentHashMap<>();
    final Queue<Request> ofClient = new ConcurrentLinkedQueue<>();
    final Queue<Request> ofLog = new ConcurrentLinkedQueue<>();
    final Map<String, Instant> loggedDown = new ConcurrentHashMap<>();
    final HaproxyProcess haproxy;

    private final Map<String, Integer> ports = new ConcurrentHashMap<>();
    private final Map<String, PlainHttpServer> servers = new HashMap<>();
    private final DatagramSocket syslog = new DatagramSocket(0, InetAddress.getLoopbackAddress());
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();

    record Request(Instant ended, String backend, String server, boolean failed, boolean retried, long millis) {}

    WitnessedFarm() throws IOException {
        for (String name : List.of("one", "two", "three")) {
            start(name);
        }
        Thread.startVirtualThread(this::readLog);
        haproxy = HaproxyProcess.of(HaproxyVersion.V2_6)
                .masterWorker()
                .section(backend("plain", 0) + backend("retrying", 3), List.of())
                .start();
        clock.scheduleAtFixedRate(
                () -> Stream.of("plain", "retrying")
                        .forEach(backend -> Thread.startVirtualThread(() -> request(backend))),
                0,
                25,
                TimeUnit.MILLISECONDS);
    }

    private String backend(String name, int retries) {
        return """
        listen %s
          bind 127.0.0.1:%d
          mode http
          balance roundrobin
          retries %d
          option redispatch 1
          log 127.0.0.1:%d format raw local0
          log-format "request %%b %%s %%ST %%rc %%Tr"
          default-server check inter 3s fall 3 rise 2
          server one 127.0.0.1:%d
          server two 127.0.0.1:%d
          server three 127.0.0.1:%d
        """.formatted(name, port(name), retries, syslog.getLocalPort(), port("one"), port("two"), port("three"));
    }

    private int port(String name) {
        return ports.computeIfAbsent(name, _ -> Sidecar.freePort());
    }

    void start(String name) throws IOException {
        PlainHttpServer server = new PlainHttpServer("127.0.0.1", port(name), exchange -> {
            LockSupport.parkNanos(delays.getOrDefault(name, 30) * 1_000_000L);
            exchange.getResponseHeaders().set("Server", name);
            PlainHttpServer.respond(exchange, 200, "");
        });
        servers.put(name, server);
    }

    void kill(String name) {
        servers.remove(name).close();
    }

    private void request(String backend) {
        long began = System.nanoTime();
        String response;
        try (Socket socket = new Socket("127.0.0.1", port(backend))) {
            socket.setSoTimeout(10_000);
            socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        } catch (IOException failed) {
            response = "";
        }
        ofClient.add(new Request(
                Instant.now(),
                backend,
                response.replaceFirst("(?si).*server: (\\w+).*", "$1"),
                !response.contains(" 200 "),
                false,
                (System.nanoTime() - began) / 1_000_000));
    }

    private void readLog() {
        try {
            while (true) {
                DatagramPacket line = new DatagramPacket(new byte[1_024], 1_024);
                syslog.receive(line);
                String[] words = new String(line.getData(), 0, line.getLength(), StandardCharsets.US_ASCII)
                        .strip()
                        .split(" ");
                if (words[0].equals("request")) {
                    ofLog.add(new Request(
                            Instant.now(),
                            words[1],
                            words[2],
                            !words[3].equals("200"),
                            !words[4].equals("0"),
                            Long.parseLong(words[5])));
                } else if (words[0].equals("Server") && words[3].startsWith("DOWN")) {
                    loggedDown.put(words[1], Instant.now());
                }
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    @Override
    public void close() {
        clock.shutdownNow();
        haproxy.close();
        syslog.close();
        servers.values().forEach(server -> server.close());
    }
}
