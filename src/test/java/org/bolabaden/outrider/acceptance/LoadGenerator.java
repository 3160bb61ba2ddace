package org.bolabaden.outrider.acceptance;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Hashtable;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import javax.naming.NamingException;
import javax.naming.directory.Attributes;
import javax.naming.directory.InitialDirContext;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/**
 * Simulates the public, as a separate program on its own host. It requests sites and writes to Redis at a steady rate,
 * whatever the responses. It prints each result on standard output in the format that {@link Request} parses.
 *
 * <p>It does no more than a browser: it takes the addresses from DNS, tries the next one if it cannot connect, and
 * accepts any response once connected. It repeats a request only if a kept connection turns out to be closed.
 */
final class LoadGenerator {
    static final long WRITE_EVERY_MILLIS = 50;
    private static final long LOOKED_UP_EVERY_MILLIS = 5_000;
    private static final int CONNECT_MILLIS = 1_000;
    // A client's timeout for a page.
    private static final int ANSWER_MILLIS = 10_000;

    // With this many keep-alive requests pending, new ones are skipped: a slow machine gets less load, not a growing
    // queue.
    private static final int MAX_KEPT = 50;

    private final Semaphore clients = new Semaphore(MAX_KEPT);
    private final Queue<KeptConnection> idle = new ConcurrentLinkedQueue<>();
    private final AtomicReference<List<String>> addresses = new AtomicReference<>(List.of());
    private final String dns;
    private final LoadRequests requests;
    private final SSLSocketFactory tls;
    private final PrintStream out;

    private LoadGenerator(String dns, LoadRequests requests, SSLSocketFactory tls, PrintStream out) {
        this.dns = dns;
        this.requests = requests;
        this.tls = tls;
        this.out = out;
    }

    /**
     * Runs until it is killed.
     *
     * @param arguments the name server, the file with the root that is trusted, and the {@link LoadRequests}
     */
    public static void main(String... arguments) throws Exception {
        AmazonCorrettoCryptoProvider.install();
        LoadRequests requests = LoadRequests.of(List.of(arguments).subList(2, arguments.length));
        LoadGenerator all = new LoadGenerator(arguments[0], requests, trusting(arguments[1]), System.out);
        all.lookUp();
        Thread.ofVirtual().start(all::keepLookingUp);
        if (requests.redis() != 0) {
            Thread.ofVirtual().start(all::keepWriting);
        }
        all.keepAsking();
    }

