package org.bolabaden.outrider.core.haproxy.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.awaitility.Awaitility;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.EachHaproxy;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.haproxy.TcpClient;
import org.bolabaden.outrider.core.haproxy.TcpServer;
import org.bolabaden.outrider.core.haproxy.sessions.BackendSessionCounter.Busy;
import org.bolabaden.outrider.core.haproxy.socket.MasterSocket;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.sync.DrivenHaproxy;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BackendSessionCounterTest {
    private static final String SITE = "site";

    private static BackendId backend(String host, int port) {
        return new BackendId(new ServiceName(SITE), new Endpoint(host, port));
    }

    @EachHaproxy
    void sessionsAreCountedInTheWorkerThatAReloadLeftBehindToo(HaproxyVersion version) throws Exception {
        try (TcpServer server = TcpServer.echo();
                DrivenHaproxy driven = new DrivenHaproxy(HaproxyProcess.of(version)
                        .asRendered()
                        .frontend("in", SITE)
                        .backend(
                                SITE,
                                "server a:1 127.0.0.1:" + server.port(),
                                "server b:2 127.0.0.1:" + server.port() + " disabled")
                        .masterWorker()
                        .start())) {
            MasterSocket master = new MasterSocket(driven.haproxy.masterSocket(), RuntimeSocket.DEFAULT_DEADLINE);
            BackendSessionCounter all = new BackendSessionCounter(
                    driven.haproxy.runtime(), MasterSockets.only(Optional.of(master)), driven.reconcileLoop);
            BackendSessionCounter present = new BackendSessionCounter(
                    driven.haproxy.runtime(), MasterSockets.only(Optional.empty()), driven.reconcileLoop);
            BackendSessionCounter found =
                    new BackendSessionCounter(driven.haproxy.runtime(), MasterSockets.found(), driven.reconcileLoop);
            driven.apply(Plans.service(SITE).ready("a", 1).maint("b", 2).plan(1));
            try (TcpClient before = new TcpClient(driven.haproxy.port("in"))) {
                assertThat(before.answered("x")).isTrue();
                SwitchedHaproxy.reload(driven.haproxy);
                try (TcpClient after = new TcpClient(driven.haproxy.port("in"))) {
                    assertThat(after.answered("x")).isTrue();

                    assertCounted(all, 2);
                    assertCounted(found, 2);
                    assertCounted(present, 1);
                }
            }
        }
    }

    @Test
    void aBackendIsCountedThoughItsFrontendHasTheSameName() throws Exception {
        try (TcpServer server = TcpServer.echo();
                DrivenHaproxy driven = new DrivenHaproxy(HaproxyProcess.of(HaproxyVersion.V2_6)
                        .asRendered()
                        .frontend(SITE, SITE)
                        .backend(
                                SITE,
                                "server a:1 127.0.0.1:" + server.port(),
                                "server b:2 127.0.0.1:" + server.port() + " disabled")
                        .start())) {
            driven.apply(Plans.service(SITE).ready("a", 1).maint("b", 2).plan(1));

            try (TcpClient client = new TcpClient(driven.haproxy.port(SITE))) {
                assertThat(client.answered("x")).isTrue();
                assertCounted(
                        new BackendSessionCounter(
                                driven.haproxy.runtime(), MasterSockets.only(Optional.empty()), driven.reconcileLoop),
                        1);
            }
        }
    }

    private static void assertCounted(BackendSessionCounter count, long sessions) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                // A master that was just reloaded refuses connections for a moment.
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> assertThat(count.read(Set.of(backend("a", 1), backend("b", 2))))
                        .containsEntry(backend("a", 1), new Busy(sessions, true))
                        .containsEntry(backend("b", 2), new Busy(0, false)));
    }
}
