package org.bolabaden.outrider.core.haproxy.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.haproxy.desired.ServiceToHaproxyMapping;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.WorkerInfo;
import org.bolabaden.outrider.core.haproxy.sync.HaproxyStats;
import org.bolabaden.outrider.core.health.verdicts.BusyBackendProber;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker.Settings;
import org.bolabaden.outrider.core.health.verdicts.NobodyElsewhere;
import org.bolabaden.outrider.core.health.verdicts.ReducedCheckFrequencyPolicy;
import org.bolabaden.outrider.core.plan.BackendStateMetrics;
import org.bolabaden.outrider.core.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.report.traffic.RequestMetrics;
import org.bolabaden.outrider.core.report.traffic.ServiceTrafficTotals;
import org.bolabaden.outrider.support.observe.PrometheusTextWriter;
import org.bolabaden.outrider.support.observe.RequestCounts;
import org.junit.jupiter.api.Test;

/** How many series the backends and services have at the most; docs/reference/metrics.md says so. */
class SeriesCountTest {
    private static final int SERVICES = 200;
    private static final int BACKENDS_EACH = 5;
    private static final int OF_A_BACKEND = 13;
    private static final int OF_A_SERVICE = 14;
    private static final String HEADER =
            "# pxname,svname,scur,stot,econ,eresp,wretr,type,status,weight,bck,mode,req_tot,hrsp_5xx,ctime,rtime\n";

    @Test
    void aThousandBackendsInTwoHundredServicesHaveTheSeriesThatTheDocumentationSays() throws IOException {
        Plan plan = plan();

        List<String> series = series(plan);

        int expected = SERVICES * BACKENDS_EACH * OF_A_BACKEND + SERVICES * OF_A_SERVICE;
        assertThat(series).hasSize(expected).doesNotHaveDuplicates();
        assertThat(Files.readString(Path.of("docs/reference/metrics.md")).replace('\n', ' '))
                .contains(OF_A_BACKEND + " series a backend and " + OF_A_SERVICE + " a service")
                .contains(String.format(Locale.ROOT, "%,d", expected));
    }

    private static Plan plan() {
        Plans plans = null;
        for (int service = 0; service < SERVICES; service++) {
            String name = "site" + service + ".example.org";
            plans = plans == null ? Plans.service(name).http() : plans.and(name);
            for (int backend = 0; backend < BACKENDS_EACH; backend++) {
                plans.ready("node" + backend, 8_000 + service);
            }
        }
        return plans.plan();
    }

    private static List<String> series(Plan plan) throws IOException {
        HealthTracker board = new HealthTracker(
                Settings.of(NodeSettings.HealthChecks.DEFAULT),
                InstantSource.system(),
                () -> 0.5,
                change -> {},
                new NobodyElsewhere(),
                ReducedCheckFrequencyPolicy.CLOSE,
                BusyBackendProber.NONE);
        board.replace(plan.services().values().stream()
                .flatMap(service -> service.servers().stream().map(ServerPlan::backend))
                .toList());
        HaproxyStats read = statistics(plan);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrometheusTextWriter exposition = new PrometheusTextWriter(out);
        new BackendStateMetrics(
                        () -> plan, board::snapshot, () -> BackendsReceivingTraffic.SILENT, InstantSource.system())
                .write(exposition);
        new TrafficMetrics(() -> Optional.of(read), () -> plan, () -> 0).write(exposition);
        Optional<HaproxyRequestCounter.OfService> inHaproxy =
                Optional.of(new HaproxyRequestCounter.OfService(RequestCounts.NONE, true, 0));
        RequestMetrics.write(
                exposition,
                plan.services().keySet().stream()
                        .map(service -> new ServiceTrafficTotals(service, RequestCounts.NONE, 0, inHaproxy, true))
                        .toList());
        exposition.flush();
        return out.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.substring(0, line.lastIndexOf(' ')))
                .toList();
    }

    /** As HAProxy has it when every server had requests. */
    private static HaproxyStats statistics(Plan plan) throws IOException {
        StringBuilder table = new StringBuilder(HEADER);
        Map<ServiceName, String> backends = new HashMap<>();
        Map<BackendId, ServerRef> servers = new HashMap<>();
        plan.services().forEach((service, planned) -> {
            backends.put(service, service.value());
            table.append(service).append(",BACKEND,1,2,3,4,5,1,UP,100,0,http,6,7,8,9\n");
            planned.servers().forEach(server -> {
                BackendId id = server.backend().id();
                servers.put(id, new ServerRef(service.value(), id.serverName()));
                table.append(service)
                        .append(',')
                        .append(id.serverName())
                        .append(",1,2,3,4,5,2,UP,100,0,http,6,7,8,9\n");
            });
        });
        Map<ServerRef, ProxyStats> ofServers = new HashMap<>();
        Map<String, ProxyStats> ofBackends = new HashMap<>();
        for (ProxyStats row : ProxyStats.parse(table.toString())) {
            if (row.whole()) {
                ofBackends.put(row.proxy(), row);
            } else {
                ofServers.put(new ServerRef(row.proxy(), row.server()), row);
            }
        }
        WorkerInfo worker = WorkerInfo.parse("Name: HAProxy\nVersion: 2.6.12\nPid: 7\n");
        return new HaproxyStats(
                new ActualState(worker, Map.of(), ofServers, ofBackends),
                new ServiceToHaproxyMapping(backends, servers),
                0);
    }
}
