package org.bolabaden.outrider.core.haproxy.traffic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.EachHaproxy;
import org.bolabaden.outrider.core.haproxy.EchoServer;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.haproxy.desired.ServiceToHaproxyMapping;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.TrafficTotals;
import org.bolabaden.outrider.core.haproxy.socket.WorkerInfo;
import org.bolabaden.outrider.core.haproxy.sync.DrivenHaproxy;
import org.bolabaden.outrider.core.haproxy.sync.HaproxyReconcileLoop;
import org.bolabaden.outrider.core.haproxy.sync.HaproxyStats;
import org.bolabaden.outrider.core.haproxy.sync.ReconcileMetricsListener;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.report.traffic.RequestMetrics;
import org.bolabaden.outrider.core.report.traffic.ServiceTrafficTotals;
import org.bolabaden.outrider.support.observe.MetricsWriter;
import org.bolabaden.outrider.support.observe.PrometheusTextWriter;
import org.bolabaden.outrider.support.observe.RequestCounts;
import org.bolabaden.outrider.support.process.FreePorts;
import org.bolabaden.outrider.support.process.Opened;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class TrafficMetricsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @AutoClose
    private final Opened open = new Opened();

    private final AtomicReference<Plan> plan = new AtomicReference<>(Plan.EMPTY);
    private HaproxyProcess haproxy;
    private HaproxyReconcileLoop reconcileLoop;
    private HaproxyRequestCounter requests;
    private final Map<ServiceName, RequestCounts> totals = new HashMap<>();

    private void drive(HaproxyProcess.Builder builder, Plan wanted) {
        haproxy = open.add(builder.start());
        reconcileLoop = open.add(DrivenHaproxy.reconcileLoop(
                haproxy.runtime(), event -> {}, ReconcileMetricsListener.NONE, actual -> 0));
        requests = new HaproxyRequestCounter(haproxy.runtime(), reconcileLoop);
        want(wanted);
        reconcileLoop.start();
        Awaitility.await().atMost(TIMEOUT).until(() -> reconcileLoop.proven().isPresent());
    }

    private void want(Plan wanted) {
        plan.set(wanted);
        reconcileLoop.submit(wanted);
    }

    private String scraped() {
        List<ServiceTrafficTotals> services = requests.take().entrySet().stream()
                .map(one -> new ServiceTrafficTotals(
                        one.getKey(),
                        totals.merge(one.getKey(), one.getValue().grown(), RequestCounts::plus),
                        0,
                        Optional.of(one.getValue()),
                        false))
                .toList();
        return written(new TrafficMetrics(reconcileLoop.reading()::statistics, plan::get, System::nanoTime))
                + (services.isEmpty() ? "" : written(out -> RequestMetrics.write(out, services)));
    }

    private static String written(MetricsWriter.Source metrics) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrometheusTextWriter exposition = new PrometheusTextWriter(out);
        metrics.write(exposition);
        exposition.flush();
        return out.toString(UTF_8);
    }

    private void awaitSeries(String... lines) {
        Awaitility.await()
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(scraped().lines()).contains(lines));
    }

    private String get() throws IOException {
        return haproxy.send("in", "GET / HTTP/1.0\r\n\r\n");
    }

    private static String server(int port) {
        return "server 127.0.0.1:" + port + " 127.0.0.1:" + port;
    }

    @EachHaproxy
    void requestsErrorsAndTimesAreThoseOfHaproxy(HaproxyVersion version) throws IOException {
        int echo = open.add(new EchoServer("echo")).port();
        drive(
                HaproxyProcess.of(version)
                        .httpFrontend("in", "web")
                        .backend("web", "mode http", server(echo))
                        .backend("nobodys", server(echo)),
                Plans.service("web").http().ready("127.0.0.1", echo).plan());
        for (int i = 0; i < 3; i++) {
            assertThat(get()).contains("200");
        }

        String labels = "{service=\"web\",backend=\"127.0.0.1:" + echo + "\",node=\"127.0.0.1\"";
        awaitSeries(
                "outrider_service_requests_total{service=\"web\"} 3.0",
                "outrider_service_response_seconds_count{service=\"web\"} 3.0",
                "outrider_service_sessions{service=\"web\"} 0.0",
                "outrider_service_errors_total{service=\"web\",kind=\"connect\"} 0.0",
                "outrider_service_errors_total{service=\"web\",kind=\"http_5xx\"} 0.0",
                "outrider_service_errors_total{service=\"web\",kind=\"redispatch\"} 0.0",
                "outrider_upstream_queue{service=\"web\"} 0.0",
                "outrider_upstream_requests_total" + labels + "} 3.0",
                "outrider_upstream_sessions" + labels + "} 0.0",
                "outrider_upstream_errors_total" + labels + ",kind=\"http_5xx\"} 0.0");
        assertThat(scraped())
                .contains("outrider_upstream_response_seconds" + labels, "outrider_upstream_connect_seconds" + labels)
                .doesNotContain("nobodys");
    }

    @Test
    void requestsCountFromTheFirstReadingHoweverLateTheyAreAskedFor() throws IOException {
        int echo = open.add(new EchoServer("echo")).port();
        drive(
                HaproxyProcess.of(HaproxyVersion.V2_6).frontend("in", "db").backend("db", server(echo)),
                Plans.service("db").ready("127.0.0.1", echo).plan());
        get();
        get();

        requests.read();

        awaitSeries("outrider_service_requests_total{service=\"db\"} 2.0");
    }

    @Test
    void aReloadLosesNoRequestAndInventsNone() throws IOException, InterruptedException {
        int echo = open.add(new EchoServer("echo")).port();
        drive(
                HaproxyProcess.of(HaproxyVersion.V2_6)
                        .masterWorker()
                        .frontend("in", "db")
                        .backend("db", server(echo)),
                Plans.service("db").ready("127.0.0.1", echo).plan());
        long first = haproxy.read().worker().pid();
        get();
        get();

        requests.read();
        haproxy.reload();
        Awaitility.await()
                .atMost(TIMEOUT)
                .until(() -> reconcileLoop
                        .proven()
                        .filter(proof -> proof.workerPid() != first)
                        .isPresent());
        for (int i = 0; i < 3; i++) {
            get();
        }

        awaitSeries("outrider_service_requests_total{service=\"db\"} 5.0");
    }

    @Test
    void aServerThatRefusesIsCountedAsThat() throws IOException {
        int closed = FreePorts.next();
        drive(
                HaproxyProcess.of(HaproxyVersion.V2_6).frontend("in", "db").backend("db", "retries 2", server(closed)),
                Plans.service("db").ready("127.0.0.1", closed).plan());

        assertThat(get()).isEmpty();

        awaitSeries(
                "outrider_service_requests_total{service=\"db\"} 1.0",
                "outrider_service_errors_total{service=\"db\",kind=\"connect\"} 1.0",
                "outrider_service_errors_total{service=\"db\",kind=\"retry\"} 2.0");
        assertThat(scraped())
                .contains("outrider_upstream_errors_total{service=\"db\",backend=\"127.0.0.1:" + closed
                        + "\",node=\"127.0.0.1\",kind=\"connect\"} 1.0")
                // Sessions without HTTP have no classes of responses, and no time of a response.
                .doesNotContain("http_5xx", "outrider_upstream_response_seconds{");
    }

    @Test
    void aReadPoolHasSeriesOfItsOwnName() throws IOException {
        int echo = open.add(new EchoServer("echo")).port();
        drive(
                HaproxyProcess.of(HaproxyVersion.V2_6)
                        .frontend("in", "redis-ro")
                        .backend("redis", server(echo))
                        .backend("redis-ro", server(echo)),
                Plans.service("redis")
                        .ready("127.0.0.1", echo)
                        .and("redis-ro")
                        .ready("127.0.0.1", echo)
                        .plan());
        get();

        awaitSeries(
                "outrider_service_requests_total{service=\"redis\"} 0.0",
                "outrider_service_requests_total{service=\"redis-ro\"} 1.0");
    }

    @Test
    void theSeriesOfARemovedBackendGoAtOnceAndAllGoWithHaproxy() throws IOException {
        int one = open.add(new EchoServer("one")).port();
        int two = open.add(new EchoServer("two")).port();
        drive(
                HaproxyProcess.of(HaproxyVersion.V2_6).frontend("in", "db").backend("db", server(one), server(two)),
                Plans.service("db")
                        .ready("127.0.0.1", one)
                        .ready("127.0.0.1", two)
                        .plan(1));
        assertThat(scraped()).contains("127.0.0.1:" + one, "127.0.0.1:" + two);

        want(Plans.service("db").ready("127.0.0.1", one).plan(2));

        assertThat(scraped()).contains("127.0.0.1:" + one).doesNotContain("127.0.0.1:" + two);

        haproxy.kill();

        Awaitility.await().atMost(TIMEOUT).until(() -> scraped().isEmpty());
    }

    @Test
    void theBackendForEdgesCountsForAServiceAndThatForPeersDoesNot() throws IOException {
        ActualState state = new ActualState(
                WorkerInfo.parse("Name: HAProxy\nVersion: 2.6.12\nPid: 7\n"), Map.of(), Map.of(), backends("""
                    # pxname,svname,qcur,scur,stot,econ,type,status,weight,bck,mode,req_tot
                    web,BACKEND,1,2,9,3,1,UP,1,1,http,10
                    web:edge,BACKEND,0,1,9,1,1,UP,1,1,http,20
                    web:local,BACKEND,0,1,9,0,1,UP,1,1,http,40
                    """));
        ServiceToHaproxyMapping mapping = new ServiceToHaproxyMapping(Map.of(new ServiceName("web"), "web"), Map.of());

        String written = written(new TrafficMetrics(
                () -> Optional.of(new HaproxyStats(state, mapping, 0)),
                () -> Plans.service("web").http().plan(),
                () -> 0));

        assertThat(written.lines())
                .contains(
                        "outrider_service_sessions{service=\"web\"} 3.0",
                        "outrider_upstream_queue{service=\"web\"} 1.0");
        assertThat(new HaproxyStats(state, mapping, 0)
                        .of(new ServiceName("web"))
                        .orElseThrow())
                .returns(30L, TrafficTotals::requests)
                .returns(4L, TrafficTotals::connectErrors);
    }

    @Test
    void aReadingThatIsTooOldIsNotShown() throws IOException {
        ActualState state = new ActualState(
                WorkerInfo.parse("Name: HAProxy\nVersion: 2.6.12\nPid: 7\n"),
                Map.of(),
                Map.of(),
                backends("# pxname,svname,stot,type,status,weight,bck\nweb,BACKEND,9,1,UP,1,1\n"));
        ServiceToHaproxyMapping mapping = new ServiceToHaproxyMapping(Map.of(new ServiceName("web"), "web"), Map.of());

        assertThat(written(new TrafficMetrics(
                        () -> Optional.of(new HaproxyStats(state, mapping, 0)),
                        () -> Plans.service("web").plan(),
                        () -> Duration.ofSeconds(11).toNanos())))
                .isEmpty();
    }

    private static Map<String, ProxyStats> backends(String table) throws IOException {
        Map<String, ProxyStats> backends = new HashMap<>();
        ProxyStats.parse(table).forEach(row -> backends.put(row.proxy(), row));
        return backends;
    }
}
