package org.bolabaden.outrider.core.haproxy.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.haproxy.sync.DrivenHaproxy.eventually;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.haproxy.EachHaproxy;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.haproxy.TcpServer;
import org.bolabaden.outrider.core.haproxy.desired.ServiceToHaproxyMapping;
import org.bolabaden.outrider.core.haproxy.desired.ServiceToHaproxyMatcher;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.support.http.PlainHttpServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a client gets, as HAProxy tells it. */
@Tag("slow")
class ServersInRotationTest {
    private static final Plan TWO =
            Plans.service("site").ready("a", 1).ready("b", 2).plan();

    private HaproxyProcess haproxy;

    @AfterEach
    void stop() {
        if (haproxy != null) {
            haproxy.close();
        }
    }

    @EachHaproxy
    void whomItsOwnCheckHoldsDownIsOutWithWhatThatCheckSaid(HaproxyVersion version) {
        run(version, "server a:1 127.0.0.1:1 check inter 50ms fall 1", "server b:2 127.0.0.1:2");

        eventually(() -> assertThat(serving(TWO)).containsExactly("b:2"));
        eventually(() -> assertThat(out(TWO, 0))
                .hasValueSatisfying(out -> assertThat(out)
                        .returns("haproxy", BackendsReceivingTraffic.Out::by)
                        .returns("down", BackendsReceivingTraffic.Out::state)
                        .extracting(BackendsReceivingTraffic.Out::reason)
                        .asString()
                        .startsWith("HAProxy itself has taken site/a:1 out, its check says: L4CON")));
        assertThat(out(TWO, 1)).isEmpty();
    }

    @EachHaproxy
    void whomAnOperatorTookOutIsOutAndTheLastOneTakesTheServiceWithIt(HaproxyVersion version) {
        run(version, "server a:1 127.0.0.1:1", "server b:2 127.0.0.1:2");
        assertThat(serving(TWO)).containsExactly("a:1", "b:2");

        haproxy.byHand("set server site/a:1 state maint");
        haproxy.byHand("set server site/b:2 state drain");

        assertThat(serving(TWO)).isEmpty();
        assertThat(out(TWO, 0).orElseThrow().state()).isEqualTo("maint");
        assertThat(out(TWO, 1).orElseThrow().state()).isEqualTo("drain");
        Plan wanted = Plans.service("site").maint("a", 1).drain("b", 2).plan();
        assertThat(out(wanted, 0)).as("the plan has it so").isEmpty();
    }

    @EachHaproxy
    void backupsServeWhenNobodyElseIsLeft(HaproxyVersion version) {
        String[] servers = {
            "server x:9 127.0.0.1:9", "server a:1 127.0.0.1:1 backup", "server b:2 127.0.0.1:2 backup weight 100"
        };
        run(version, servers);
        assertThat(serving(TWO)).as("an operator's own server serves").isEmpty();

        haproxy.byHand("set server site/x:9 state maint");

        assertThat(serving(TWO)).as("the first alone").containsExactly("a:1");
        haproxy.close();
        run(version, "option allbackups", servers[1], servers[2]);
        assertThat(serving(TWO)).containsExactly("a:1", "b:2");
    }

    @Test
    void whoAsksForNoNewSessionsGetsNone() throws Exception {
        AtomicInteger status = new AtomicInteger(200);
        PlainHttpServer server = new PlainHttpServer(exchange -> {
            PlainHttpServer.respond(exchange, status.get(), "");
        });
        try {
            run(
                    HaproxyVersion.V2_6,
                    "mode http",
                    "option httpchk",
                    "http-check disable-on-404",
                    "timeout check 5s",
                    "server a:1 127.0.0.1:%d check inter 50ms".formatted(server.port()),
                    "server b:2 127.0.0.1:2");
            eventually(() -> assertThat(haproxy.read().serverStats().get(new ServerRef("site", "a:1")))
                    .returns("L7OK", ProxyStats::checkStatus));

            status.set(404);

            eventually(() -> assertThat(serving(TWO)).containsExactly("b:2"));
            assertThat(out(TWO, 0).orElseThrow()).returns("stopping", BackendsReceivingTraffic.Out::state);
        } finally {
            server.close();
        }
    }

    @Test
    void aProxyThatDoesNotAnswerServesNobody() {
        ServicePlan site = TWO.services().values().iterator().next();

        BackendsReceivingTraffic.Served gone =
                new ServersInRotation(Optional.empty(), ServiceToHaproxyMapping.NONE, true).served(site);

        assertThat(site.servers())
                .noneMatch(gone::serving)
                .allSatisfy(server -> assertThat(gone.out(server))
                        .hasValueSatisfying(out -> assertThat(out.state()).isEqualTo("unreachable")));
    }

    @Test
    void whatAnotherProxyMayServeIsAsPlanned() {
        run(HaproxyVersion.V2_6, "server a:1 127.0.0.1:1");
        ServicePlan other = Plans.service("www.example.org")
                .http()
                .ready("c", 3)
                .plan()
                .services()
                .values()
                .iterator()
                .next();

        assertThat(view(TWO).served(other)).isEqualTo(BackendsReceivingTraffic.Served.AS_PLANNED);
    }

    @Test
    void aServerIsDoubtedWhileHaproxysCheckCountsItsFailures() throws Exception {
        TcpServer first = TcpServer.echo();
        run(
                HaproxyVersion.V3_2,
                "server a:1 127.0.0.1:%d check inter 50ms fall 10000".formatted(first.port()),
                "server b:2 127.0.0.1:2");
        ServicePlan site = TWO.services().values().iterator().next();
        eventually(() -> assertThat(site.servers()).noneMatch(view(TWO).served(site)::doubts));

        first.close();

        eventually(() -> assertThat(site.servers().stream().map(view(TWO).served(site)::doubts))
                .containsExactly(true, false));
    }

    private void run(HaproxyVersion version, String... lines) {
        haproxy = HaproxyProcess.of(version).asRendered().backend("site", lines).start();
    }

    private BackendsReceivingTraffic view(Plan plan) {
        ActualState actual = haproxy.read();
        List<Service> services =
                plan.services().values().stream().map(ServicePlan::service).toList();
        return new ServersInRotation(
                Optional.of(actual),
                ServiceToHaproxyMatcher.bind(
                        services, ServiceToHaproxyMatcher::literal, actual, ServiceToHaproxyMapping.NONE),
                true);
    }

    private List<String> serving(Plan plan) {
        ServicePlan site = plan.services().values().iterator().next();
        BackendsReceivingTraffic.Served served = view(plan).served(site);
        return site.servers().stream()
                .filter(served::serving)
                .map(server -> server.backend().id().serverName())
                .toList();
    }

    private Optional<BackendsReceivingTraffic.Out> out(Plan plan, int server) {
        ServicePlan site = plan.services().values().iterator().next();
        ServerPlan one = site.servers().get(server);
        return view(plan).served(site).out(one);
    }
}
