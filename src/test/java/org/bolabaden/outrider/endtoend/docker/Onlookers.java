package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Connection;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.NamespaceSockets;
import org.bolabaden.outrider.endtoend.rig.OpenSessions;
import org.bolabaden.outrider.endtoend.rig.WebServer;

/**
 * Those outside the Docker hosts who know nothing of Outrider: a client who keeps asking for one page, and the owner's
 * phone.
 */
final class Onlookers implements AutoCloseable {
    private static final String ADDRESS = "10.99.0.99";
    static final String TOPIC = "http://" + ADDRESS + ":8090/our-secret-topic";

    private final NamespaceSockets sockets;
    private final WebServer phone;
    private final FleetClient client;
    private final ClientRequest page;
    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final List<ClientResponse> answers = new ArrayList<>();
    private List<DockerHost> inDns = List.of();
    private volatile boolean closed;

    Onlookers(DockerHosts hosts, String url) throws IOException {
        page = ClientRequest.of(url);
        sockets = new NamespaceSockets(hosts.network().file(DockerHosts.CLIENT));
        client = new FleetClient(sockets, ADDRESS);
        phone = new WebServer(sockets, 8090, (request, _) -> {
            messages.add(request.body());
            return HttpMessage.answer(
                    200, Map.of("Content-Type", "application/json"), "{\"id\":\"a1\",\"event\":\"message\"}");
        });
        Thread.ofPlatform().daemon().start(() -> {
            while (!closed) {
                request();
                LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
            }
        });
    }

    private synchronized void request() {
        inDns.forEach(node -> answers.add(client.askAt(node.address(), page)));
    }

    synchronized void requestAt(DockerHost... nodes) {
        inDns = List.of(nodes);
    }

    /** Asks once more, and returns all answers since the last call. */
    synchronized List<ClientResponse> takeAnswers() {
        request();
        List<ClientResponse> taken = List.copyOf(answers);
        answers.clear();
        return taken;
    }

    Connection openWebSocket(DockerHost node, String url) throws IOException {
        ClientRequest upgrade = OpenSessions.upgrade(url).with("Sec-WebSocket-Version", "13");
        Connection connection = client.connect(node.address(), upgrade);
        assertThat(connection
                        .waitingUpTo(VisitedFleet.TIMEOUT)
                        .exchange(upgrade)
                        .status())
                .isEqualTo(101);
        return connection;
    }

    List<String> messages() {
        return messages;
    }

    @Override
    public synchronized void close() {
        closed = true;
        inDns = List.of();
        phone.close();
        client.close();
        sockets.close();
    }
}