    private static SSLSocketFactory trusting(String root) throws GeneralSecurityException, IOException {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        try (InputStream in = new FileInputStream(root)) {
            trusted.setCertificateEntry(
                    "root", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context.getSocketFactory();
    }

    private void keepAsking() throws InterruptedException {
        long next = System.nanoTime();
        for (long number = 0; ; number++) {
            String url = requests.urls().get((int) (number % requests.urls().size()));
            Thread.ofVirtual().start(() -> request(url));
            next += requests.every().toNanos();
            Thread.sleep(Math.max(0, (next - System.nanoTime()) / 1_000_000));
        }
    }

    private void keepLookingUp() {
        while (true) {
            try {
                Thread.sleep(LOOKED_UP_EVERY_MILLIS);
                lookUp();
            } catch (NamingException keepsTheLastAnswer) {
                // Keep the last addresses, as a resolver does within the TTL.
            } catch (InterruptedException stopped) {
                return;
            }
        }
    }

    private void lookUp() throws NamingException {
        Hashtable<String, String> environment = new Hashtable<>();
        environment.put("java.naming.factory.initial", "com.sun.jndi.dns.DnsContextFactory");
        environment.put("java.naming.provider.url", "dns://" + dns);
        InitialDirContext context = new InitialDirContext(environment);
        try {
            Attributes found = context.getAttributes(requests.domain(), new String[] {"A"});
            List<String> all = new ArrayList<>();
            found.get("A").getAll().asIterator().forEachRemaining(one -> all.add(one.toString()));
            addresses.set(List.copyOf(all));
        } finally {
            context.close();
        }
    }

    private List<String> inSomeOrder() {
        List<String> order = new ArrayList<>(addresses.get());
        Collections.shuffle(order);
        return order;
    }

    private void request(String url) {
        if (!requests.keeping()) {
            ask(url);
            return;
        }
        if (!clients.tryAcquire()) {
            return;
        }
        try {
            ask(url);
        } finally {
            clients.release();
        }
    }

    private void ask(String url) {
        String scheme = url.substring(0, url.indexOf(':'));
        String host = url.substring(url.lastIndexOf('/') + 1);
        long began = System.currentTimeMillis();
        for (KeptConnection kept = idle.poll(); kept != null; kept = idle.poll()) {
            Optional<String> outcome = kept.ask();
            if (outcome.isPresent()) {
                told(began, url, kept.address(), 0, outcome.get());
                keep(kept);
                return;
            }
        }
        int refused = 0;
        List<String> order = inSomeOrder();
        // With no other address to try, a new client goes on waiting for the one that it has.
        int timeout = order.size() == 1 && !requests.keeping() ? ANSWER_MILLIS : CONNECT_MILLIS;
        for (String address : order) {
            Socket socket = new Socket();
            try {
                socket.connect(new InetSocketAddress(address, scheme.equals("https") ? 443 : 80), timeout);
                socket.setSoTimeout(ANSWER_MILLIS);
            } catch (IOException notConnected) {
                refused++;
                continue;
            }
            // answer() closes the socket; begin() keeps it for the next request.
            told(
                    began,
                    url,
                    address,
                    refused,
                    requests.keeping() ? begin(address, socket, host) : answer(socket, scheme, host));
            return;
        }
        told(began, url, "nobody", refused, "no_connection");
    }

    /** Sends the first request of a keep-alive connection, and returns its outcome. */
    private String begin(String address, Socket connected, String host) {
        try {
            KeptConnection kept = new KeptConnection(address, host, secured(connected, host));
            String outcome = kept.ask().orElse("cut");
            keep(kept);
            return outcome;
        } catch (IOException cut) {
            return "cut:" + cut.getClass().getSimpleName();
        }
    }

    private void keep(KeptConnection kept) {
        if (kept.isOpen()) {
            idle.add(kept);
        }
    }

    /** Sends one request and closes the socket. Returns the status and the serving node, or how the request failed. */
    private String answer(Socket connected, String scheme, String host) {
        try (Socket socket = scheme.equals("https") ? secured(connected, host) : connected) {
            socket.getOutputStream()
                    .write(("GET / HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!response.startsWith("HTTP/1.1 ")) {
                return "cut";
            }
            String body = response.substring(response.indexOf("\r\n\r\n") + 4).strip();
            return response.substring(9, 12) + (body.startsWith("served by ") ? ":" + body.substring(10) : "");
        } catch (IOException cut) {
            return "cut:" + cut.getClass().getSimpleName();
        }
    }

    private Socket secured(Socket connected, String host) throws IOException {
        SSLSocket secured = (SSLSocket) tls.createSocket(connected, host, 443, true);
        var parameters = secured.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        // With its default groups the JDK computes two keys for each handshake.
        parameters.setNamedGroups(new String[] {"x25519"});
        secured.setSSLParameters(parameters);
        secured.startHandshake();
        return secured;
    }

    /** One client of Redis that keeps its connection, and asks the next node when it is cut. */
    private void keepWriting() {
        long number = 0;
        while (true) {
            for (String address : inSomeOrder()) {
                number = writeThrough(address, number);
            }
        }
    }

    private long writeThrough(String address, long first) {
        long number = first;
        long began = System.currentTimeMillis();
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, requests.redis()), CONNECT_MILLIS);
            socket.setSoTimeout(CONNECT_MILLIS);
            socket.setTcpNoDelay(true);
            if (!requests.password().isEmpty()) {
                call(socket, "AUTH", requests.password());
            }
            while (true) {
                number++;
                began = System.currentTimeMillis();
                String reply = write(socket, number);
                told(began, "redis:" + number, address, 0, reply);
                Thread.sleep(WRITE_EVERY_MILLIS);
                if (!reply.equals("OK")) {
                    return number;
                }
            }
        } catch (IOException cut) {
            told(began, "redis:" + number, address, 0, "cut");
        } catch (InterruptedException stopped) {
            throw new IllegalStateException(stopped);
        }
        pause();
        return number;
    }

    private static void pause() {
        try {
            Thread.sleep(WRITE_EVERY_MILLIS);
        } catch (InterruptedException stopped) {
            throw new IllegalStateException(stopped);
        }
    }

    private static String write(Socket socket, long number) throws IOException {
        String reply = call(socket, "ZADD", "writes", Long.toString(number), Long.toString(number));
        return reply.startsWith(":") ? "OK" : reply.split(" ", 2)[0];
    }

    private static String call(Socket socket, String... words) throws IOException {
        StringBuilder request = new StringBuilder("*" + words.length + "\r\n");
        for (String word : words) {
            request.append("$%d\r\n%s\r\n".formatted(word.length(), word));
        }
        socket.getOutputStream().write(request.toString().getBytes(StandardCharsets.US_ASCII));
        StringBuilder line = new StringBuilder();
        for (int next = socket.getInputStream().read();
                next != '\n';
                next = socket.getInputStream().read()) {
            if (next < 0) {
                throw new IOException("closed");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    private void told(long began, String asked, String address, int refused, String outcome) {
        long took = System.currentTimeMillis() - began;
        synchronized (out) {
            out.println(began + " " + took + " " + asked + " " + address + " " + refused + " " + outcome);
        }
    }
}
