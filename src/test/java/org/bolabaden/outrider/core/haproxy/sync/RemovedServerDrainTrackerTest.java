package org.bolabaden.outrider.core.haproxy.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.haproxy.sync.DrivenHaproxy.eventually;

import java.io.IOException;
import java.time.Duration;
import org.bolabaden.outrider.core.haproxy.EachHaproxy;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.haproxy.TcpClient;
import org.bolabaden.outrider.core.haproxy.TcpServer;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A server with an open session leaves the registry, in a real HAProxy that cuts sessions as the built-in templates
 * have it.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class RemovedServerDrainTrackerTest {
    private static final String POOL = "pool";
    private static final String HOST = "127.0.0.1";

    private TcpServer leaving;
    private TcpServer staying;
    private HaproxyProcess haproxy;
    private DrivenHaproxy driven;
    private TcpClient session;

    private void removeUnderASession(HaproxyVersion version) throws IOException {
        leaving = TcpServer.echo();
        staying = TcpServer.echo();
        haproxy = HaproxyProcess.of(version)
                .asRendered()
                .frontend("in", POOL)
                .backend(
                        POOL,
                        "timeout server 1h",
                        "default-server check inter 50ms fall 1 on-marked-down shutdown-sessions",
                        "server %1$s %1$s".formatted(name(leaving)),
                        "server %1$s %1$s disabled".formatted(name(staying)))
                .start();
        session = new TcpClient(haproxy.port("in"));
        assertThat(session.answered("before")).isTrue();
        driven = new DrivenHaproxy(haproxy);
        driven.apply(Plans.service(POOL).ready(HOST, staying.port()).plan(1));
        eventually(() -> assertThat(driven.names()).contains("backend_draining"));
    }

    @AfterEach
    void stop() throws IOException {
        if (driven != null) {
            driven.close();
        }
        for (TcpServer server : new TcpServer[] {leaving, staying}) {
            server.close();
        }
    }

    private static String name(TcpServer server) {
        return HOST + ":" + server.port();
    }

    private void awaitDeleted() {
        eventually(() -> assertThat(haproxy.read().servers()).containsOnlyKeys(new ServerRef(POOL, name(staying))));
    }

    @EachHaproxy
    void itGetsNoNewSessionAndIsDeletedWhenItsLastOneHasEnded(HaproxyVersion version) throws IOException {
        removeUnderASession(version);
        leaving.stopListening();

        try (TcpClient next = new TcpClient(haproxy.port("in"))) {
            assertThat(next.answered("new")).isTrue();
        }
        assertThat(staying.received()).isEqualTo("new");
        assertThat(haproxy.server(POOL, name(leaving)).checkEnabled()).isFalse();
        assertThat(session.answered("after")).isTrue();
        session.close();

        awaitDeleted();
        assertThat(driven.names()).containsOnlyOnce("backend_draining", "backend_removed");
        assertThat(driven.drifts).hasValue(0);
    }

    @Test
    void aSessionThatOutlastsThirtyMinutesIsCutWithAWarning() throws IOException {
        removeUnderASession(HaproxyVersion.V2_6);

        driven.skip(Duration.ofMinutes(28));
        driven.apply(Plans.service(POOL).ready(HOST, staying.port()).plan(2));
        assertThat(session.answered("late")).isTrue();
        driven.skip(Duration.ofMinutes(2));

        awaitDeleted();
        assertThat(session.answered("too late")).isFalse();
        assertThat(driven.events).anyMatch(event -> event.toString().contains("sessions cut after 30 minutes: 1"));
    }

    @Test
    void aServerThatIsListedAgainKeepsItsSessionAndServesAgain() throws IOException {
        removeUnderASession(HaproxyVersion.V2_6);

        driven.apply(Plans.service(POOL)
                .ready(HOST, staying.port())
                .unchecked(HOST, leaving.port())
                .plan(2));
        driven.apply(Plans.service(POOL)
                .ready(HOST, staying.port())
                .ready(HOST, leaving.port())
                .plan(3));

        assertThat(session.answered("still")).isTrue();
        assertThat(haproxy.server(POOL, name(leaving)))
                .returns(Admin.READY, ServerState::admin)
                .returns(true, ServerState::checkEnabled);
    }
}
