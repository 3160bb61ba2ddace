package org.bolabaden.outrider.api;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.discovery.NodeHop;
import org.bolabaden.outrider.distribution.DistributionStatus;
import org.bolabaden.outrider.dns.DnsStatus;
import org.bolabaden.outrider.haproxy.ActualState;
import org.bolabaden.outrider.health.Isolation;
import org.bolabaden.outrider.health.Verdict;
import org.bolabaden.outrider.observe.Version;
import org.bolabaden.outrider.overview.Condition;
import org.bolabaden.outrider.peers.Peer;
import org.bolabaden.outrider.render.OutputStatus;
import org.bolabaden.outrider.stages.Stages;

/** The status as JSON: public surface, changed on purpose only. */
@RegisterForReflection
public final class StatusJson {
    private StatusJson() {}

    /**
     * This sidecar at a glance.
     *
     * @param status {@code ok}, or {@code degraded}: a proxy does not answer, files are broken, an
     *     output is not live, a service has no backend, fails its visitors or is in panic, the node seems cut off, its public records are not as
     *     they should be
     * @param peers the sidecars of the other nodes, and how many answer; absent: there is none
     * @param isolation why the node seems cut off from all others; absent: it does not
     * @param dns how this node's public records stand; absent: it keeps none
     * @param discovery why this node's Traefik cannot be asked what labels give it; absent: it can, or need not
     * @param drains what is drained, without the sessions that are left: {@code /api/v1/drains} has them
     * @param overview the verdict on top and its causes, those on other nodes too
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
            Optional<Isolation> isolation,
            List<DrainsJson.Drain> drains,
            Optional<DnsJson.Summary> dns,
            Optional<String> discovery,
            List<ServiceJson.Backend> unhealthy,
            Optional<OverviewJson> overview) {}

    /**
     * The registry that runs, and how it came here.
     *
     * @param version of its content: equal on every node that has the same files
     * @param error why it is not what the files say
     * @param method who brings the files
     * @param commit the newest that is here; with git alone, as branch, fetchedAt and remoteError
     * @param remoteError why no newer one can be had
     * @param conflicts what Syncthing set aside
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
     * The HAProxy beside us.
     *
     * @param configured whether there is one to drive
     */
    public record HaproxyStatus(boolean configured, boolean up, Optional<Long> pid, Optional<String> version) {}

    /**
     * A rendered file.
     *
     * @param output its path
     * @param template what it is rendered from
     * @param state {@code live}, {@code checking}, {@code pending}, {@code held}, {@code rejected} or {@code failed}
     * @param since when it came into that state
     * @param reason why, when it is not live
     */
    public record Output(String output, String template, String state, Instant since, Optional<String> reason) {}

    /**
     * What a reload came to.
     *
     * @param status {@code ok}: everything is live; {@code degraded}: the registry or an output is not as the files want it
     */
    public record Reloaded(String status, RegistryStatus registry, List<Output> outputs) {}

    public record Counts(int total, int healthy) {}

    /** RFC 9457. Named for the native build, which cannot see it in any method's return type. */
    public record Problem(String type, String title, int status, String detail) {}

    static Status status(Stages stages) {
        List<ServiceJson.Service> services = ServiceJson.services(stages);
        List<ServiceJson.Backend> backends = services.stream()
                .flatMap(service -> service.backends().stream())
                .toList();
        Collection<Peer> peers = stages.peers().fleet().members();
        HaproxyStatus haproxy = haproxy(stages);
        boolean outage =
                stages.noted().causes(Instant.now()).stream().anyMatch(cause -> cause.condition() == Condition.DOWN);
        boolean ok = !outage
                && services.stream()
                        .filter(service -> service.backends().isEmpty()
                                || !service.backends().stream().allMatch(StatusJson::isAbsent))
                        .allMatch(service ->
                                !service.serving().isEmpty() && service.panic().isEmpty())
                && (!haproxy.configured() || haproxy.up())
                && stages.traefik().silence().isEmpty()
                && isSettled(stages)
                && stages.health().isolation().isEmpty()
                && stages.discovery().status().fault().isEmpty()
                && stages.discovery().status().hops().stream().noneMatch(NodeHop::broken)
                && stages.records().status().flatMap(DnsStatus::complaint).isEmpty();
        return new Status(
                ok ? "ok" : "degraded",
                stages.settings().node().value(),
                Version.number(),
                stages.started(),
                registry(stages),
                haproxy,
                outputs(stages.outputs().statuses()),
                count(services, service -> !service.serving().isEmpty()),
                count(backends, ServiceJson.Backend::up),
                peers.isEmpty() ? Optional.empty() : Optional.of(count(peers, Peer::up)),
                stages.health().isolation(),
                DrainsJson.withoutSessions(stages),
                stages.records().status().map(DnsJson::summary),
                stages.discovery().status().fault(),
                backends.stream()
                        .filter(backend -> !backend.up() && !isAbsent(backend))
                        .toList(),
                Optional.of(OverviewJson.of(stages.overview())));
    }

    /** Whether its node has no container of it now, which is nothing to worry about. */
    public static boolean isAbsent(ServiceJson.Backend backend) {
        return backend.status().equals(Verdict.Status.ABSENT.word());
    }

    private static <T> Counts count(Collection<T> all, Predicate<T> healthy) {
        return new Counts(all.size(), (int) all.stream().filter(healthy).count());
    }

    /** Whether everything that the files want is in force. */
    private static boolean isSettled(Stages stages) {
        return stages.registry().error().isEmpty()
                && stages.distribution().status().remoteError().isEmpty()
                && stages.outputs().statuses().stream().allMatch(output -> output.state() == OutputStatus.State.LIVE);
    }

    static RegistryStatus registry(Stages stages) {
        DistributionStatus came = stages.distribution().status();
        return new RegistryStatus(
                stages.services().files(),
                stages.registry().running().at(),
                stages.registry().error().isPresent(),
                stages.registry().error(),
                came.method().key(),
                came.branch(),
                came.commit(),
                came.fetchedAt(),
                came.remoteError(),
                came.conflicts());
    }

    /** How rendered files stand. */
    public static List<Output> outputs(List<OutputStatus> outputs) {
        return outputs.stream()
                .map(output -> new Output(
                        output.template().output().toString(),
                        output.template().input(),
                        output.state().word(),
                        output.since(),
                        output.reason()))
                .toList();
    }

    static Reloaded reloaded(Stages stages) {
        return new Reloaded(
                isSettled(stages) ? "ok" : "degraded",
                registry(stages),
                outputs(stages.outputs().statuses()));
    }

    static HaproxyStatus haproxy(Stages stages) {
        Optional<ActualState> actual = stages.actual();
        return new HaproxyStatus(
                stages.settings().haproxy().socket().isPresent(),
                actual.isPresent(),
                actual.map(running -> running.worker().pid()),
                actual.map(running -> running.worker().version()));
    }
}
