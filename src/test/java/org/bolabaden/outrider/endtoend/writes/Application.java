package org.bolabaden.outrider.endtoend.writes;

import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.bolabaden.outrider.endtoend.rig.Container;
import org.bolabaden.outrider.endtoend.rig.EchoApplication;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.StreamApplication;
import org.bolabaden.outrider.endtoend.rig.WebServer;

/** One container and its program, which listens only while the container runs. */
final class Application {
    private final FleetNode node;
    private final Container container;
    private final List<InetSocketAddress> addresses;
    private final String copy;
    private final Consumer<String> onWrite;
    private final List<WebServer> servers = new ArrayList<>();
    private String name;

    /** Creates the container. Its answers name that copy. */
    Application(
            FleetNode node,
            Container container,
            List<InetSocketAddress> addresses,
            String copy,
            Consumer<String> onWrite) {
        this.node = node;
        this.container = container;
        this.addresses = addresses;
        this.copy = copy;
        this.onWrite = onWrite;
        name = container.name();
        node.docker().create(container);
    }

    boolean isRunning() {
        return !servers.isEmpty();
    }

    void start() {
        if (!isRunning()) {
            addresses.forEach(address -> servers.add(node.serve(address, this::answer)));
            node.docker().start(name);
        }
    }

    private HttpMessage answer(HttpMessage request, Socket connection) {
        if (request.path().equals("/" + EchoApplication.WEBSOCKET)) {
            return new StreamApplication().answer(request, connection);
        }
        if (request.method().equals("POST")) {
            onWrite.accept(request.header("Host") + " " + request.header("Connection"));
        }
        StringBuilder text = new StringBuilder("container=%s\ncopy=%s\n".formatted(container.id(), copy));
        request.headers().forEach((header, value) -> text.append(header + "=" + value + "\n"));
        return HttpMessage.answer(200, Map.of(), text.toString());
    }

    void stop() {
        if (isRunning()) {
            node.docker().signal(name);
            exit(0);
        }
    }

    void exit(int code) {
        if (isRunning()) {
            servers.forEach(WebServer::close);
            servers.clear();
            node.docker().exit(name, code);
        }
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
