package org.bolabaden.outrider.blackbox;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.PatientSocket;
import org.bolabaden.outrider.core.haproxy.socket.MasterSocket;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;

/** The HAProxy of a node, with a master, running the files that the sidecar rendered. */
final class Edge implements AutoCloseable {
    private final HaproxyVersion version;
    // Short: a UNIX socket's path has at most 107 bytes.
    private final Path sockets;
    private final List<Path> files;
    private Process process;

    Edge(HaproxyVersion version, Path... files) {
        this.version = version;
        this.sockets = sockets();
        this.files = List.of(files);
    }

    /** Returns a new directory whose path is short enough for a socket. */
    static Path sockets() {
        try {
            Path directory = Files.createTempDirectory("ox");
            // Not in close(), since a test may start the same HAProxy again.
            Runtime.getRuntime().addShutdownHook(new Thread(() -> Debian.run(30, "rm", "-r", directory.toString())));
            return directory;
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    /** The process id of its master. */
    long master() {
        return process.pid();
    }

    Path socket() {
        return sockets.resolve("s");
    }

    Path masterSocket() {
        return sockets.resolve("m");
    }

    Path log() {
        return sockets.resolve("log");
    }

    /** Returns the watcher.yaml setting that names this HAProxy's sockets. */
    String settings() {
        return "haproxy: {socket: %s, master_socket: %s}%n".formatted(socket(), masterSocket());
    }

    /** Starts it once its files are there, and waits until it answers. */
    Edge start() {
        await().atMost(Sidecar.TIMEOUT).until(() -> files.stream().allMatch(Files::exists));
        try {
            List<String> command = new ArrayList<>(List.of(
                    version.program().toString(),
                    "-W",
                    "-db",
                    "-S",
                    masterSocket().toString()));
            files.forEach(file -> command.addAll(List.of("-f", file.toString())));
            process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
                    .start();
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
        await().atMost(Sidecar.TIMEOUT).until(() -> {
            if (!process.isAlive()) {
                throw new AssertionError("HAProxy did not start: " + Files.readString(log()));
            }
            return worker() > 0;
        });
        return this;
    }

    /**
     * Waits until the master answers. HAProxy 2.6 re-executes the master after starting the first worker, and binds its
     * socket again.
     */
    void awaitMaster() {
        await().atMost(Sidecar.TIMEOUT)
                .ignoreException(IOException.class)
                .until(
                        new MasterSocket(masterSocket().toString(), RuntimeSocket.DEFAULT_DEADLINE)::processes,
                        Objects::nonNull);
    }

    /** Starts it, unless it runs already. */
    void startOnce() {
        if (process == null) {
            start();
        }
    }

    /** The pid of the worker that answers on the runtime socket; 0: none. */
    long worker() {
        try {
            return new RuntimeSocket(socket().toString())
                    .ask("show info")
                    .getFirst()
                    .lines()
                    .filter(line -> line.startsWith("Pid: "))
                    .mapToLong(line -> Long.parseLong(line.substring("Pid: ".length())))
                    .findFirst()
                    .orElse(0);
        } catch (IOException notThere) {
            return 0;
        }
    }

    String ask(String request) {
        try {
            return PatientSocket.ask(socket().toString(), request);
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    @Override
    public void close() {
        if (process == null) {
            return;
        }
        List<ProcessHandle> all = new ArrayList<>(process.descendants().toList());
        all.add(process.toHandle());
        all.forEach(ProcessHandle::destroyForcibly);
        await().atMost(Sidecar.TIMEOUT).until(() -> all.stream().noneMatch(ProcessHandle::isAlive));
    }
}
