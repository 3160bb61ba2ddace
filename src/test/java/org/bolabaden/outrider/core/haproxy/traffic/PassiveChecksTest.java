package org.bolabaden.outrider.core.haproxy.traffic;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.EachHaproxy;
import org.bolabaden.outrider.core.haproxy.EchoServer;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.PatientSocket;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.sync.DrivenHaproxy;
import org.bolabaden.outrider.core.haproxy.sync.HaproxyReconcileLoop;
import org.bolabaden.outrider.core.haproxy.sync.ReconcileMetricsListener;
import org.bolabaden.outrider.support.process.FreePorts;
import org.bolabaden.outrider.support.process.Opened;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class PassiveChecksTest {
    private static final String WEB = "web";

    private final Map<BackendId, PassiveCheckSignal> suspected = new ConcurrentHashMap<>();

    @AutoClose
    private final Opened open = new Opened();

    private HaproxyProcess haproxy;

    @EachHaproxy
    void requestsThatHangAreNoticedBeforeAnyTimeout(HaproxyVersion version) throws IOException {
        ServerSocket silent = open.add(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
        watch(version, silent.getLocalPort());

        Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> {
            open.add(new Socket(InetAddress.getLoopbackAddress(), haproxy.port("in")))
                    .getOutputStream()
                    .write("GET / HTTP/1.0\r\n\r\n".getBytes(US_ASCII));
            return suspected.containsValue(PassiveCheckSignal.STALL);
        });
    }

    @EachHaproxy
    void onlyOnTheHopAnAnswerOf502ToAPostCountsAsAnError(HaproxyVersion version) throws Exception {
        String hop = HopBackendNames.ofPool(new ServiceName("shop"), EntryPointScheme.HTTPS);
        int owner = FreePorts.next();
        List<String> pool = List.of("mode http", "server owner 127.0.0.1:" + owner);
        haproxy = open.add(HaproxyProcess.of(version)
                .section(
                        "frontend owner",
                        List.of("mode http", "bind 127.0.0.1:" + owner, "http-request return status 502"))
                .httpFrontend("hop", hop)
                .httpFrontend("plain", WEB)
                .section("backend " + hop, pool)
                .section("backend " + WEB, pool)
                .start());

        for (String frontend : List.of("hop", "plain")) {
            assertThat(haproxy.send(frontend, "POST / HTTP/1.0\r\nContent-Length: 0\r\n\r\n"))
                    .contains("502");
        }

        Awaitility.await()
                .untilAsserted(() -> assertThat(counters().get(hop + "/owner").responseErrors())
                        .isOne());
        assertThat(counters().get(WEB + "/owner").responseErrors()).isZero();
    }

    @EachHaproxy
    void ofManyServersOnlyThoseWithTrafficAreReadAgain(HaproxyVersion version) throws Exception {
        EchoServer echo = open.add(new EchoServer("echo"));
        String[] quiet = IntStream.rangeClosed(0, ServerCountersReader.FEW_SERVERS)
                .mapToObj(number -> "server s" + number + " 127.0.0.1:1")
                .toArray(String[]::new);
        haproxy = open.add(HaproxyProcess.of(version)
                .frontend("in", WEB)
                .backend("quiet", quiet)
                .backend(WEB, "server echo 127.0.0.1:" + echo.port())
                .start());
        ServerCountersReader reader =
                new ServerCountersReader(new RuntimeSocket(haproxy.socket(), Duration.ofSeconds(30)));
        Set<String> servers = counters().keySet();
        ServerCounters first = reader.read(servers).get("quiet/s0");

        assertThat(haproxy.send("in", "GET / HTTP/1.0\r\n\r\n")).contains("200");

        Awaitility.await().untilAsserted(() -> assertThat(reader.read(servers)).isEqualTo(counters()));
        assertThat(reader.read(servers).get(WEB + "/echo").sessionsTotal()).isOne();
        assertThat(reader.read(servers).get("quiet/s0")).isSameAs(first);
    }

    private Map<String, ServerCounters> counters() throws IOException {
        return ServerCounters.parse(PatientSocket.ask(haproxy.socket(), ServerCounters.REQUEST)
                .lines()
                .toList());
    }

    private void watch(HaproxyVersion version, int port) {
        haproxy = open.add(HaproxyProcess.of(version)
                .frontend("in", WEB)
                .backend(WEB, "retries 0", "server 127.0.0.1:" + port + " 127.0.0.1:" + port)
                .start());
        HaproxyReconcileLoop reconcileLoop = open.add(DrivenHaproxy.reconcileLoop(
                haproxy.runtime(), event -> {}, ReconcileMetricsListener.NONE, actual -> 0));
        PassiveChecks watch =
                open.add(new PassiveChecks(haproxy.runtime(), reconcileLoop, suspected::put, event -> {}));
        reconcileLoop.submit(Plans.service(WEB).ready("127.0.0.1", port).plan(1));
        reconcileLoop.start();
        watch.start();
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(() -> !reconcileLoop.reading().bound().isEmpty());
    }
}
