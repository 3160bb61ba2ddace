package org.bolabaden.outrider.core.report.api.json;

import io.quarkus.runtime.annotations.RegisterForReflection;
import jakarta.inject.Singleton;
import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.BackendAction;
import org.bolabaden.outrider.core.config.FollowedServer;
import org.bolabaden.outrider.core.config.ServiceTurn;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.LocalHaproxy;
import org.bolabaden.outrider.core.haproxy.desired.AllowedActions;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.sentinel.PrimaryStatus;
import org.bolabaden.outrider.core.health.sentinel.PrimaryTrackingStage;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.core.plan.LatestPlan;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.core.report.history.History;
import org.bolabaden.outrider.core.report.stages.OverviewStage;
import org.bolabaden.outrider.core.report.stages.ServiceOverview;
import org.bolabaden.outrider.support.observe.Traffic;

/** Services, their backends and the plan as JSON. This is public API: change it only on purpose. */
@RegisterForReflection
@Singleton
public final class ServiceJson {
    private final RunningConfiguration configuration;
    private final HealthTracker healthTracker;
    private final PrimaryTrackingStage primaryTracker;
    private final LatestPlan latestPlan;
    private final LocalHaproxy localHaproxy;
    private final History history;
    private final OverviewStage overviewStage;
    private final ServiceOverview serviceOverview;
    private final BackendTrafficLookup trafficDetails;
    private final ServiceLookup serviceLookup;

    ServiceJson(
            RunningConfiguration configuration,
            HealthTracker healthTracker,
            PrimaryTrackingStage primaryTracker,
            LatestPlan latestPlan,
            LocalHaproxy localHaproxy,
            History history,
            OverviewStage overviewStage,
            ServiceOverview serviceOverview,
            BackendTrafficLookup trafficDetails,
            ServiceLookup serviceLookup) {
        this.configuration = configuration;
        this.healthTracker = healthTracker;
        this.primaryTracker = primaryTracker;
        this.latestPlan = latestPlan;
        this.localHaproxy = localHaproxy;
        this.history = history;
        this.overviewStage = overviewStage;
        this.serviceOverview = serviceOverview;
        this.trafficDetails = trafficDetails;
        this.serviceLookup = serviceLookup;
    }

    /**
     * A service and the backends that serve it.
     *
     * @param panic why the service is in panic mode, which ignores its verdicts
     * @param muted why the events of its backends are muted
     * @param healthy how many of its backends are up
     * @param serving the backends that requests go to now, according to the proxy
     * @param primary its primary; absent: it has none
     * @param failovers the last changes of the primary, the newest last; absent: it has none
     * @param discovered its route from container labels; absent for a service of services.yaml
     * @param traffic its traffic in the last minute on this node; absent if no proxy reports it
     * @param fromContainers how a container on this node reaches it; absent unless it is a tcp service
     * @param actions what Outrider does to its backend in a hand-written haproxy.cfg; absent if it has none there
     * @param single why only one copy gets clients; absent if another may
     */
    public record Service(
            String name,
            String section,
            List<String> aliases,
            Optional<Integer> port,
            String balance,
            int healthy,
            int total,
            Optional<String> panic,
            Optional<String> muted,
            List<String> serving,
            List<Backend> backends,
            Optional<PrimaryJson.Primary> primary,
            Optional<List<PrimaryJson.Failover>> failovers,
            Optional<DiscoveredRoutesJson.Route> discovered,
            Optional<Traffic> traffic,
            Optional<ContainerAccess> fromContainers,
            Optional<Actions> actions,
            Optional<String> single) {}

    /**
     * What Outrider does to a backend of a hand-written haproxy.cfg.
     *
     * @param allowed those of {@code mark_down}, {@code weights} and {@code eject} that the backend allows
     * @param summary the same in one line for people, with the settings that limit it
     */
    public record Actions(List<String> allowed, String summary) {
        static Actions of(AllowedActions actions) {
            return new Actions(
                    actions.allowed().stream().map(BackendAction::word).toList(), actions.summary());
        }
    }

