package org.bolabaden.outrider.core.haproxy.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.haproxy.sync.DrivenHaproxy.eventually;

import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.BackendAction;
import org.bolabaden.outrider.core.haproxy.EachHaproxy;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.haproxy.TcpServer;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/**
 * Beside a backend that the user wrote himself, whose check asks another port who the primary is: it is open on the one
 * server and closed on the other, while sessions can connect to both.
 */
@Tag("slow")
class UserWrittenBackendsHaproxyTest {
    private static final String DATABASE = "database";
    private static final int UP = 2;
    private static final int DOWN = 0;

    private TcpServer primary;
    private DrivenHaproxy driven;

    private void start(HaproxyVersion version, String... byHand) throws IOException {
        primary = TcpServer.echo();
        HaproxyProcess haproxy = HaproxyProcess.of(version)
                .backend(
                        DATABASE,
                        "default-server inter 50ms fall 1 rise 30",
                        "server one 127.0.0.1:11 weight 10 check port " + primary.port(),
                        "server two 127.0.0.1:12 weight 10 check port 1",
                        "server standby 127.0.0.1:13 weight 10 backup")
                .start();
        eventually(
                () -> assertThat(haproxy.server(DATABASE, "two").operational()).isEqualTo(DOWN));
        Stream.of(byHand).forEach(haproxy::byHand);
        driven = new DrivenHaproxy(haproxy);
    }

    @AfterEach
    void stop() throws Exception {
        driven.close();
        primary.close();
    }

    private static Plans database() {
        return Plans.service(DATABASE).optIn(BackendAction.MARK_DOWN);
    }

    private ServerState server(String name) {
        return driven.haproxy.server(DATABASE, name);
    }

    @EachHaproxy
    void whoIsDownByHaproxysOwnCheckStaysDownAndWhatToWriteIsSaidOnce(HaproxyVersion version) throws IOException {
        start(version);

        driven.apply(database()
                .ready("127.0.0.1", 11)
                .ready("127.0.0.1", 12)
                .fallback("127.0.0.1", 13)
                .plan());

        assertThat(server("one")).returns(UP, ServerState::operational).returns(10, ServerState::weight);
        assertThat(server("two")).returns(DOWN, ServerState::operational).returns(10, ServerState::weight);
        assertThat(server("standby")).returns(10, ServerState::weight);
        assertThat(driven.names()).as("our own check may be about to agree").doesNotContain("haproxy_check_disagrees");
        driven.skip(Duration.ofSeconds(10));
        eventually(() -> assertThat(driven.names()).contains("haproxy_check_disagrees"));
        assertThat(driven.events)
                .filteredOn(event -> event.name().equals("haproxy_check_disagrees"))
                .hasSize(1)
                .first()
                .satisfies(event -> assertThat(event.reason().orElseThrow()).contains("check: {type: http, port: 1}"));
    }

    @EachHaproxy
    void whoIsDeadByOurChecksGoesAndComesBackWhenHaproxysCheckHasPassed(HaproxyVersion version) throws IOException {
        start(version);

        driven.apply(database()
                .maint("127.0.0.1", 11)
                .maint("127.0.0.1", 12)
                .ready("127.0.0.1", 13)
                .plan(1));
        assertThat(server("one"))
                .returns(DOWN, ServerState::operational)
                .returns(Admin.READY, ServerState::admin)
                .returns(true, ServerState::checkEnabled);

        driven.apply(database()
                .ready("127.0.0.1", 11)
                .ready("127.0.0.1", 12)
                .ready("127.0.0.1", 13)
                .plan(2));
        eventually(() -> assertThat(server("one").operational()).isEqualTo(UP));
        assertThat(server("two").operational()).isEqualTo(DOWN);
    }

    @EachHaproxy
    void whatAnOperatorHasInMaintenanceStaysThere(HaproxyVersion version) throws IOException {
        start(version, "set server database/standby state maint");

        driven.apply(database().ready("127.0.0.1", 11).ready("127.0.0.1", 13).plan());

        assertThat(server("standby").admin()).isEqualTo(Admin.MAINT);
    }

    @EachHaproxy
    void whoWasDeadWhenWeStoppedComesBackByHaproxysCheck(HaproxyVersion version) throws IOException {
        start(version);
        driven.apply(database().maint("127.0.0.1", 11).ready("127.0.0.1", 13).plan());
        assertThat(server("one").serving()).isFalse();

        driven.reconcileLoop.close();

        eventually(() -> assertThat(server("one").serving()).isTrue());
    }

    @EachHaproxy
    void theOnlyOneThatHaproxyHasUpGoesByAnOperatorsForceAlone(HaproxyVersion version) throws IOException {
        start(version, "set server database/standby state maint");

        driven.apply(database().maint("127.0.0.1", 11).ready("127.0.0.1", 12).plan(3));
        assertThat(server("one").serving()).isTrue();

        driven.apply(database().drain("127.0.0.1", 11).ready("127.0.0.1", 12).plan(4));
        assertThat(server("one").admin()).isEqualTo(Admin.DRAIN);

        driven.apply(database().ready("127.0.0.1", 11).ready("127.0.0.1", 12).plan(5));
        assertThat(server("one")).returns(Admin.READY, ServerState::admin).returns(UP, ServerState::operational);
    }
}
