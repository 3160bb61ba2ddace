package org.bolabaden.outrider.core.haproxy.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.haproxy.sync.DrivenHaproxy.eventually;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bolabaden.outrider.core.haproxy.EachHaproxy;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.haproxy.TcpClient;
import org.bolabaden.outrider.core.haproxy.TcpServer;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerPlan.Role;
import org.bolabaden.outrider.support.events.Event;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class HaproxyReconcileLoopTest {
    private static final String REDIS = "redis-main";

    private HaproxyProcess haproxy;
    private DrivenHaproxy driven;

    @AfterEach
    void stop() {
        if (driven != null) {
            driven.close();
        } else if (haproxy != null) {
            haproxy.close();
        }
    }

    @EachHaproxy
    void serversTakeTheStateAndWeightOfThePlan(HaproxyVersion version) {
        start(version, "server a:1 127.0.0.1:1 weight 50", "server b:2 127.0.0.1:2", "server c:3 127.0.0.1:3 disabled");

        apply(Plans.service(REDIS).maint("a", 1).drain("b", 2).ready("c", 3, 7).plan(1));

        assertThat(haproxy.server(REDIS, "a:1").admin()).isEqualTo(Admin.MAINT);
        assertThat(haproxy.server(REDIS, "b:2").admin()).isEqualTo(Admin.DRAIN);
        assertThat(haproxy.server(REDIS, "c:3"))
                .returns(Admin.READY, ServerState::admin)
                .returns(7, ServerState::weight)
                .returns(true, ServerState::serving);

        apply(Plans.service(REDIS)
                .ready("a", 1, 256)
                .ready("b", 2, 0)
                .maint("c", 3)
                .plan(2));

        assertThat(haproxy.server(REDIS, "a:1")).returns(256, ServerState::weight);
        assertThat(haproxy.server(REDIS, "b:2"))
                .returns(Admin.READY, ServerState::admin)
                .returns(0, ServerState::weight);
        assertThat(haproxy.server(REDIS, "c:3").admin()).isEqualTo(Admin.MAINT);
        assertThat(names()).containsExactly("haproxy_up");
    }

    @EachHaproxy
    void aMissingServerIsAddedAndOneThatTheRegistryDroppedIsDeleted(HaproxyVersion version) {
        start(version, "default-server check", "server a:1 127.0.0.1:1", "server by-hand 127.0.0.1:99");

        apply(Plans.service(REDIS)
                .ready("a", 1)
                .ready("b", 2, "127.0.0.2")
                .server("c", 3, Admin.MAINT, 5, Role.ACTIVE, Optional.of(InetAddress.ofLiteral("::1")))
                .plan(1));

        assertThat(haproxy.server(REDIS, "b:2"))
                .returns(Admin.READY, ServerState::admin)
                .returns(100, ServerState::weight)
                .returns(true, ServerState::checkEnabled)
                .returns(Optional.of(InetAddress.ofLiteral("127.0.0.2")), ServerState::address);
        assertThat(haproxy.server(REDIS, "c:3").admin()).isEqualTo(Admin.MAINT);

        apply(Plans.service(REDIS).ready("a", 1).plan(2));

        DrivenHaproxy.eventually(() -> assertThat(haproxy.read().servers().keySet())
                .containsExactlyInAnyOrder(new ServerRef(REDIS, "a:1"), new ServerRef(REDIS, "by-hand")));
        assertThat(haproxy.server(REDIS, "by-hand").admin()).isEqualTo(Admin.READY);
    }

    @EachHaproxy
    void whatIsChangedByHandIsPutRightAndCounted(HaproxyVersion version) {
        start(version, "server a:1 127.0.0.1:1 weight 100", "server b:2 127.0.0.1:2 weight 100");
        apply(Plans.service(REDIS).ready("a", 1).maint("b", 2).plan());

        // Again until it is seen: what differs within the first moments with a worker is replayed, not counted.
        // A drift is counted before it is undone, so the count has to be read after the state.
        eventually(() -> {
            if (haproxy.server(REDIS, "a:1").admin() == Admin.READY && driven.drifts.get() == 0) {
                haproxy.byHand("set server " + REDIS + "/a:1 state maint");
            }
            assertThat(driven.drifts).hasValue(1);
        });

        eventually(() -> assertThat(haproxy.server(REDIS, "a:1").admin()).isEqualTo(Admin.READY));
        assertThat(driven.events)
                .filteredOn(event -> event.name().equals("haproxy_drift"))
                .singleElement()
                .returns(Optional.of("maint"), Event::from)
                .returns(Optional.of("ready"), Event::to)
                .returns(Optional.of("a:1"), Event::backend);
    }

    @EachHaproxy
    void aRestartedProxyIsBroughtBackToThePlan(HaproxyVersion version) throws Exception {
        start(version, "server a:1 127.0.0.1:1", "server b:2 127.0.0.1:2");
        apply(Plans.service(REDIS).ready("a", 1).maint("b", 2).plan());

        haproxy.kill();
        eventually(() -> assertThat(names()).contains("haproxy_down"));
        haproxy.restart();

        eventually(() -> assertThat(haproxy.server(REDIS, "b:2").admin()).isEqualTo(Admin.MAINT));
        eventually(() -> assertThat(names()).endsWith("haproxy_worker_changed", "haproxy_up"));
        assertThat(driven.drifts).hasValue(0);
        assertThat(names().stream().filter("haproxy_down"::equals)).hasSize(1);
    }

    @EachHaproxy
    void aReloadUnlearnsNothing(HaproxyVersion version) throws Exception {
        haproxy = HaproxyProcess.of(version)
                .asRendered()
                .backend(REDIS, "server a:1 127.0.0.1:1", "server b:2 127.0.0.1:2")
                .masterWorker()
                .start();
        start();
        Plan plan = Plans.service(REDIS)
                .ready("a", 1, 33)
                .maint("b", 2)
                .ready("c", 3, "127.0.0.3")
                .plan(1);
        apply(plan);
        long before = driven.reconcileLoop.actual().orElseThrow().worker().pid();

        haproxy.reload();
        driven.reconcileLoop.submit(Plans.service(REDIS)
                .ready("a", 1, 34)
                .maint("b", 2)
                .ready("c", 3, "127.0.0.3")
                .plan(2));

        eventually(() -> assertThat(haproxy.read().worker().pid()).isNotEqualTo(before));
        eventually(() -> {
            assertThat(haproxy.server(REDIS, "a:1").weight()).isEqualTo(34);
            assertThat(haproxy.server(REDIS, "b:2").admin()).isEqualTo(Admin.MAINT);
            assertThat(haproxy.server(REDIS, "c:3").serving()).isTrue();
        });
        assertThat(driven.drifts).hasValue(0);
    }

    @EachHaproxy
    void aStaticAlgorithmTakesTheWholeWeightOrNone(HaproxyVersion version) {
        start(version, "balance source", "server a:1 127.0.0.1:1 weight 50", "server b:2 127.0.0.1:2 weight 50");

        apply(Plans.service(REDIS)
                .ready("a", 1, 100)
                .ready("b", 2, 0)
                .ready("c", 3, "127.0.0.1")
                .plan());

        assertThat(haproxy.server(REDIS, "a:1").weight()).isEqualTo(50);
        assertThat(haproxy.server(REDIS, "b:2").weight()).isZero();
        assertThat(names()).filteredOn("server_not_added"::equals).hasSize(1);
    }

    @EachHaproxy
    void aCheckOfHaproxyThatDisagreesIsOverruledOnceAndReported(HaproxyVersion version) {
        haproxy = HaproxyProcess.of(version)
                .asRendered()
                .backend(REDIS, "server a:1 127.0.0.1:1 weight 100 check inter 50ms fall 1")
                .start();
        eventually(() -> assertThat(haproxy.server(REDIS, "a:1").operational()).isZero());
        start();

        driven.reconcileLoop.submit(Plans.service(REDIS).ready("a", 1).plan());

        eventually(() -> assertThat(names()).contains("haproxy_check_disagrees"));
        eventually(() -> assertThat(haproxy.byHand("show stat -1 4 -1")).contains("DOWN"));
        eventually(() -> assertThat(driven.applied).containsExactly(1L));
        assertThat(names().stream().filter("haproxy_check_disagrees"::equals)).hasSize(1);
    }

    @EachHaproxy
    void anAddedServerIsReachedAsItsNeighboursAre(HaproxyVersion version) throws Exception {
        try (TcpServer mail = TcpServer.echo()) {
            haproxy = HaproxyProcess.of(version)
                    .backend("imaps", "server old 127.0.0.1:1 send-proxy-v2 maxconn 100")
                    .frontend("in", "imaps")
                    .start();
            start();

            InetAddress address = InetAddress.getLoopbackAddress();
            apply(Plans.service("imaps")
                    .ready("old", 1)
                    .server("mail", mail.port(), Admin.MAINT, 100, Role.ACTIVE, Optional.of(address))
                    .plan(1));
            apply(Plans.service("imaps")
                    .maint("old", 1)
                    .ready("mail", mail.port(), "127.0.0.1")
                    .plan(2));

            assertThat(haproxy.server("imaps", "mail:" + mail.port()).weight())
                    .as("by its file the other one weighs 1")
                    .isEqualTo(1);
            try (TcpClient client = new TcpClient(haproxy.port("in"))) {
                client.send("hello");
                eventually(() -> assertThat(mail.received())
                        .startsWith("\r\n\r\n\0\r\nQUIT\n")
                        .endsWith("hello"));
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = "V2_6")
    void aServerThatMayHaveToBeReachedOtherwiseIsNotAddedAndTheLineToWriteIsSaid(HaproxyVersion version) {
        haproxy = HaproxyProcess.of(version)
                .backend(
                        REDIS,
                        "server a:1 127.0.0.1:1 send-proxy",
                        "server b:2 127.0.0.1:2",
                        "server standby 127.0.0.1:9")
                .backend("shop", "server c:3 127.0.0.1:3 cookie c:3 maxconn 20")
                .start();
        start();

        apply(Plans.service(REDIS)
                .ready("a", 1)
                .fallback("b", 2)
                .ready("new", 5, "127.0.0.1")
                .and("shop")
                .fallback("c", 3)
                .ready("new", 6, "127.0.0.1")
                .plan(1));
        driven.reconcileLoop.filesWritten(1);

        eventually(() -> assertThat(driven.events.stream()
                        .filter(event -> event.name().equals("server_not_added"))
                        .map(event -> event.backend().orElse("") + ": " + event.reason()))
                .hasSize(2)
                .anySatisfy(told -> assertThat(told)
                        .startsWith("new:5: ")
                        .contains("a:1 has 'send-proxy' and b:2 has not", "'server new:5 127.0.0.1:5 send-proxy'"))
                .anySatisfy(told -> assertThat(told)
                        .startsWith("new:6: ")
                        .contains(
                                "'cookie' option is not accepted for dynamic server",
                                "'server new:6 127.0.0.1:6 cookie new:6 maxconn 20'")));
        assertThat(haproxy.read().servers().keySet())
                .extracting(ServerRef::server)
                .containsExactlyInAnyOrder("a:1", "b:2", "standby", "c:3");
        assertThat(haproxy.server("shop", "c:3").serving())
                .as("it stands in for the one that is not there")
                .isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = "V2_6")
    void whatCannotBeDrivenIsSaidOnce(HaproxyVersion version) {
        start(version, "server a:1 127.0.0.1:1");

        apply(Plans.service(REDIS)
                .ready("a", 1)
                .tls("far.example.org")
                .and("other")
                .ready("b", 2)
                .plan(1));
        apply(Plans.service(REDIS)
                .maint("a", 1)
                .tls("far.example.org")
                .and("other")
                .ready("b", 2)
                .plan(2));

        assertThat(names())
                .as("both may come with the files that are being delivered")
                .doesNotContain("server_not_added", "haproxy_backend_missing");
        driven.reconcileLoop.filesWritten(1);
        eventually(() -> assertThat(names()).contains("server_not_added", "haproxy_backend_missing"));
        driven.reconcileLoop.filesWritten(2);
        apply(Plans.service(REDIS)
                .ready("a", 1)
                .tls("far.example.org")
                .and("other")
                .ready("b", 2)
                .plan(3));
        assertThat(names()).containsOnlyOnce("server_not_added", "haproxy_backend_missing");
    }

    @ParameterizedTest
    @EnumSource(names = "V2_6")
    void aBackendThatComesWithTheNextReloadIsNotTold(HaproxyVersion version) throws Exception {
        haproxy = HaproxyProcess.of(version)
                .asRendered()
                .backend(REDIS, "server a:1 127.0.0.1:1")
                .masterWorker()
                .start();
        start();
        Plan plan =
                Plans.service(REDIS).ready("a", 1).and("other").ready("b", 2).plan(1);
        apply(plan);

        haproxy.configure("backend redis-main\n server a:1 127.0.0.1:1\nbackend other\n server b:2 127.0.0.1:2\n");
        haproxy.reload();
        eventually(() -> assertThat(driven.reconcileLoop.actual().orElseThrow().backends())
                .contains("other"));
        driven.reconcileLoop.filesWritten(1);
        apply(Plans.service(REDIS).ready("a", 1).and("other").maint("b", 2).plan(2));

        assertThat(names()).doesNotContain("haproxy_backend_missing");
    }

    @Test
    void thatHaproxyIsDownIsSaidWithTheSocket() {
        start(HaproxyVersion.V2_6, "server a:1 127.0.0.1:1");
        eventually(() -> assertThat(names()).contains("haproxy_up"));

        haproxy.kill();

        eventually(() -> assertThat(driven.events)
                .filteredOn(event -> event.name().equals("haproxy_down"))
                .singleElement()
                .extracting(event -> event.reason().orElseThrow())
                .asString()
                .startsWith("HAProxy's runtime socket " + haproxy.socket() + ": "));
    }

    @EachHaproxy
    void aPlanThatWasMadeBeforeHaproxyWasFirstSeenIsNotAppliedWhenItIsOutdatedByThat(HaproxyVersion version) {
        haproxy = HaproxyProcess.of(version)
                .asRendered()
                .backend(REDIS, "server a:1 127.0.0.1:1 weight 50", "server b:2 127.0.0.1:2 weight 50")
                .start();
        List<String> met = new CopyOnWriteArrayList<>();
        driven = new DrivenHaproxy(haproxy, actual -> {
            met.add(actual.server(new ServerRef(REDIS, "a:1")).orElseThrow().admin()
                    + " "
                    + actual.server(new ServerRef(REDIS, "a:1")).orElseThrow().weight());
            return 2;
        });
        driven.reconcileLoop.submit(
                Plans.service(REDIS).maint("a", 1).maint("b", 2).plan(1));
        eventually(() -> assertThat(names()).contains("haproxy_up"));

        driven.reconcileLoop.submit(
                Plans.service(REDIS).maint("a", 1).maint("b", 2).plan(2));
        apply(Plans.service(REDIS).ready("a", 1).maint("b", 2).plan(3));

        assertThat(met).containsExactly("READY 50");
        assertThat(driven.applied).containsExactly(3L);
        assertThat(haproxy.server(REDIS, "b:2").admin()).isEqualTo(Admin.MAINT);
    }

    private void start(HaproxyVersion version, String... lines) {
        haproxy = HaproxyProcess.of(version).asRendered().backend(REDIS, lines).start();
        start();
    }

    private void start() {
        driven = new DrivenHaproxy(haproxy);
    }

    private void apply(Plan plan) {
        driven.apply(plan);
    }

    private List<String> names() {
        return driven.names();
    }
}