    /**
     * A backend, with its verdict and its planned state.
     *
     * @param backend its host and port
     * @param up whether it is judged fit to serve, and its proxy has not taken it out
     * @param status {@code unverified}, {@code up}, {@code held}, {@code absent} or {@code down}: the verdict of
     *     Outrider's own checks
     * @param state {@code ready}, {@code drain} or {@code maint}: what the plan gives it; in a dry run, what HAProxy
     *     has
     * @param role {@code active} or {@code fallback}
     * @param since since when it has that status
     * @param reason the verdict's rule and evidence, for people
     * @param rule which rule made the verdict: {@code first_check}, {@code fall}, {@code rise}, {@code flap},
     *     {@code busy}, {@code needed}, {@code isolation}, {@code adopted}, or {@code owner} for a passthrough name
     * @param evidence the data that the rule used, as they were then
     * @param flapPenalty what is left of its penalty for flapping
     * @param weight the weight that it has in its proxy
     * @param fullWeight what the registry gives it
     * @param share the percentage of its usual share of the clients that the plan leaves it; absent if it has all
     * @param serving whether new sessions go to it now, according to the proxy
     * @param out why the proxy gives it none although the plan has it ready; absent if the proxy does use it, or the
     *     plan does not have it ready
     * @param planRule the rule that decided its state and weight; absent for a passthrough name
     * @param planReason why the plan gives it that state and weight
     * @param muted why its events are muted
     * @param containers the containers behind it; absent if its node's Docker names none
     * @param responseMs the mean time of its latest responses through this node; absent if no proxy tells it
     * @param failing why requests fail there, whatever its checks say
     * @param server its name in a followed HAProxy
     * @param withheld what Outrider would do to it now, were it not in a dry run
     */
    public record Backend(
            String service,
            String backend,
            String node,
            boolean local,
            Optional<String> url,
            Optional<String> address,
            boolean up,
            String status,
            String state,
            String role,
            int weight,
            int fullWeight,
            Optional<Integer> share,
            boolean serving,
            Optional<BackendsReceivingTraffic.Out> out,
            Optional<Instant> since,
            String reason,
            String rule,
            Evidence evidence,
            long flapPenalty,
            Optional<String> planRule,
            String planReason,
            Optional<String> muted,
            Optional<LastCheck> lastCheck,
            Optional<List<Container>> containers,
            Optional<Double> responseMs,
            Optional<String> failing,
            Optional<String> server,
            Optional<String> withheld) {}

    /**
     * A container behind a backend.
     *
     * @param image absent if it does not run
     * @param logs the command that shows its log, on the backend's node
     */
    public record Container(String name, Optional<String> image, String logs) {
        public static Container of(String name, Optional<String> image) {
            return new Container(name, image, "docker logs --tail 50 " + name);
        }
    }

    /**
     * The data on which a verdict is based.
     *
     * @param checks the number of checks in a row that agreed
     * @param lastFailure the reason of the most recent failed check
     * @param flapPenalty the backend's penalty for flapping
     * @param heldDownSince since when the backend is held down for flapping
     */
    public record Evidence(
            int checks, Optional<String> lastFailure, int flapPenalty, Optional<Instant> heldDownSince) {}

    /**
     * The last check of a backend; times in milliseconds.
     *
     * @param said the command's output, for a check that runs one
     */
    public record LastCheck(
            Instant at,
            String type,
            boolean passed,
            Optional<String> reason,
            Optional<String> said,
            double dnsMs,
            double connectMs,
            double tlsMs,
            double firstByteMs,
            double totalMs) {}

    /** The current plan: the state and weight of every backend. */
    public record Plan(long sequence, List<PlannedServer> servers) {}

