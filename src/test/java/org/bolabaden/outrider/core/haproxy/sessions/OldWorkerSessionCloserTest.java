package org.bolabaden.outrider.core.haproxy.sessions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.haproxy.EachHaproxy;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.TcpClient;
import org.bolabaden.outrider.core.haproxy.TcpServer;
import org.bolabaden.outrider.core.haproxy.socket.Ticker;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Old workers of a HAProxy whose master socket is not configured. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
@GuardsOrWrites
class OldWorkerSessionCloserTest {
    private final List<Event> events = new ArrayList<>();
    private final OldWorkerSessionCloser closer =
            new OldWorkerSessionCloser(MasterSockets.found(), events::add, Ticker.SYSTEM);

    private static HaproxyProcess start(HaproxyVersion version, TcpServer server) {
        return HaproxyProcess.of(version)
                .frontend("in", "redis")
                .backend("redis", "server a 127.0.0.1:" + server.port())
                .masterWorker()
                .start();
    }

    private Optional<UnreachableOldWorkers> cutAll(HaproxyProcess haproxy) {
        closer.cut(
                server -> server.backend().equals("redis"),
                haproxy.read().worker().pid(),
                true);
        return closer.fault();
    }

    @EachHaproxy
    void withoutAMasterSocketTheyAreAFaultUntilTheyEnd(HaproxyVersion version) throws Exception {
        try (TcpServer server = TcpServer.echo();
                HaproxyProcess haproxy = start(version, server)) {
            long old = haproxy.read().worker().pid();
            try (TcpClient client = new TcpClient(haproxy.port("in"))) {
                assertThat(client.answered("x")).isTrue();
                SwitchedHaproxy.reload(haproxy);
                await().until(() -> answers(haproxy));
                Files.delete(Path.of(haproxy.masterSocket()));

                UnreachableOldWorkers fault = await().until(() -> cutAll(haproxy), Optional::isPresent)
                        .orElseThrow();

                assertThat(fault.pids().orElseThrow()).containsExactly(old);
                assertThat(fault.obstacle()).contains(haproxy.masterSocket());
            }
            await().until(() -> cutAll(haproxy).isEmpty());
            assertThat(events).map(Event::name).containsExactly("old_workers_unreachable", "old_workers_reachable");
        }
    }

    @Test
    void aSocketThatAnotherHaproxyHasTakenOverIsNotUsed() throws Exception {
        try (TcpServer server = TcpServer.echo();
                HaproxyProcess ours = start(HaproxyVersion.V2_6, server);
                HaproxyProcess other = start(HaproxyVersion.V2_6, server);
                TcpClient ofOurs = new TcpClient(ours.port("in"));
                TcpClient ofOther = new TcpClient(other.port("in"))) {
            assertThat(List.of(ofOurs, ofOther)).allMatch(client -> client.answered("x"));
            for (HaproxyProcess haproxy : List.of(ours, other)) {
                SwitchedHaproxy.reload(haproxy);
                await().until(() -> answers(haproxy));
            }
            Files.delete(Path.of(ours.masterSocket()));
            Files.createSymbolicLink(Path.of(ours.masterSocket()), Path.of(other.masterSocket()));

            assertThat(await().until(() -> cutAll(ours), Optional::isPresent)
                            .orElseThrow()
                            .obstacle())
                    .contains("belongs to another HAProxy");
            assertThat(ofOther.answered("y")).isTrue();
        }
    }

    private static boolean answers(HaproxyProcess haproxy) {
        try {
            return MasterSockets.found().of(haproxy.read().worker().pid()).isPresent();
        } catch (IOException reloading) {
            return false;
        }
    }
}
