package org.bolabaden.outrider.core.report.api.json;

import com.fasterxml.jackson.annotation.JsonProperty;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.FollowedServer;
import org.bolabaden.outrider.core.config.HostPathRoute;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.settings.CertificatePaths;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.LocalHaproxy;
import org.bolabaden.outrider.core.haproxy.desired.AllowedActions;
import org.bolabaden.outrider.core.health.drain.DrainManager;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.RecentCheckDurations;
import org.bolabaden.outrider.core.health.sentinel.PrimaryTrackingStage;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.health.verdicts.SuspectedPartition;
import org.bolabaden.outrider.core.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.core.plan.EventMutingRules;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.core.plan.PassedSite;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.core.report.history.History;
import org.bolabaden.outrider.core.report.history.Uptime;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.core.report.stages.OverviewStage;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.observe.SidecarStart;
import org.bolabaden.outrider.support.observe.Traffic;
import org.bolabaden.outrider.support.observe.Version;

/** The data from which the status page is drawn, as JSON. It is kept small, because the page fetches it often. */
@Singleton
public final class StatusPageJson {
    private final History history;
    private final RunningConfiguration configuration;
    private final SidecarStart start;
    private final HealthTracker healthTracker;
    private final RecentCheckDurations recentChecks;
    private final PrimaryTrackingStage primaryTracker;
    private final DrainManager drainManager;
    private final LatestPlan latestPlan;
    private final LocalHaproxy localHaproxy;
    private final OverviewStage overviewStage;
    private final ServiceDetails serviceDetails;
    private final BackendTrafficLookup trafficDetails;
    private final StatusJson statusJson;

    StatusPageJson(
            RunningConfiguration configuration,
            SidecarStart start,
            HealthTracker healthTracker,
            RecentCheckDurations recentChecks,
            PrimaryTrackingStage primaryTracker,
            DrainManager drainManager,
            LatestPlan latestPlan,
            LocalHaproxy localHaproxy,
            OverviewStage overviewStage,
            ServiceDetails serviceDetails,
            BackendTrafficLookup trafficDetails,
            StatusJson statusJson,
            History history) {
        this.history = history;
        this.configuration = configuration;
        this.start = start;
        this.healthTracker = healthTracker;
        this.recentChecks = recentChecks;
        this.primaryTracker = primaryTracker;
        this.drainManager = drainManager;
        this.latestPlan = latestPlan;
        this.localHaproxy = localHaproxy;
        this.overviewStage = overviewStage;
        this.serviceDetails = serviceDetails;
        this.trafficDetails = trafficDetails;
        this.statusJson = statusJson;
    }

    /**
     * All data that the status page shows.
     *
     * @param now the sidecar's clock, which may differ from the reader's
     * @param nodes this one first, then in the registry's order
     * @param services in the registry's order, then the names that TLS passthrough serves; only those that were asked
     *     for
     */
    public record Page(
            String node,
            String version,
            Instant now,
            Instant started,
            StatusJson.RegistryStatus registry,
            StatusJson.HaproxyStatus haproxy,
            List<StatusJson.Output> outputs,
            @JsonProperty("isolation") Optional<SuspectedPartition> isolation,
            List<String> nodes,
            List<Row> services,
            OverviewJson overview,
            Map<String, Condition> nodeConditions) {}

    /**
     * One service on the status page.
     *
     * @param primary {@code offered}, {@code withheld} or {@code unknown}; absent: it has none
     * @param panic why the service is in panic mode, which ignores its verdicts
     * @param muted why the events of its backends are muted
     * @param url where a client reaches it
     * @param hours with {@code uptime}: the last day, as in {@link Uptime}
     * @param discovered present for a site of Traefik's labels, whose checks tell nothing of the application's speed
     * @param label how the page names a wildcard host, such as {@code *.apps.example.org}
     * @param crashed for each node whose copy has crashed and is no backend any more, what Docker says of it
     * @param actions what Outrider may do to its backend in a hand-written haproxy.cfg
     */
    record Row(
            String name,
            String section,
            Optional<Integer> port,
            Optional<String> primary,
            Optional<String> panic,
            Optional<String> muted,
            List<Cell> backends,
            Condition condition,
            Optional<String> url,
            String hours,
            Optional<Double> uptime,
            Optional<Traffic> traffic,
            Optional<Boolean> discovered,
            Optional<String> label,
            Optional<Map<String, String>> crashed,
            Optional<String> actions) {}