    /**
     * What the plan gives a backend.
     *
     * @param serving whether new sessions go to it now, according to the proxy
     * @param out why the proxy gives it none although the plan has it ready
     */
    public record PlannedServer(
            String service,
            String backend,
            String node,
            String state,
            int weight,
            String role,
            boolean serving,
            String reason,
            Optional<BackendsReceivingTraffic.Out> out) {}

    public List<Service> services(ListedBackends listed) {
        Map<BackendId, BackendHealth> health = healthTracker.snapshot();
        BackendsReceivingTraffic proxies = localHaproxy.proxies();
        var all = latestPlan.expected();
        ContainerAccessFactory accesses = new ContainerAccessFactory(
                configuration.settings(), () -> overviewStage.judge().overview());
        BackendTrafficDetails.Source details = trafficDetails.now();
        return Stream.concat(
                        all.services().values().stream()
                                .map(plan -> service(plan, health, proxies, accesses, details, listed)),
                        all.fleet().passthrough().stream()
                                .map(passthrough -> PassthroughServiceJson.of(passthrough, details, listed)))
                .toList();
    }

    /** Returns the service with this name, or the one that serves this host and path. */
    public Service service(String name) {
        BackendTrafficDetails.Source details = trafficDetails.now();
        return serviceLookup
                .passthrough(name)
                .map(passthrough -> PassthroughServiceJson.of(passthrough, details, ListedBackends.ALL))
                .orElseGet(() -> {
                    ServicePlan plan = serviceLookup.find(name);
                    return service(
                            plan,
                            healthTracker.snapshot(plan.service().backends()),
                            localHaproxy.proxies(),
                            new ContainerAccessFactory(
                                    configuration.settings(),
                                    () -> serviceOverview.of(plan).overview()),
                            details,
                            ListedBackends.ALL);
                });
    }

    private Service service(
            ServicePlan plan,
            Map<BackendId, BackendHealth> health,
            BackendsReceivingTraffic proxies,
            ContainerAccessFactory accesses,
            BackendTrafficDetails.Source details,
            ListedBackends listed) {
        return service(
                plan,
                health,
                proxies.served(plan),
                Optional.ofNullable(primaryTracker.statuses().get(plan.service().name())),
                Optional.of(history),
                accesses.of(plan.service()),
                localHaproxy
                        .stage()
                        .map(haproxy -> haproxy.actions().get(plan.service().name()))
                        .map(Actions::of),
                details,
                listed);
    }

    /**
     * Converts one service to JSON.
     *
     * @param health the health of its backends, as far as they were checked
     * @param served which backends really get new sessions from the proxy
     */
    public static Service service(
            ServicePlan plan,
            Map<BackendId, BackendHealth> health,
            BackendsReceivingTraffic.Served served,
            Optional<PrimaryStatus> primary,
            Optional<History> history,
            Optional<ContainerAccess> fromContainers,
            Optional<Actions> actions,
            BackendTrafficDetails.Source details,
            ListedBackends listed) {
        var service = plan.service();
        List<Backend> backends = new ArrayList<>();
        List<String> serving = new ArrayList<>();
        int healthy = 0;
        for (ServerPlan server : plan.servers()) {
            BackendId id = server.backend().id();
            Optional<BackendHealth> known = Optional.ofNullable(health.get(id));
            boolean up = isUp(server, served, known);
            boolean serves = served.serving(server);
            healthy += up ? 1 : 0;
            if (serves) {
                serving.add(id.endpoint().toString());
            }
            BackendTrafficDetails more = details.of(server.backend(), serves);
            if (listed.includes(up && server.share().isEmpty(), more.failing())) {
                backends.add(backend(plan, server, served, known, history, more));
            }
        }
        return new Service(
                service.name().value(),
                service.section().key(),
                service.aliases(),
                service.port().stream().boxed().findFirst(),
                service.balance().key(),
                healthy,
                plan.servers().size(),
                plan.panic(),
                plan.allMuted(),
                List.copyOf(serving),
                List.copyOf(backends),
                primary.map(PrimaryJson::primary),
                primary.map(PrimaryJson::failovers),
                DiscoveredRoutesJson.route(service),
                history.flatMap(past -> past.traffic(service.name().value())),
                fromContainers,
                actions,
                whySingle(service));
    }

