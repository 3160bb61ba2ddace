package org.bolabaden.outrider.core.haproxy.desired;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.junit.jupiter.api.Test;

class UserHaproxyConfigTest {
    private static final int DISABLED_IN_FILE = 5;

    private static boolean servesAlone(String line, String server, int adminBits) {
        var files = new UserHaproxyConfig(false, BackendServerLines.byBackend("backend app\n" + line), Map.of());
        var state = new ServerState(
                new ServerRef("app", server),
                Optional.empty(),
                80,
                2,
                adminBits,
                1,
                1,
                Optional.empty(),
                0,
                0,
                0,
                Optional.empty(),
                false,
                false,
                ServerState.LastCheck.OTHER);
        return files.servesAlone(List.of(state));
    }

    @Test
    void theSlotsOfAServerTemplateAreTheUsersServers() {
        assertThat(servesAlone("server-template web 4 _web._tcp.example.org resolvers names", "web3", 0))
                .isTrue();
    }

    @Test
    void aBackendOfDisabledSlotsIsForOutriderToFill() {
        String line = "server-template web 4 0.0.0.0:80 disabled";

        assertThat(servesAlone(line, "web3", DISABLED_IN_FILE)).isFalse();
        assertThat(servesAlone(line, "web.example.org:80", 0)).isFalse();
    }
}
