package org.bolabaden.outrider.alone;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Sidecar;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;

/** One of a round's two HAProxies. */
final class DrawnHaproxy implements AutoCloseable {
    final HaproxyProcess process;
    private final Scenario scenario;
    private final Path stateFile;

    DrawnHaproxy(Scenario scenario, Ports ports, int port, Path stateFile) throws IOException {
        this.scenario = scenario;
        this.stateFile = Files.writeString(stateFile, "1\n");
        String file = ports.fill(scenario.haproxyFile());
        process = HaproxyProcess.of(scenario.version())
                .masterWorker()
                .section(file.replace("{front}", "" + port).replace("{stateFile}", stateFile.toString()), List.of())
                .start();
    }

    ServerTable servers() {
        return ServerTable.of(states());
    }

    void saveStates() throws IOException {
        Files.writeString(stateFile, states() + "\n");
    }

    private String states() {
        String response = ask("show servers state");
        if (!response.endsWith("\n\n")) {
            throw new IllegalStateException("HAProxy's table of servers is cut off");
        }
        return response;
    }

    /** Returns HAProxy's response. A server can be deleted only once its last connection has closed. */
    String send(DrawnBackend backend, int server, String command) {
        String name =
                ServerTable.of(ask("show servers state " + backend.name())).name(backend, server);
        return await().atMost(Sidecar.TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .until(
                        () -> ask(command.replace(Command.SERVER, name)).strip(),
                        response -> !response.contains("still has connections"));
    }

    /** Returns once only the new worker takes commands. For a moment both workers do. */
    void reload() throws IOException, InterruptedException {
        String old = worker();
        process.reload();
        await().atMost(Sidecar.TIMEOUT)
                .pollInterval(Duration.ofMillis(30))
                .during(Duration.ofMillis(300))
                .ignoreExceptions()
                .failFast(() -> !isAlive())
                .until(() -> !worker().equals(old));
    }

    void awaitSrvRecords() {
        await().atMost(Sidecar.TIMEOUT).pollDelay(Duration.ZERO).until(() -> {
            ServerTable table = servers();
            return scenario.stories().stream()
                    .map(Story::backend)
                    .filter(backend -> backend.weights().hasSrvRecords())
                    .noneMatch(backend -> table.rows(backend).contains(ServerRow.ABSENT));
        });
    }

    private String worker() {
        return process.byHand("show info")
                .lines()
                .filter(line -> line.startsWith("Pid:"))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the master and its workers. */
    Stream<ProcessHandle> processes() {
        return ProcessHandle.of(process.pid()).stream()
                .flatMap(master -> Stream.concat(Stream.of(master), master.children()));
    }

    private boolean isAlive() {
        return processes().anyMatch(ProcessHandle::isAlive);
    }

    /** The master exits soon after a worker has crashed. */
    boolean dies() {
        return processes()
                .limit(1)
                .allMatch(master -> master.onExit()
                        .thenApply(exited -> true)
                        .completeOnTimeout(false, 10, TimeUnit.SECONDS)
                        .join());
    }

    /** Reads the response to its end however late it comes, since a client that hangs up can crash HAProxy 3.2. */
    private String ask(String command) {
        return CompletableFuture.supplyAsync(() -> exchange(command), Thread::startVirtualThread)
                .orTimeout(Sidecar.TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    private String exchange(String command) {
        try (SocketChannel socket = SocketChannel.open(UnixDomainSocketAddress.of(process.socket()))) {
            socket.write(US_ASCII.encode(command + "\n"));
            return new String(Channels.newInputStream(socket).readAllBytes(), US_ASCII);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
