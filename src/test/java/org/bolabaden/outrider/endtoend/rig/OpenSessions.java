package org.bolabaden.outrider.endtoend.rig;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** WebSockets that a client of the private network keeps open: one at each node for each site. */
public final class OpenSessions implements AutoCloseable {
    private static final byte[] FRAME = {1, 2, 3};

    private final Map<String, Connection> connections = new TreeMap<>();

    public OpenSessions(Fleet fleet, String... sites) throws IOException {
        for (FleetNode node : fleet.nodes()) {
            for (String site : sites) {
                ClientRequest upgrade = upgrade(Sites.url(site) + EchoApplication.WEBSOCKET);
                Connection connection = fleet.client(Source.LAN).connect(node.privateAddress(), upgrade);
                connections.put(site + " at " + node.name(), connection);
                assertThat(connection.exchange(upgrade).status())
                        .as("%s at %s", site, node)
                        .isEqualTo(101);
            }
        }
    }

    public static ClientRequest upgrade(String url) {
        return ClientRequest.of(url)
                .with("Connection", "Upgrade")
                .with("Upgrade", "websocket")
                .with("Sec-WebSocket-Key", "b3V0cmlkZXIncyBub25jZQ==");
    }

    /** Returns those that were not closed, as in {@code shop at alder}. */
    public List<String> open() {
        return connections.entrySet().stream()
                .filter(one -> isOpen(one.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean isOpen(Connection connection) {
        try {
            return connection.exchange(FRAME).length > 0;
        } catch (SocketTimeoutException silent) {
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    @Override
    public void close() {
        connections.values().forEach(Connection::close);
    }
}
