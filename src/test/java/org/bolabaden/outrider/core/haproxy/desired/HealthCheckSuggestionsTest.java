package org.bolabaden.outrider.core.haproxy.desired;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.haproxy.socket.ServerStates;
import org.bolabaden.outrider.core.haproxy.socket.WorkerInfo;
import org.junit.jupiter.api.Test;

/** PostgreSQL on two nodes, of which HAProxy's check finds the primary by another port. */
class HealthCheckSuggestionsTest {
    private static final int CHECKED = 6;
    private static final int UP = 2;
    private static final int DOWN = 0;
    private static final Backend ONE = TestBackends.peer("postgres", "10.0.0.1", 5433);
    private static final Backend TWO = TestBackends.peer("postgres", "10.0.0.2", 5433);
    private static final Service POSTGRES = TestBackends.service(ONE, TWO);

    private static ServerState server(String name, int last, int operational, int checkPort) {
        return ServerStates.plain(
                new ServerRef("postgres", name),
                Optional.of(InetAddress.ofLiteral("10.0.0." + last)),
                5433,
                operational,
                0,
                1,
                1,
                Optional.empty(),
                CHECKED,
                0,
                checkPort);
    }

    private static List<String> remedy(ServerState... servers) {
        Map<ServerRef, ServerState> states = new LinkedHashMap<>();
        for (ServerState server : servers) {
            states.put(server.ref(), server);
        }
        return HealthCheckSuggestions.of(
                new ActualState(new WorkerInfo(1, "3.2", 1), states, Map.of(), Map.of()), List.of(POSTGRES));
    }

    @Test
    void theServiceAndTheLineToWriteAreNamed() {
        assertThat(remedy(server("one", 1, UP, 8008), server("two", 2, DOWN, 8008)))
                .singleElement()
                .asString()
                .startsWith("postgres: HAProxy's own check marks postgres/two down")
                .contains("check: {type: http, port: 8008}");
    }

    @Test
    void aServerThatIsSimplyDeadGetsNoRemedy() {
        assertThat(remedy(server("one", 1, UP, 0), server("two", 2, DOWN, 0))).isEmpty();
    }

    @Test
    void nothingIsSaidWhileEverybodyIsUpNorOfServersOfOurs() {
        assertThat(remedy(server("one", 1, UP, 8008), server("two", 2, UP, 8008)))
                .isEmpty();
        assertThat(remedy(server("10.0.0.1:5433", 1, UP, 8008), server("10.0.0.2:5433", 2, DOWN, 8008)))
                .isEmpty();
    }
}
