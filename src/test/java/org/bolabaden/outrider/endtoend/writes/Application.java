package org.bolabaden.outrider.endtoend.writes;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.endtoend.rig.Container;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.WebServer;

/** One container and its program, which listens only while the container runs. */
final class Application {
    private final FleetNode node;
    private final Container container;
    private final InetSocketAddress address;
    private final Runnable onWrite;
    private String name;
    private Optional<WebServer> server = Optional.empty();

    /** Creates the container. */
    Application(FleetNode node, Container container, InetSocketAddress address, Runnable onWrite) {
        this.node = node;
        this.container = container;
        this.address = address;
        this.onWrite = onWrite;
        name = container.name();
        node.docker().create(container);
    }

    boolean isRunning() {
        return server.isPresent();
    }

    void start() {
        if (!isRunning()) {
            server = Optional.of(node.serve(address, (request, _) -> answer(request)));
            node.docker().start(name);
        }
    }

    private HttpMessage answer(HttpMessage request) {
        if (request.method().equals("POST")) {
            onWrite.run();
        }
        return HttpMessage.answer(200, Map.of(), "container=%s\nnode=%s\n".formatted(container.id(), node));
    }

    void stop() {
        if (isRunning()) {
            node.docker().signal(name);
            exit(0);
        }
    }

    void exit(int code) {
        server.ifPresent(running -> {
            running.close();
            node.docker().exit(name, code);
        });
        server = Optional.empty();
    }

    void rename(String next) {
        node.docker().rename(name, next);
        name = next;
    }

    void remove() {
        stop();
        node.docker().remove(name);
    }
}
