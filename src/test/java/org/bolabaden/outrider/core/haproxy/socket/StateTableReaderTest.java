package org.bolabaden.outrider.core.haproxy.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.core.haproxy.EachHaproxy;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket.SocketExchange;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class StateTableReaderTest {
    private final List<String> lines = new ArrayList<>();

    private RuntimeSocket recording(HaproxyProcess haproxy) {
        SocketExchange real = SocketExchange.with(SocketKind.RUNTIME, haproxy.socket(), Duration.ofSeconds(30));
        return new RuntimeSocket(haproxy.socket(), line -> {
            lines.add(line);
            return real.request(line);
        });
    }

    @EachHaproxy
    void thePiecesAreTheWholeTable(HaproxyVersion version) throws IOException {
        try (HaproxyProcess haproxy = HaproxyProcess.of(version)
                .masterWorker()
                .frontend("in", "pool0")
                .pools(600, 2)
                .backend("empty")
                .backend("off", "disabled", "server a 127.0.0.1:1")
                .backend("large", "server-template web 300 127.0.0.1:1")
                .start()) {
            RuntimeSocket socket = recording(haproxy);
            List<ServerState> whole = ServerState.parse(haproxy.byHand("show servers state"));

            for (int reading = 0; reading < 2; reading++) {
                ActualState state = ActualState.read(socket);

                assertThat(List.copyOf(state.servers().values())).isEqualTo(whole);
                assertThat(state.backends()).contains("empty");
            }
            assertThat(lines).noneMatch(line -> line.contains("show servers state;"));
        }
    }

    @ParameterizedTest
    @CsvSource({"V2_6, 2048", "V3_2, 2048", "V3_2, 8192", "V3_4, 4096"})
    void aSmallBufferHidesNoServerAndLosesNoCommand(HaproxyVersion version, int bytes) throws IOException {
        try (HaproxyProcess haproxy = HaproxyProcess.of(version)
                .section("global", List.of("tune.bufsize " + bytes))
                .pools(600, 2)
                .start()) {
            RuntimeSocket socket = recording(haproxy);
            List<RuntimeApiCommand> drains = ActualState.read(socket).servers().keySet().stream()
                    .<RuntimeApiCommand>map(server -> new RuntimeApiCommand.SetState(server, Admin.DRAIN))
                    .toList();

            assertThat(socket.send(drains)).allMatch(RuntimeReply::accepted);

            assertThat(ActualState.read(socket).servers().values())
                    .hasSize(1_200)
                    .allMatch(ServerState::draining);
            assertThat(lines).allMatch(line -> version == HaproxyVersion.V2_6 || line.length() < bytes);
        }
    }

    @Test
    void aSmallHaproxyCostsOneExchangeOnceItIsKnown() throws IOException {
        try (HaproxyProcess haproxy =
                HaproxyProcess.of(HaproxyVersion.V3_2).pools(30, 3).start()) {
            RuntimeSocket socket = recording(haproxy);
            ActualState.read(socket);
            lines.clear();

            ActualState.read(socket);

            assertThat(lines).containsExactly("show info;show servers state;show stat -1 6 -1");
        }
    }

    @Test
    void theFirstReadingAfterAReloadHasTheNewBackends() throws Exception {
        try (HaproxyProcess haproxy = HaproxyProcess.of(HaproxyVersion.V3_2)
                .masterWorker()
                .pools(20, 20)
                .start()) {
            RuntimeSocket socket = recording(haproxy);
            WorkerInfo old = ActualState.read(socket).worker();
            haproxy.configure(HaproxyProcess.pools(10, 20) + "backend added\n server a 127.0.0.1:1\n");
            haproxy.reload();
            await().until(() -> ProcessHandle.of(old.pid()).isEmpty());

            assertThat(socket.stateTables().rows(old, List.of("pool0", "pool19")))
                    .isEmpty();
            assertThat(ActualState.read(socket).servers()).hasSize(201).containsKey(new ServerRef("added", "a"));
        }
    }
}