    /**
     * One backend on the status page. {@code status}, {@code state} and {@code weight} are as in
     * {@link ServiceJson.Backend}.
     *
     * @param serving whether new sessions go to it now, according to the proxy
     * @param out why the proxy gives it none although the plan has it ready; absent if the proxy does use it, or the
     *     plan does not have it ready
     * @param fallback whether it serves only when no active backend is left
     * @param since since when it has that status, in milliseconds since 1970
     * @param fault why its last check failed; absent: it passed, or there was none
     * @param latency how long its last checks took in microseconds, the oldest first, -1 for one that failed; absent if
     *     not requested
     * @param medianMicros the median duration of those of its last five checks that passed; absent if none did
     * @param planned present while it is drained or in a maintenance window
     * @param responseMicros the mean time of its latest responses through this node; absent if no proxy tells it
     * @param failing why requests fail there, whatever its checks say
     * @param server its name in a followed HAProxy
     * @param withheld what Outrider would do to it now, were it not in a dry run
     * @param servesItsNode present if it stands by here only because it is another node's copy, and that node's
     *     Outrider reports no fault of it or of the proxies there
     * @param share the percentage of its usual share of the clients that the plan leaves it; absent if it has all
     * @param slow present while its requests prove it slower than the others
     */
    record Cell(
            String backend,
            String node,
            String status,
            String state,
            boolean serving,
            Optional<String> out,
            boolean fallback,
            int weight,
            Optional<Long> since,
            Optional<String> fault,
            Optional<int[]> latency,
            Optional<Integer> medianMicros,
            Optional<Boolean> planned,
            Optional<List<ServiceJson.Container>> containers,
            Optional<Integer> responseMicros,
            Optional<String> failing,
            Optional<String> server,
            Optional<String> withheld,
            Optional<Boolean> servesItsNode,
            Optional<Integer> share,
            Optional<Boolean> slow) {}

    /**
     * Returns the data for the status page.
     *
     * @param names the services to include; empty for all
     * @param latency whether each backend comes with the durations of its last checks
     */
    public Page page(Set<String> names, boolean latency) {
        Rows rows = new Rows(latency);
        Overview overview = rows.overview;
        return new Page(
                configuration.settings().node().value(),
                Version.number(),
                Instant.now(),
                start.at(),
                statusJson.registry(),
                statusJson.haproxy(),
                statusJson.outputs(),
                healthTracker.isolation(),
                List.copyOf(overview.nodes().keySet()),
                rows.of(
                        latestPlan.expected(),
                        service ->
                                names.isEmpty() || names.contains(service.name().value())),
                OverviewJson.of(overview),
                overview.nodes());
    }

    /** Makes the rows of one page. */
    private final class Rows {
        private final Map<BackendId, BackendHealth> health = healthTracker.snapshot();
        private final Overview overview = overviewStage.judge().overview();
        private final BackendsReceivingTraffic proxies = localHaproxy.proxies();
        private final EventMutingRules planned = EventMutingRules.planned(
                configuration.services(),
                drainManager.inForce(),
                configuration.settings().haproxy().observed(),
                Instant.now());
        private final BackendTrafficDetails.Source details = trafficDetails.now();
        private final Map<ServiceName, Map<String, String>> crashed =
                serviceDetails.crashedCopies(latestPlan.expected());
        private final boolean latency;

        Rows(boolean latency) {
            this.latency = latency;
        }

        List<Row> of(Plan plan, Predicate<Service> requested) {
            return Stream.concat(
                            plan.services().values().stream()
                                    .filter(planned -> requested.test(planned.service()))
                                    .map(this::row),
                            plan.fleet().passthrough().stream()
                                    .filter(passthrough -> requested.test(passthrough.service()))
                                    .map(this::passthroughRow))
                    .toList();
        }

