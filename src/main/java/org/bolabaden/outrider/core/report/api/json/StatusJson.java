package org.bolabaden.outrider.core.report.api.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.quarkus.arc.All;
import io.quarkus.runtime.annotations.RegisterForReflection;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.running.RegistryReloader;
import org.bolabaden.outrider.core.config.running.RegistrySource;
import org.bolabaden.outrider.core.config.running.RegistrySyncStatus;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.haproxy.LocalHaproxy;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.health.verdicts.SuspectedPartition;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.core.report.stages.OverviewStage;
import org.bolabaden.outrider.support.observe.SidecarStart;
import org.bolabaden.outrider.support.observe.Version;

/** The sidecar's status as JSON. This is public API: change it only on purpose. */
@RegisterForReflection
@Singleton
public final class StatusJson {
    private final RunningConfiguration configuration;
    private final SidecarStart start;
    private final RegistryReloader reloader;
    private final RegistrySource registrySource;
    private final HealthTracker healthTracker;
    private final LocalHaproxy localHaproxy;
    private final OverviewStage overviewStage;
    private final ServiceJson serviceJson;
    private final DrainsJson drainsJson;
    private final List<StatusDetails> details;

    StatusJson(
            RunningConfiguration configuration,
            SidecarStart start,
            RegistryReloader reloader,
            RegistrySource registrySource,
            HealthTracker healthTracker,
            LocalHaproxy localHaproxy,
            OverviewStage overviewStage,
            ServiceJson serviceJson,
            DrainsJson drainsJson,
            @All List<StatusDetails> details) {
        this.configuration = configuration;
        this.start = start;
        this.reloader = reloader;
        this.registrySource = registrySource;
        this.healthTracker = healthTracker;
        this.localHaproxy = localHaproxy;
        this.overviewStage = overviewStage;
        this.serviceJson = serviceJson;
        this.drainsJson = drainsJson;
        this.details = details;
    }

    /**
     * A summary of this sidecar's state.
     *
     * @param status {@code ok} or {@code degraded}, as {@link Overview#isOk} decides
     * @param peers the sidecars of the other nodes, and how many answer; absent: there is none
     * @param isolation why the node seems cut off from all others; absent: it does not
     * @param dns the state of this node's public DNS records; absent: it keeps none
     * @param discovery why this node's Traefik cannot be queried for its routes; absent if it can, or discovery is off
     * @param drains what is drained, without the sessions that are left: {@code /api/v1/drains} has them
     * @param overview the overview and its causes, including those on other nodes
     * @param unverified the names whose checks pass, and that the proxy was not seen to serve; absent: there is none
     */
    public record Status(
            String status,
            String node,
            String version,
            Instant started,
            RegistryStatus registry,
            HaproxyStatus haproxy,
            List<Output> outputs,
            Counts services,
            Counts backends,
            Optional<Counts> peers,
            @JsonProperty("isolation") Optional<SuspectedPartition> isolation,
            List<DrainsJson.Drain> drains,
            Optional<DnsJson.Summary> dns,
            Optional<String> discovery,
            List<ServiceJson.Backend> unhealthy,
            OverviewJson overview,
            Optional<List<String>> unverified) {}

    /**
     * The registry in force, and how it got to this node.
     *
     * @param version the hash of its content, equal on every node that has the same files
     * @param error why it differs from the files
     * @param method how the files are distributed
     * @param commit the newest fetched commit; only with git, like branch, fetchedAt and remoteError
     * @param remoteError why the last fetch failed
     * @param conflicts Syncthing's conflict copies
     */
    public record RegistryStatus(
            String version,
            Instant loaded,
            boolean lastGood,
            Optional<String> error,
            String method,
            Optional<String> branch,
            Optional<String> commit,
            Optional<Instant> fetchedAt,
            Optional<String> remoteError,
            List<String> conflicts) {}

    /**
     * The state of the local HAProxy.
     *
     * @param configured whether Outrider drives an HAProxy at all
     * @param steered the backend of each service that Outrider manages in a hand-written haproxy.cfg; empty if there is
     *     none
     * @param followed the socket of the HAProxy whose backends become services; empty if none is followed
     * @param observed true if Outrider changes nothing in HAProxy; empty otherwise
     */
    public record HaproxyStatus(
            boolean configured,
            boolean up,
            Optional<Long> pid,
            Optional<String> version,
            Optional<Map<String, String>> steered,
            Optional<String> followed,
            Optional<Boolean> observed) {}