    static Optional<String> whySingle(org.bolabaden.outrider.core.config.Service service) {
        return service.turn()
                .filter(turn -> turn.node().isPresent())
                .map(ServiceTurn::reason)
                .filter(reason -> !reason.isEmpty());
    }

    private static boolean isUp(
            ServerPlan server, BackendsReceivingTraffic.Served served, Optional<BackendHealth> known) {
        return known.orElseGet(() -> BackendHealth.unverified(Instant.now()))
                        .verdict()
                        .up()
                && served.out(server).isEmpty();
    }

    private static Backend backend(
            ServicePlan plan,
            ServerPlan server,
            BackendsReceivingTraffic.Served served,
            Optional<BackendHealth> known,
            Optional<History> history,
            BackendTrafficDetails details) {
        var backend = server.backend();
        BackendHealth health = known.orElseGet(() -> BackendHealth.unverified(Instant.now()));
        BackendVerdict verdict = health.verdict();
        var evidence = verdict.evidence();
        return new Backend(
                backend.id().service().value(),
                backend.id().endpoint().toString(),
                backend.node().value(),
                backend.local(),
                backend.url().map(Object::toString),
                server.address().map(InetAddress::getHostAddress),
                isUp(server, served, known),
                verdict.status().word(),
                served.state(server).word(),
                server.role().word(),
                served.weights(server).now(),
                backend.weight().value(),
                server.share().map(share -> share.percent().points()),
                served.serving(server),
                served.out(server),
                known.map(any ->
                        history.map(past -> past.since(backend.id(), verdict)).orElse(verdict.since())),
                verdict.reason(),
                verdict.rule().word(),
                new Evidence(
                        evidence.checks(),
                        evidence.lastFailure().map(Object::toString),
                        evidence.penalty(),
                        evidence.heldDownSince()),
                Math.round(health.flap().penalty(Instant.now())),
                Optional.of(server.rule().word()),
                served.reason(server),
                plan.muted(backend.id()),
                health.last().map(last -> check(backend.check().type(), last)),
                details.containers(),
                details.responseMicros().map(micros -> micros / 1_000.0),
                details.failing(),
                backend.followed().map(FollowedServer::name),
                served.withheld(server));
    }

    private static LastCheck check(String type, ProbeResult last) {
        ProbeResult.Timings timings = last.timings();
        return new LastCheck(
                last.at(),
                type,
                last.passed(),
                last.failure().map(Object::toString),
                last.details().output().filter(line -> !line.isEmpty()),
                milliseconds(timings.dns()),
                milliseconds(timings.connect()),
                milliseconds(timings.tls()),
                milliseconds(timings.firstByte()),
                milliseconds(timings.total()));
    }

    private static double milliseconds(long nanos) {
        return Math.round(nanos / 1_000.0) / 1_000.0;
    }

    public Plan plan() {
        List<PlannedServer> servers = new ArrayList<>();
        BackendsReceivingTraffic proxies = localHaproxy.proxies();
        latestPlan.expected().services().values().forEach(service -> {
            BackendsReceivingTraffic.Served served = proxies.served(service);
            service.servers().forEach(server -> servers.add(planned(server, served)));
        });
        return new Plan(latestPlan.expected().sequence(), servers);
    }

    private static PlannedServer planned(ServerPlan server, BackendsReceivingTraffic.Served served) {
        return new PlannedServer(
                server.backend().id().service().value(),
                server.backend().id().endpoint().toString(),
                server.backend().node().value(),
                served.state(server).word(),
                served.weights(server).now(),
                server.role().word(),
                served.serving(server),
                served.reason(server),
                served.out(server));
    }
}
