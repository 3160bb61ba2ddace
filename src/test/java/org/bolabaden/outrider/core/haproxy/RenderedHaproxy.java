package org.bolabaden.outrider.core.haproxy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.PrimaryDetectionMethod;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.LoadBalancingSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.desired.ServiceToHaproxyMatcher;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.drain.MaintenancePageSettings;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.PlanInput;
import org.bolabaden.outrider.core.plan.Planner;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModelBuilder;

/** A real HAProxy that runs what the built-in templates make of a registry, in a directory of the test's. */
public final class RenderedHaproxy implements AutoCloseable {
    private final Path directory;
    private final NodeSettings settings;
    private final Process process;
    private final Map<ServiceName, MaintenancePageSettings> closed;

    /**
     * Renders for the node {@code node1} with all backends up and primaries by name, and starts it.
     *
     * @param haproxySettings further keys of {@code haproxy:}, such as {@code http_bind: 127.0.0.1:8080}
     */
    RenderedHaproxy(HaproxyVersion version, Path directory, String haproxySettings, String services) throws Exception {
        this(version, directory, haproxySettings, services, "", Map.of());
    }

    /** The same with further lines of watcher.yaml, and with closed sites. */
    RenderedHaproxy(
            HaproxyVersion version,
            Path directory,
            String haproxySettings,
            String services,
            String watcher,
            Map<ServiceName, MaintenancePageSettings> closed)
            throws Exception {
        this.closed = closed;
        this.directory = directory;
        Files.writeString(
                directory.resolve("watcher.yaml"),
                "node: node1\nhaproxy: {socket: %s, tcp_bind: 127.0.0.1, %s}\n"
                                .formatted(directory.resolve("s"), haproxySettings)
                        + watcher);
        settings = files().settings();
        render(services);
        process = new ProcessBuilder(
                        version.program().toString(),
                        "-db",
                        "-f",
                        directory.resolve("tcp.cfg").toString(),
                        "-f",
                        directory.resolve("http.cfg").toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        Awaitility.await().pollInterval(Duration.ofMillis(10)).until(this::answers);
    }

    /** Writes both files anew; nothing is reloaded. */
    Plan render(String services) throws Exception {
        Files.writeString(directory.resolve("services.yaml"), "version: 1\n" + services);
        Plan open = plan(files().registry(settings));
        Plan plan = new Plan(1, open.services(), open.hopConfig(), open.fleet(), closed);
        Renderer renderer = new Renderer();
        Files.writeString(
                directory.resolve("tcp.cfg"),
                renderer.render("builtin:haproxy-tcp", TemplateModelBuilder.of("1", "v", settings, plan, true)));
        Files.writeString(
                directory.resolve("http.cfg"),
                renderer.render("builtin:haproxy-http", TemplateModelBuilder.of("1", "v", settings, plan, false)));
        return plan;
    }

    public static Plan plan(Registry registry) {
        Map<BackendId, BackendVerdict> verdicts = new LinkedHashMap<>();
        for (Backend backend : registry.backends()) {
            Optional<InetAddress> address = backend.address().host().equals("localhost")
                    ? Optional.of(InetAddress.getLoopbackAddress())
                    : ServiceToHaproxyMatcher.literal(backend);
            verdicts.put(backend.id(), new BackendVerdict(BackendVerdict.Status.UP, Instant.EPOCH, "test", address));
        }
        return Planner.plan(
                        1,
                        PlanInput.judged(
                                registry,
                                LoadBalancingSettings.DEFAULT,
                                verdicts,
                                named(registry),
                                Drains.NONE,
                                Instant.EPOCH))
                .plan();
    }

    private static Map<ServiceName, Primary> named(Registry registry) {
        Map<ServiceName, Primary> named = new LinkedHashMap<>();
        registry.services()
                .forEach((name, service) -> service.primary().ifPresent(source -> {
                    if (source instanceof PrimaryDetectionMethod.Named known) {
                        named.put(name, new Primary.Offered(known.backend(), Instant.EPOCH, Optional.empty(), "test"));
                    }
                }));
        return named;
    }

    private ConfigurationDirectory files() {
        return new ConfigurationDirectory(directory, Map.of());
    }

    RuntimeSocket runtime() {
        return new RuntimeSocket(directory.resolve("s").toString(), Duration.ofSeconds(30));
    }

    ActualState read() {
        try {
            return ActualState.read(runtime());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean answers() throws IOException {
        if (!process.isAlive()) {
            throw new IOException("HAProxy did not start: " + Files.readString(directory.resolve("log")));
        }
        try {
            return !runtime().ask("show info").isEmpty();
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Asks for a path, with these header lines besides Host, and returns the whole response. */
    static String get(int port, String host, String path, String... headers) {
        String request = "GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n"
                + String.join("", Stream.of(headers).map(h -> h + "\r\n").toList()) + "\r\n";
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(2_500);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().orTimeout(5, TimeUnit.SECONDS).join();
    }
}
