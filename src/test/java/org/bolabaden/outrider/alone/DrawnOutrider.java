package org.bolabaden.outrider.alone;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.bolabaden.outrider.blackbox.Sidecar;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;

/** A round's Outrider, with its default settings. */
final class DrawnOutrider implements AutoCloseable {
    final Sidecar sidecar;
    private final String[] options;
    private CompletableFuture<Void> asked = CompletableFuture.completedFuture(null);
    private CompletableFuture<Void> started = new CompletableFuture<>();

    DrawnOutrider(Scenario scenario, Ports ports, HaproxyProcess haproxy, Path directory) {
        sidecar = new Sidecar(directory).watcher("");
        if (scenario.theme().file() == Theme.File.UNREADABLE) {
            sidecar.environment("OUTRIDER_HAPROXY_CONFIG", "/dev/null");
        }
        options = switch (scenario.mode()) {
            case FOLLOW -> new String[] {"--haproxy", haproxy.socket()};
            case OBSERVE -> new String[] {"--haproxy", haproxy.socket(), "--observe"};
            case LISTED -> new String[0];
        };
        if (scenario.mode() == Scenario.Mode.LISTED) {
            sidecar.services(ports.fill(scenario.servicesFile()))
                    .watcher("haproxy: {socket: %s}\n".formatted(haproxy.socket()));
        }
    }

    /** Returns at once, since the round goes on during a restart. */
    void launch() {
        sidecar.launch(options);
        started = CompletableFuture.runAsync(sidecar::awaitAnswer, Thread::startVirtualThread);
    }

    void awaitStart() {
        started.join();
    }

    boolean hasStarted() {
        return started.isDone();
    }

    /**
     * Does not wait for the response. A request that fails leaves a gap, and {@link Rule#STATUS_RECOVERS} needs a
     * response.
     */
    void askForStatus(Consumer<JsonNode> receiver) {
        if (asked.isDone()) {
            asked = CompletableFuture.runAsync(
                    () -> receiver.accept(sidecar.get("/api/v1/overview").json()), Thread::startVirtualThread);
        }
    }

    void kill(boolean losesState) throws IOException {
        started = new CompletableFuture<>();
        sidecar.kill();
        Path state = sidecar.directory().resolve("state");
        if (losesState && Files.exists(state)) {
            Files.move(state, state.resolveSibling("lost-state"));
        }
    }

    void stop() {
        started = new CompletableFuture<>();
        assertThat(sidecar.stop()).as("exit code after %s", sidecar.errors()).isZero();
    }

    @Override
    public void close() {
        sidecar.close();
    }
}
