package org.bolabaden.outrider.blackbox;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/** An HTTP client of a frontend. Each request uses a new connection. */
final class Client {
    private final int port;
    private final String host;

    Client(int port) {
        this(port, "test");
    }

    Client(int port, String host) {
        this.port = port;
        this.host = host;
    }

    /** The first line of the body, or the status line when it is not 200, or {@code failed: …}. */
    String ask() {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress("127.0.0.1", port), 5_000);
            socket.setSoTimeout(5_000);
            socket.getOutputStream()
                    .write(("GET / HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            if (!response.startsWith("HTTP/1.1 200")) {
                return response.isEmpty()
                        ? "failed: empty answer"
                        : response.lines().findFirst().orElse("");
            }
            return response.substring(response.indexOf("\r\n\r\n") + 4).strip();
        } catch (IOException failed) {
            return "failed: " + failed.getMessage();
        }
    }

    /** Sends that many requests, and counts each distinct answer. */
    Map<String, Integer> ask(int times) {
        Map<String, Integer> responses = new TreeMap<>();
        for (int i = 0; i < times; i++) {
            responses.merge(ask(), 1, Integer::sum);
        }
        return responses;
    }

    Set<String> answerers(int times) {
        return new TreeSet<>(ask(times).keySet());
    }

    /** A steady load from four threads, until it is closed. */
    Load load() {
        return new Load(4, 0);
    }

    /** Sends requests from one thread with that pause between them, until the load is closed. */
    Load every(long pauseMillis) {
        return new Load(1, pauseMillis);
    }

    /** Sends requests in the background and counts their responses. */
    final class Load implements AutoCloseable {
        private final Map<String, LongAdder> answers = new ConcurrentHashMap<>();
        private final Thread[] threads;
        private final long pauseMillis;
        private volatile boolean stopped;

        private Load(int clients, long pauseMillis) {
            this.threads = new Thread[clients];
            this.pauseMillis = pauseMillis;
            for (int i = 0; i < threads.length; i++) {
                threads[i] = Thread.ofPlatform().daemon().start(this::work);
            }
        }

        private void work() {
            while (!stopped) {
                answers.computeIfAbsent(ask(), response -> new LongAdder()).increment();
                LockSupport.parkNanos(pauseMillis * 1_000_000);
            }
        }

        long requests() {
            return answers.values().stream().mapToLong(LongAdder::sum).sum();
        }

        /** Counts the requests that none of these backends answered, grouped by result. */
        Map<String, Long> failures(Set<String> backends) {
            Map<String, Long> failures = new TreeMap<>();
            answers.forEach((response, count) -> {
                if (!backends.contains(response)) {
                    failures.put(response, count.sum());
                }
            });
            return failures;
        }

        @Override
        public void close() {
            stop();
        }

        /** Stops sending, and waits for the requests in flight. */
        void stop() {
            stopped = true;
            for (Thread thread : threads) {
                try {
                    thread.join(10_000);
                } catch (InterruptedException interrupted) {
                    throw new AssertionError(interrupted);
                }
            }
        }
    }
}
