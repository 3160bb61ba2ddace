package org.bolabaden.outrider.endtoend.rig;

import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A node's HAProxy, on the file that Outrider renders. Its start waits for that file. */
public final class NodeHaproxy extends Daemon {
    /** HAProxy does not start without a listener, and the rendered file may have none. */
    private static final String OWN = """
        global
          # No test uses HAProxy's own HTTP client, whose authorities take most of a start to load.
          httpclient.ssl.verify none
        frontend own
          mode http
          timeout client 5s
          bind 127.0.0.1:8404
          http-request return status 204
        """;

    private Optional<Path> program = Optional.empty();

    NodeHaproxy(FleetNode node) {
        super(node, "haproxy");
    }

    /** Another program than the installer's line. */
    public NodeHaproxy program(Path other) {
        program = Optional.of(other);
        return this;
    }

    /**
     * Replaces it as the installer does: a second one starts, the first gets its image's stop signal, and is killed after
     * the grace period.
     */
    public void replace(Fleet fleet, Runnable gracePeriod) {
        Process old = startBeside();
        try {
            await("both listen").atMost(Daemon.TIMEOUT).until(() -> listeners(fleet) == 2);
            var _ = Commands.on(fleet, node().name(), List.of("kill", "-USR1", Long.toString(old.pid())));
            await("the first stops listening").atMost(Daemon.TIMEOUT).until(() -> listeners(fleet) == 1);
            gracePeriod.run();
        } finally {
            old.descendants().forEach(ProcessHandle::destroyForcibly);
            old.destroyForcibly().onExit().join();
        }
    }

    private long listeners(Fleet fleet) {
        return Commands.on(fleet, node().name(), List.of("ss", "-Hltn", "src", "127.0.0.1:9444"))
                .text()
                .lines()
                .count();
    }

    public Path rendered() {
        return path("/etc/haproxy/conf.d/outrider.cfg", "haproxy/tcp.cfg");
    }

    public Path socket() {
        return path("/run/haproxy/admin.sock", "admin.sock");
    }

    public Path masterSocket() {
        return path("/run/haproxy/master.sock", "master.sock");
    }

    private Path path(String installed, String otherwise) {
        return node().isInstalled()
                ? node().installed().pathOf("haproxy", installed)
                : node().directory().resolve(otherwise);
    }

    /** The node's HAProxy, which is also the one by which Outrider checks its files. */
    Path program() {
        return program.orElseGet(ComposeServices::haproxy);
    }

    @Override
    List<String> prepare() {
        await("HAProxy's file on " + node().name())
                .atMost(Daemon.TIMEOUT)
                .failFast(() -> {
                    if (!Files.exists(rendered()) && !node().outrider().isRunning()) {
                        throw new AssertionError(
                                "Outrider does not run: " + node().outrider().log());
                    }
                })
                .until(() -> Files.exists(rendered()));
        if (node().isInstalled()) {
            return node().installed().command("haproxy", Image.haproxy(program()));
        }
        String own = node().write("own.cfg", OWN).toString();
        return List.of(
                program().toString(),
                "-W",
                "-S",
                masterSocket().toString(),
                "-f",
                own,
                "-f",
                rendered().getParent().toString());
    }
}