    /**
     * The state of a file that Outrider renders for a proxy.
     *
     * @param output its path
     * @param template what it is rendered from
     * @param state {@code live}, {@code checking}, {@code pending}, {@code held}, {@code rejected} or {@code failed}
     * @param since when it came into that state
     * @param reason why, when it is not live
     */
    public record Output(String output, String template, String state, Instant since, Optional<String> reason) {
        private static boolean isLive(Output output) {
            return output.state().equals("live");
        }
    }

    /**
     * The result of a reload.
     *
     * @param status {@code ok} if everything is live; {@code degraded} if the registry or an output does not match the
     *     files
     */
    public record Reloaded(String status, RegistryStatus registry, List<Output> outputs) {}

    /**
     * The part of the {@link Status} that costs the same with any number of services.
     *
     * @param haproxy without {@code steered}
     */
    public record NodeStatus(
            RegistryStatus registry,
            HaproxyStatus haproxy,
            @JsonProperty("isolation") Optional<SuspectedPartition> isolation) {}

    public record Counts(int total, int healthy) {}

    /**
     * An error as RFC 9457 defines it. It is declared here for the native build, which cannot find it in any method's
     * return type.
     */
    public record Problem(
            String type,
            String title,
            int status,
            String detail,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> consents) {}

    public Status status() {
        List<ServiceJson.Service> services = serviceJson.services(ListedBackends.NOTABLE);

        Overview overview = overviewStage.judge().overview();
        return new Status(
                overview.isOk() ? "ok" : "degraded",
                configuration.settings().node().value(),
                Version.number(),
                start.at(),
                registry(),
                haproxy(),
                outputs(),
                count(services, service -> !service.serving().isEmpty()),
                new Counts(
                        services.stream().mapToInt(ServiceJson.Service::total).sum(),
                        services.stream().mapToInt(ServiceJson.Service::healthy).sum()),
                first(StatusDetails::peers),
                healthTracker.isolation(),
                drainsJson.withoutSessions(),
                first(StatusDetails::dns),
                first(StatusDetails::discoveryFault),
                services.stream()
                        .flatMap(service -> service.backends().stream())
                        .filter(backend -> !backend.up() && !isAbsent(backend))
                        .toList(),
                OverviewJson.of(overview),
                Optional.of(overview.unverified()).filter(names -> !names.isEmpty()));
    }

    /** Returns whether the backend's node has no container for it now, which is not a fault. */
    public static boolean isAbsent(ServiceJson.Backend backend) {
        return backend.status().equals(BackendVerdict.Status.ABSENT.word());
    }

    public static <T> Counts count(Collection<T> all, Predicate<T> healthy) {
        return new Counts(all.size(), (int) all.stream().filter(healthy).count());
    }

    /** Returns whether the registry and all outputs match the configuration files. */
    private boolean isSettled() {
        return reloader.error().isEmpty()
                && registrySource.status().remoteError().isEmpty()
                && outputs().stream().allMatch(Output::isLive);
    }

    public RegistryStatus registry() {
        RegistrySyncStatus came = registrySource.status();
        return new RegistryStatus(
                configuration.services().files(),
                reloader.running().at(),
                reloader.error().isPresent(),
                reloader.error(),
                came.method().key(),
                came.branch(),
                came.commit(),
                came.fetchedAt(),
                came.remoteError(),
                came.conflicts());
    }

    public Reloaded reloaded() {
        return new Reloaded(isSettled() ? "ok" : "degraded", registry(), outputs());
    }

    public NodeStatus node() {
        return new NodeStatus(registry(), haproxy(Optional.empty()), healthTracker.isolation());
    }

    HaproxyStatus haproxy() {
        return haproxy(
                localHaproxy.stage().map(stage -> stage.managed().backends()).filter(managed -> !managed.isEmpty()));
    }

    private HaproxyStatus haproxy(Optional<Map<String, String>> steered) {
        Optional<ActualState> actual = localHaproxy.actual();
        NodeSettings.Haproxy settings = configuration.settings().haproxy();
        return new HaproxyStatus(
                settings.socket().isPresent(),
                actual.isPresent(),
                actual.map(running -> running.worker().pid()),
                actual.map(running -> running.worker().version()),
                steered,
                settings.socket().filter(_ -> settings.followed()),
                settings.observed() ? Optional.of(true) : Optional.empty());
    }

    /** Returns the state of each file that is rendered for a proxy. */
    public List<Output> outputs() {
        return details.stream().flatMap(feature -> feature.outputs().stream()).toList();
    }

    /** Returns true if the fleet has removed this node. */
    public boolean isRemoved() {
        return details.stream().anyMatch(StatusDetails::isRemoved);
    }

    private <T> Optional<T> first(Function<StatusDetails, Optional<T>> part) {
        return details.stream().flatMap(feature -> part.apply(feature).stream()).findFirst();
    }
}
