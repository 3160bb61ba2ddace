package org.bolabaden.outrider.features.fleet.traefik;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.Assumptions;

/**
 * A real Traefik with a file provider, on free loopback ports. Closing stops it and deletes its files.
 *
 * <p>{@code .ci/traefik} fetches the program. Without it the tests are skipped; with {@code CI=true} they fail.
 */
public final class TraefikProcess implements AutoCloseable {
    private static final String VERSION = "3.6";
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path directory;
    private final Map<String, Integer> ports;
    private final int apiPort = FreePorts.next();
    private final HttpClient http = HttpClient.newHttpClient();
    private final Process process;

    private TraefikProcess(Builder builder) throws IOException {
        Path program = program();
        directory = Files.createTempDirectory("traefik");
        ports = Map.copyOf(builder.ports);
        Files.createDirectory(provided());
        builder.files.forEach(this::write);
        if (builder.oftenChanged) {
            giveCertificate();
        }
        Path settings = Files.writeString(directory.resolve("traefik.yaml"), settings(builder));
        ProcessBuilder command = new ProcessBuilder(program.toString(), "--configfile=" + settings)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("out.log").toFile());
        command.environment().putAll(builder.environment);
        process = command.start();
        Awaitility.await("Traefik's first configuration")
                .atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(20))
                .ignoreException(UncheckedIOException.class)
                .until(() -> !process.isAlive() || hasStarted());
        if (!process.isAlive()) {
            throw new IOException("Traefik did not start: " + Files.readString(directory.resolve("out.log")));
        }
    }

    /**
     * Traefik listens before it has started, and its API answers only afterwards. In between it reads its directory,
     * and a slow first reading replaces that of a file written meanwhile. It may also generate an RSA key, which takes
     * seconds on a busy machine.
     */
    private boolean hasStarted() {
        return accepts(apiPort) && api("overview").has("http");
    }

    /** Returns Traefik's executable. If it is missing, the test is skipped, or fails with CI=true. */
    public static Path program() {
        Path program = Optional.ofNullable(System.getProperty("outrider.traefik"))
                .map(Path::of)
                .orElse(Debian.cache().resolve("traefik").resolve(VERSION).resolve("traefik"));
        boolean there = Files.isExecutable(program);
        if (!there && "true".equals(System.getenv("CI"))) {
            throw new IllegalStateException("Traefik " + VERSION + " is absent: run .ci/traefik");
        }
        Assumptions.assumeTrue(there, "Traefik " + VERSION + " is absent: run .ci/traefik");
        return program;
    }

    /** A Traefik with the entry point {@code web}. */
    public static Builder traefik() {
        return new Builder().entryPoint("web");
    }

    /** The settings that Traefik starts with. */
    public static final class Builder {
        private final Map<String, Integer> ports = new LinkedHashMap<>();
        private final Map<String, String> files = new LinkedHashMap<>();
        private Duration throttle = Duration.ofMillis(100);
        private final Map<String, String> environment = new LinkedHashMap<>();
        private String more = "";
        private final Map<String, String> options = new LinkedHashMap<>();
        private boolean rest;
        private boolean oftenChanged;

        private Builder() {}

        /** A further entry point on a free port. */
        public Builder entryPoint(String name) {
            return entryPoint(name, FreePorts.next());
        }

        public Builder entryPoint(String name, int port) {
            ports.put(name, port);
            return this;
        }

        /** Further keys of an entry point, such as {@code allowACMEByPass: true}. */
        public Builder options(String entryPoint, String keys) {
            options.put(entryPoint, ", " + keys);
            return this;
        }

        /**
         * Adds a default certificate. Without one, Traefik generates an RSA key at each change, which is most of its
         * work.
         */
        public Builder oftenChanged() {
            oftenChanged = true;
            return this;
        }

        /** Enables the REST provider, for {@link TraefikProcess#put}. */
        public Builder rest() {
            rest = true;
            return this;
        }

        /** Sets how long Traefik waits for further changes before it applies a new configuration. */
        public Builder throttle(Duration other) {
            throttle = other;
            return this;
        }

        /** A variable of its environment. */
        public Builder environment(String name, String value) {
            environment.put(name, value);
            return this;
        }

        /** Further lines of the static configuration. */
        public Builder settings(String lines) {
            more = lines;
            return this;
        }

        /** A file that the provider has from the start. */
        public Builder file(String name, String text) {
            files.put(name, text);
            return this;
        }

        public TraefikProcess start() {
            try {
                return new TraefikProcess(this);
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }

    private void giveCertificate() {
        Pki.Issued own = new Pki(directory.resolve("authority")).issue("default");
        write(
                "default-certificate.yaml",
                "tls: {stores: {default: {defaultCertificate: {certFile: %s, keyFile: %s}}}}"
                        .formatted(own.certificate(), own.key()));
    }

    private String settings(Builder builder) {
        StringBuilder text = new StringBuilder("entryPoints:\n");
        builder.ports.forEach((name, port) -> text.append(
                "  " + name + ": {address: '127.0.0.1:" + port + "'" + builder.options.getOrDefault(name, "") + "}\n"));
        return text
                + """
              traefik: {address: '127.0.0.1:%d'}
            api: {insecure: true, dashboard: false}
            global: {checkNewVersion: false, sendAnonymousUsage: false}
            log: {level: DEBUG, format: json, filePath: '%s'}
            providers:
              providersThrottleDuration: %dms
              file: {directory: '%s', watch: true}
            """.formatted(apiPort, log(), builder.throttle.toMillis(), provided())
                + (builder.rest ? "  rest: {insecure: true}\n" : "")
                + builder.more;
    }

    /** Where its metrics are, when it is started with {@code metrics: {prometheus: {}}}. */
    public URI metrics() {
        return URI.create("http://127.0.0.1:" + apiPort + "/metrics");
    }

    /** Where its API answers. */
    public String apiUrl() {
        return "http://127.0.0.1:" + apiPort;
    }

    /** The file provider's directory. */
    public Path provided() {
        return directory.resolve("dynamic");
    }

    private Path log() {
        return directory.resolve("traefik.log");
    }

    /** Writes a file into the provider's directory atomically, as Outrider does. */
    public void write(String name, String text) {
        try {
            Path fresh = Files.writeString(directory.resolve(name + ".new"), text);
            Files.move(fresh, provided().resolve(name), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Gives it routers without a file, as labels do. */
    public void put(String json) throws IOException, InterruptedException {
        http.send(
                HttpRequest.newBuilder(URI.create(apiUrl() + "/api/providers/rest"))
                        .PUT(HttpRequest.BodyPublishers.ofString(json))
                        .build(),
                HttpResponse.BodyHandlers.discarding());
    }

    /** Where an entry point listens on loopback. */
    public int port(String entryPoint) {
        return ports.get(entryPoint);
    }

    /** Returns the response of Traefik's API at that path, such as {@code http/routers}. */
    public JsonNode api(String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + apiPort + "/api/" + path))
                .build();
        try {
            return JSON.readTree(
                    http.send(request, HttpResponse.BodyHandlers.ofString()).body());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new AssertionError(stopped);
        }
    }

    /** A router or service of the file provider: {@code routers} or {@code services}, and its name. */
    public Optional<JsonNode> live(String kind, String name) {
        // A response without a name is Traefik's "not found" message.
        return Optional.of(api("http/" + kind + "/" + name + "@file")).filter(one -> one.has("name"));
    }

    /** Waits until a router is live and enabled. */
    public void awaitRouter(String name) {
        Awaitility.await()
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> live("routers", name)
                        .filter(router -> router.path("status").asText().equals("enabled"))
                        .isPresent());
    }

    /** Lines of its log of that level, such as {@code error}. */
    public List<String> logged(String level) {
        try (Stream<String> lines = Files.lines(log())) {
            return lines.filter(line -> line.contains("\"level\":\"" + level + "\""))
                    .toList();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    static boolean accepts(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress("127.0.0.1", port), 1_000);
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    @Override
    public void close() {
        http.close();
        process.destroyForcibly();
        try {
            process.waitFor(10, TimeUnit.SECONDS);
            try (Stream<Path> files = Files.walk(directory)) {
                files.sorted(Comparator.reverseOrder())
                        .forEach(file -> file.toFile().delete());
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
