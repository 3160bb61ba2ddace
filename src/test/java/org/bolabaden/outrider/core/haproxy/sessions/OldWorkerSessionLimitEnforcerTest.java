package org.bolabaden.outrider.core.haproxy.sessions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.core.haproxy.sessions.OldWorkerSessionLimits.MAX_WORKERS;

import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.core.haproxy.EachHaproxy;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.TcpClient;
import org.bolabaden.outrider.core.haproxy.TcpServer;
import org.bolabaden.outrider.core.haproxy.socket.MasterSocket;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.process.Opened;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What becomes of sessions in the old workers of a real HAProxy. The test gives the time. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class OldWorkerSessionLimitEnforcerTest {
    private static final String HOP = "outrider:hop:pool";

    @AutoClose
    private final Opened open = new Opened();

    private final List<Event> events = new ArrayList<>();
    private HaproxyProcess haproxy;
    private OldWorkerSessionLimitEnforcer sweep;
    private long now;

    @EachHaproxy
    void onlyTheOldestWorkersBeyondTheLimitLoseTheirSessions(HaproxyVersion version) throws Exception {
        start(version);
        List<TcpClient> clients = new ArrayList<>();
        for (int worker = 0; worker < MAX_WORKERS + 2; worker++) {
            clients.add(client("kept"));
            SwitchedHaproxy.reload(haproxy);
        }

        sweepUntilEnded(clients.get(0), clients.get(1));

        assertThat(clients.subList(2, clients.size())).allMatch(client -> client.answered("still"));
        assertThat(events).extracting(Event::name).containsOnly("old_sessions_cut");
        await().ignoreExceptions().until(() -> master().processes().oldWorkers().size() == MAX_WORKERS);
    }

    @Test
    void neitherTimeNorReloadsEndTheSessionsOfALoneOldWorker() throws Exception {
        start(HaproxyVersion.V3_2);
        TcpClient client = client("kept");

        for (int day = 0; day < MAX_WORKERS + 2; day++) {
            SwitchedHaproxy.reload(haproxy);
            sweepAfter(Duration.ofDays(1));
        }

        assertThat(client.answered("still")).isTrue();
        assertThat(events).isEmpty();
    }

    @Test
    void sessionsToAServerThatIsRemovedOrOutEndAfterHalfAnHour() throws Exception {
        start(HaproxyVersion.V3_2);
        List<TcpClient> staying = List.of(client("kept"), client("hop"));
        TcpClient removed = client("removed");
        TcpClient out = client("out");
        Files.writeString(haproxy.file(), Files.readString(haproxy.file()).replaceAll("server (removed|hop):1.*", ""));
        SwitchedHaproxy.reload(haproxy);
        haproxy.byHand("set server out/out:1 state maint");

        sweepAfter(Duration.ofMinutes(1));
        sweepAfter(Duration.ofMinutes(29));
        assertThat(List.of(removed, out)).allMatch(client -> client.answered("still"));

        sweepUntilEnded(removed, out);
        assertThat(staying).allMatch(client -> client.answered("still"));
    }

    private void start(HaproxyVersion version) throws Exception {
        TcpServer server = open.add(TcpServer.echo());
        HaproxyProcess.Builder builder = HaproxyProcess.of(version).masterWorker();
        for (String name : List.of("kept", "removed", "out", "hop")) {
            String backend = name.equals("hop") ? HOP : name;
            builder.frontend("to-" + name, backend)
                    .backend(backend, "server " + name + ":1 127.0.0.1:" + server.port());
        }
        haproxy = open.add(builder.start());
        sweep = new OldWorkerSessionLimitEnforcer(haproxy.runtime(), master(), events::add);
        sweep.sweepIfDue(now);
    }

    private MasterSocket master() {
        return new MasterSocket(haproxy.masterSocket(), RuntimeSocket.DEFAULT_DEADLINE);
    }

    private void sweepAfter(Duration time) {
        now += time.toNanos();
        sweep.sweepIfDue(now);
    }

    /** On a busy machine a worker may miss a sweep's deadline. */
    private void sweepUntilEnded(TcpClient one, TcpClient other) {
        await().pollInSameThread().until(() -> {
            sweepAfter(Duration.ofMinutes(1));
            return one.ended() && other.ended();
        });
    }

    private TcpClient client(String name) throws Exception {
        TcpClient client = open.add(new TcpClient(haproxy.port("to-" + name)));
        assertThat(client.answered("first")).isTrue();
        return client;
    }
}
