package org.bolabaden.outrider.features.certificates.order.acme;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.tls.PemFiles;
import org.bolabaden.outrider.support.tls.SystemTrustManager;

/** Stands before a Pebble, and gives it the habits of other CAs. */
public final class CaFront implements AutoCloseable {
    public static final String NEW_ACCOUNT = "sign-me-up";
    public static final String NEW_ORDER = "order-plz";
    public static final String FINALIZE = "finalize-order";
    public static final String ORDER = "my-order";

    /** How long the responses to a new order and to its finalization take. */
    public volatile Duration delay = Duration.ZERO;
    /** The status that an order shows while Pebble has completed it; empty for the true one. */
    public volatile Optional<String> completedAs = Optional.empty();
    /** Whether validations seem to go on although Pebble has finished them. */
    public volatile boolean validating;
    /** The status that a failed challenge shows beside its error; empty for the true one. */
    public volatile Optional<String> failedAs = Optional.empty();

    /** Gives the type of the problem with which a request for an account is refused. */
    public volatile Function<JsonNode, Optional<String>> accountPolicy = _ -> Optional.empty();

    private final List<String> posts = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpsServer server;
    private final SSLContext trust;
    private final int pebblePort;

    CaFront(Pki.Issued own, Path ca, int pebblePort) throws IOException, GeneralSecurityException {
        this.pebblePort = pebblePort;
        try {
            trust = SystemTrustManager.context(Optional.of(ca));
        } catch (PemFiles.UnreadableException unreadable) {
            throw new IOException(unreadable);
        }
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(showing(own)));
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
    }

    private static SSLContext showing(Pki.Issued own) throws IOException, GeneralSecurityException {
        Path file = own.key().resolveSibling("front.p12");
        Pki.Programs.run(
                file.getParent(),
                "openssl",
                "pkcs12",
                "-export",
                "-passout",
                "pass:front",
                "-in",
                own.certificate().toString(),
                "-inkey",
                own.key().toString(),
                "-out",
                file.toString());
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream bytes = Files.newInputStream(file)) {
            store.load(bytes, "front".toCharArray());
        }
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, "front".toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        return tls;
    }

    int port() {
        return server.getAddress().getPort();
    }

    /** Counts the requests of that step that have succeeded. */
    public long count(String step) {
        return posts.stream().filter(step::equals).count();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] request = exchange.getRequestBody().readAllBytes();
            String step = exchange.getRequestURI().getPath().split("/", -1)[1];
            Optional<String> problem =
                    step.equals(NEW_ACCOUNT) ? accountPolicy.apply(payload(request)) : Optional.empty();
            if (problem.isPresent()) {
                exchange.getResponseHeaders().set("Content-Type", "application/problem+json");
                send(
                        exchange,
                        400,
                        "{\"type\": \"urn:ietf:params:acme:error:%s\", \"detail\": \"no\"}".formatted(problem.get()));
            } else {
                pass(exchange, request, step);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private static JsonNode payload(byte[] request) throws IOException {
        return JsonTrees.parse(Base64.getUrlDecoder()
                .decode(JsonTrees.parse(request).path("payload").asText()));
    }

    private void pass(HttpExchange exchange, byte[] request, String step) throws IOException, InterruptedException {
        String[] response = askPebble(exchange, request).split("\r\n\r\n", 2);
        int status = Integer.parseInt(response[0].split(" ", 3)[1]);
        response[0]
                .lines()
                .skip(1)
                .map(line -> line.split(": ", 2))
                .filter(header -> !header[0].equals("Content-Length"))
                .forEach(header -> exchange.getResponseHeaders().add(header[0], header[1]));
        if (status < 300) {
            posts.add(step);
            Thread.sleep(step.equals(NEW_ORDER) || step.equals(FINALIZE) ? delay : Duration.ZERO);
        }
        send(exchange, status, status < 300 && response[1].startsWith("{") ? slowed(step, response[1]) : response[1]);
    }

    private String slowed(String step, String body) throws IOException {
        ObjectNode resource = (ObjectNode) JsonTrees.parse(body);
        String status = resource.path("status").asText();
        if (step.equals(ORDER) && status.equals("valid")) {
            completedAs.ifPresent(other -> resource.put("status", other).remove("certificate"));
        } else if (validating && step.equals(ORDER) && status.equals("ready")) {
            resource.put("status", "pending");
        } else if (resource.has("token") && status.equals("invalid")) {
            failedAs.ifPresent(other -> resource.put("status", other));
        }
        return resource.toString();
    }

    // Pebble makes its URLs of the header Host, which the JDK's clients do not let a caller set.
    private String askPebble(HttpExchange exchange, byte[] request) throws IOException {
        try (Socket pebble = trust.getSocketFactory().createSocket("127.0.0.1", pebblePort)) {
            OutputStream out = pebble.getOutputStream();
            out.write(("%s %s HTTP/1.0\r\nHost: 127.0.0.1:%d\r\nUser-Agent: front\r\n"
                            + "Content-Type: application/jose+json\r\nContent-Length: %d\r\n\r\n")
                    .formatted(exchange.getRequestMethod(), exchange.getRequestURI(), port(), request.length)
                    .getBytes(UTF_8));
            out.write(request);
            return new String(pebble.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private static void send(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(UTF_8);
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
