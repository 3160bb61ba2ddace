package org.bolabaden.outrider.damage.sites;

import java.nio.file.Path;
import java.util.Map;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Container;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;

/** One container of a site: a real program, and what Docker says of it. */
final class Copy {
    static final int PORT = 8000;

    final FleetNode node;
    private final Container container;
    private final Daemon program;
    private final ClientRequest page;

    Copy(FleetNode node, Container container, String script, ClientRequest page) {
        this.node = node;
        this.container = container;
        this.page = new ClientRequest(page.method(), false, page.host(), PORT, page.path(), Map.of());
        Path home =
                node.write("sites/" + container.name() + "/start.sh", script).getParent();
        // The kernel sends SIGHUP and SIGCONT to a frozen program when its process group loses its parent.
        program = node.application(
                container.name(),
                "setsid",
                "env",
                "-C",
                home.toString(),
                "PATH=/usr/bin:/usr/sbin",
                "HOME=" + home,
                "AT=" + container.address(),
                "sh",
                "start.sh");
    }

    /** Starts the container. Its port stays closed for that long, as while a large application migrates its data. */
    void start(int seconds) {
        node.docker().run(container);
        Time.pass(seconds);
        program.start();
        Time.until(() -> container.name() + " on " + node + " answers: " + program.log(), () -> status() != 0);
        if (!container.health().isEmpty()) {
            node.docker().health(container.name(), "healthy");
        }
    }

    void stop() {
        node.docker().signal(container.name());
        program.stop();
        node.docker().exit(container.name(), 143);
    }

    /** What {@code docker compose up} does with a new image. */
    void update(int seconds) {
        stop();
        remove();
        start(seconds);
    }

    void crash() {
        killProgram();
        node.docker().exit(container.name(), 1);
    }

    void remove() {
        node.docker().remove(container.name());
    }

    void prune() {
        node.docker().prune(container.name());
    }

    /** Ends the application below a supervisor, so that Docker notices nothing. */
    void killProgram() {
        program.kill();
    }

    void startProgram() {
        program.start();
    }

    void signal(String signal) {
        Pki.Programs.run(node.directory(), "kill", "-" + signal, Long.toString(program.pid()));
    }

    /** Has the page of {@link Breakdown#nginx} answer with that status. */
    void answer(int status) {
        Pki.Programs.run(
                node.directory(),
                "sh",
                "-c",
                "cd sites/%s && rm -f status-* && touch status-%d".formatted(container.name(), status));
    }

    /** Asks the application itself, so that no proxy and no Outrider sees the request. */
    int status() {
        try (FleetClient local = node.client(node.privateAddress())) {
            return local.askAt(container.address(), page).status();
        }
    }
}