        private Row passthroughRow(PassedSite passthrough) {
            String name = passthrough.service().name().value();
            Uptime uptime = history.ofService(name);
            return new Row(
                    name,
                    passthrough.service().section().key(),
                    Optional.of(passthrough.port()),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    PassthroughServiceJson.cells(passthrough, details),
                    overview.services().getOrDefault(name, Condition.UNKNOWN),
                    Optional.empty(),
                    uptime.hours(),
                    uptime.day(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.ofNullable(crashed.get(passthrough.service().name())),
                    Optional.empty());
        }

        private Row row(ServicePlan plan) {
            Service service = plan.service();
            BackendsReceivingTraffic.Served served = proxies.served(plan);
            Uptime uptime = history.ofService(service.name().value());
            return new Row(
                    service.name().value(),
                    service.section().key(),
                    service.port().stream().boxed().findFirst(),
                    Optional.ofNullable(primaryTracker.statuses().get(service.name()))
                            .map(PrimaryJson::state),
                    plan.panic(),
                    plan.allMuted(),
                    plan.servers().stream().map(server -> cell(server, served)).toList(),
                    overview.services().getOrDefault(service.name().value(), Condition.UNKNOWN),
                    url(service),
                    uptime.hours(),
                    uptime.day(),
                    history.traffic(service.name().value()),
                    service.route().map(any -> true),
                    service.route()
                            .map(DiscoveredRoute::host)
                            .filter(ClaimedHost::isPattern)
                            .map(host -> service.name().value().replace(host.sample(), host.text())),
                    Optional.ofNullable(crashed.get(service.name())),
                    localHaproxy
                            .stage()
                            .map(haproxy -> haproxy.actions().get(service.name()))
                            .map(AllowedActions::summary));
        }

        /**
         * Returns a link to the service. It uses plain HTTP if this node terminates no TLS; a proxy in front that does
         * will redirect.
         */
        private Optional<String> url(Service service) {
            if (service.route().isPresent()) {
                return service.route().map(DiscoveredRoute::link);
            }
            NodeSettings settings = configuration.settings();
            boolean secure =
                    settings.traefik().httpsEntryPoint().isPresent() || CertificatePaths.haproxyEndsTls(settings);
            return service.hosts().stream()
                    .filter(host -> service.section() == RegistrySection.HTTP
                            && !host.isWild()
                            && host.text().contains("."))
                    .findFirst()
                    .map(host -> (secure ? "https://" : "http://")
                            + host.text()
                            + service.site().reach().paths().stream()
                                    .map(HostPathRoute::stem)
                                    .findFirst()
                                    .orElse("/"));
        }

        private Cell cell(ServerPlan server, BackendsReceivingTraffic.Served served) {
            BackendId id = server.backend().id();
            Optional<BackendHealth> checked = Optional.ofNullable(health.get(id));
            Optional<BackendVerdict> verdict = checked.map(BackendHealth::verdict);
            BackendTrafficDetails traffic = details.of(server.backend(), served.serving(server));
            return new Cell(
                    server.backend().id().endpoint().toString(),
                    server.backend().node().value(),
                    verdict.map(BackendVerdict::status)
                            .orElse(BackendVerdict.Status.UNVERIFIED)
                            .word(),
                    served.state(server).word(),
                    served.serving(server),
                    served.out(server).map(BackendsReceivingTraffic.Out::reason),
                    server.role() == ServerPlan.Role.FALLBACK,
                    served.weights(server).now(),
                    verdict.map(known -> history.since(id, known).toEpochMilli()),
                    checked.flatMap(BackendHealth::last)
                            .flatMap(ProbeResult::failure)
                            .map(Object::toString),
                    latency ? Optional.of(recentChecks.micros(id)) : Optional.empty(),
                    recentChecks.medianMicros(id),
                    planned.reason(server.backend()).map(any -> true),
                    traffic.containers(),
                    traffic.responseMicros(),
                    traffic.failing(),
                    server.backend().followed().map(FollowedServer::name),
                    served.withheld(server),
                    Optional.of(true).filter(_ -> servesItsNode(server)),
                    server.share().map(share -> share.percent().points()),
                    Optional.of(true).filter(_ -> traffic.slow()));
        }

        /** Each node serves its own copy first. A backup and a copy without the turn stand by at every node. */
        private boolean servesItsNode(ServerPlan server) {
            Backend backend = server.backend();
            return server.role() == ServerPlan.Role.FALLBACK
                    && server.weight().value() > 0
                    && !backend.isBackup()
                    && backend.followed().isEmpty()
                    && serviceDetails.servesItsNode(backend);
        }
    }
}
