package org.bolabaden.outrider.core.haproxy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.MasterSocket;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.haproxy.socket.WorkerInfo;
import org.bolabaden.outrider.support.process.FreePorts;

/** A real HAProxy on free ports, with its files in a temporary directory. Closing stops it and deletes the files. */
public final class HaproxyProcess implements AutoCloseable {
    private final Path program;
    private final Path directory;
    private final Map<String, Integer> ports;
    private final boolean masterWorker;
    private final String header;
    private Process process;

    private HaproxyProcess(Builder builder) throws IOException {
        this.program = builder.version.program();
        // Short: a UNIX socket's path has at most 107 bytes.
        this.directory = Files.createTempDirectory("hx");
        this.ports = Map.copyOf(builder.ports);
        this.masterWorker = builder.masterWorker;
        this.header = builder.header;
        configure(builder.text.toString());
        launch();
    }

    public static Builder of(HaproxyVersion version) {
        return new Builder(version);
    }

    /** Builds HAProxy's configuration. */
    public static final class Builder {
        private final HaproxyVersion version;
        private final StringBuilder text = new StringBuilder();
        private final Map<String, Integer> ports = new LinkedHashMap<>();
        private boolean masterWorker;
        private String header = "";

        private Builder(HaproxyVersion version) {
            this.version = version;
        }

        /** A backend with these lines, such as {@code server a 127.0.0.1:1}. */
        public Builder backend(String name, String... lines) {
            return section("backend " + name, List.of(lines));
        }

        /** That many backends, {@code pool0} and so on, each with that many unchecked servers. */
        public Builder pools(int backends, int servers) {
            text.append(HaproxyProcess.pools(backends, servers));
            return this;
        }

        /** A frontend on a free port; see {@link HaproxyProcess#port}. */
        public Builder frontend(String name, String backend) {
            int port = FreePorts.next();
            ports.put(name, port);
            return section("frontend " + name, List.of("bind 127.0.0.1:" + port, "default_backend " + backend));
        }

        /** Like {@link #frontend}, in HTTP mode. */
        public Builder httpFrontend(String name, String backend) {
            return frontend(name, backend).line("mode http");
        }

        private Builder line(String line) {
            text.append("  ").append(line).append('\n');
            return this;
        }

        /** Any section. */
        public Builder section(String head, List<String> lines) {
            text.append(head).append('\n');
            lines.forEach(line -> text.append("  ").append(line).append('\n'));
            return this;
        }

        /** With the first line of a built-in template, so that Outrider takes servers named host:port for its own. */
        public Builder asRendered() {
            header = "# Rendered by Outrider from a test\n";
            return this;
        }

        /** With a master process, so that it can be reloaded. */
        public Builder masterWorker() {
            masterWorker = true;
            return this;
        }

        public HaproxyProcess start() {
            try {
                return new HaproxyProcess(this);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Returns the sections of {@link Builder#pools}. */
    public static String pools(int backends, int servers) {
        StringBuilder sections = new StringBuilder();
        for (int backend = 0; backend < backends; backend++) {
            sections.append("backend pool").append(backend).append('\n');
            for (int server = 0; server < servers; server++) {
                sections.append("  server web%d 127.0.%d.%d:1\n".formatted(server, server / 250, 1 + server % 250));
            }
        }
        return sections.toString();
    }

    /** The runtime API's path. */
    public String socket() {
        return directory.resolve("s").toString();
    }

    /** The master's runtime API's path. */
    public String masterSocket() {
        return directory.resolve("m").toString();
    }

    /** The configuration file. */
    public Path file() {
        return directory.resolve("haproxy.cfg");
    }

    /** Where the frontend listens on loopback. */
    public int port(String frontend) {
        return ports.get(frontend);
    }

    public RuntimeSocket runtime() {
        return new RuntimeSocket(socket());
    }

    /** The process that was started: the master, if there is one. */
    public long pid() {
        return process.pid();
    }

    public ActualState read() {
        try {
            return PatientSocket.read(socket(), ActualState::read);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public ServerState server(String backend, String server) {
        return read().server(new ServerRef(backend, server)).orElseThrow();
    }

    /** Sends a command to the runtime socket, as an operator would, and returns the response. */
    public String byHand(String command) {
        try {
            return PatientSocket.ask(socket(), command);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces the sections behind global and defaults; the next reload or restart reads them. */
    public void configure(String sections) throws IOException {
        Files.writeString(file(), header + """
                global
                  # Each command stops all threads: with others at work on the machine, a thousand take a minute.
                  nbthread 1
                  # No test here uses HAProxy's own HTTP client, whose authorities take most of a start to load.
                  httpclient.ssl.verify none
                  stats socket %s mode 600 level admin
                defaults
                  mode tcp
                  timeout connect 1s
                  # Longer than any test, so that only a cut ends an idle session.
                  timeout client 10m
                  timeout server 10m
                """.formatted(socket()) + sections);
    }

    /** Starts a new worker by signal; returns at once. */
    public void reload() throws IOException, InterruptedException {
        signal("USR2");
    }

    /** Makes a HAProxy without a master stand still, as in a paused container. */
    public void stall() throws IOException, InterruptedException {
        signal("STOP");
    }

    public void resume() throws IOException, InterruptedException {
        signal("CONT");
    }

    private void signal(String name) throws IOException, InterruptedException {
        new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()))
                .inheritIO()
                .start()
                .waitFor();
    }

    /** SIGKILL to master and workers. */
    public void kill() {
        List<ProcessHandle> all = new ArrayList<>(process.descendants().toList());
        all.add(process.toHandle());
        all.forEach(ProcessHandle::destroyForcibly);
        all.forEach(handle -> Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> !handle.isAlive()));
    }

    /** Starts it again after {@link #kill()}, with the file as it is. */
    public void restart() throws IOException {
        launch();
    }

    private void launch() throws IOException {
        List<String> command = new ArrayList<>(List.of(program.toString(), "-db", "-f", file().toString()));
        if (masterWorker) {
            command.set(1, "-W");
            command.addAll(List.of("-db", "-S", masterSocket()));
        }
        Path log = directory.resolve("log");
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(10))
                .until(() -> answers() || !process.isAlive());
        if (!process.isAlive()) {
            throw new IOException("HAProxy did not start: " + Files.readString(log));
        }
    }

    private boolean answers() {
        try {
            // The master takes no signal before it listens.
            return WorkerInfo.parse(runtime().ask("show info").getFirst()).pid() > 0
                    && (!masterWorker
                            || new MasterSocket(masterSocket(), Duration.ofSeconds(1))
                                            .processes()
                                            .master()
                                    > 0);
        } catch (IOException notYet) {
            return false;
        }
    }

    @Override
    public void close() {
        kill();
        try {
            process.waitFor(5, TimeUnit.SECONDS);
            try (Stream<Path> files = Files.walk(directory)) {
                files.sorted(Comparator.reverseOrder())
                        .forEach(file -> file.toFile().delete());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends a request to a frontend, and returns all that comes back. */
    public String send(String frontend, String request) throws IOException {
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port(frontend))) {
            client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(client.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }
}
