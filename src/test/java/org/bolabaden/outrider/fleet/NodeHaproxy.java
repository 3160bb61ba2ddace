package org.bolabaden.outrider.fleet;

import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A node's HAProxy, on the file that Outrider renders. Its start waits for that file. */
public final class NodeHaproxy extends Daemon {
    /** HAProxy does not start without a listener, and the rendered file may have none. */
    private static final String OWN = """
            frontend own
              mode http
              timeout client 5s
              bind 127.0.0.1:8404
              http-request return status 204
            """;

    private String program = "haproxy";

    NodeHaproxy(FleetNode node) {
        super(node, "haproxy");
    }

    /** Another program than the installed one. */
    public NodeHaproxy program(Path other) {
        program = other.toString();
        return this;
    }

    public Path rendered() {
        return node().directory().resolve("haproxy/tcp.cfg");
    }

    public Path socket() {
        return node().directory().resolve("admin.sock");
    }

    public Path masterSocket() {
        return node().directory().resolve("master.sock");
    }

    @Override
    List<String> prepare() {
        await("HAProxy's file on " + node().name())
                .atMost(Daemon.PATIENCE)
                .failFast(() -> {
                    if (!Files.exists(rendered()) && !node().outrider().isRunning()) {
                        throw new AssertionError(
                                "Outrider does not run: " + node().outrider().log());
                    }
                })
                .until(() -> Files.exists(rendered()));
        String own = node().write("own.cfg", OWN).toString();
        return List.of(
                program,
                "-W",
                "-S",
                masterSocket().toString(),
                "-f",
                own,
                "-f",
                rendered().getParent().toString());
    }
}
