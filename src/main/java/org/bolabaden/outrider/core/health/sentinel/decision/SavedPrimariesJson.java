package org.bolabaden.outrider.core.health.sentinel.decision;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * The format of {@code primaries.json}. An invalid value gives an {@link IllegalArgumentException} when it is
 * converted.
 */
@RegisterForReflection(ignoreNested = false)
record SavedPrimariesJson(@JsonSetter(nulls = Nulls.FAIL) Map<String, OfService> services) implements JsonRecord {
    static SavedPrimariesJson of(Map<ServiceName, SavedPrimary> primaries) {
        Map<String, OfService> services = new LinkedHashMap<>();
        new TreeMap<>(primaries).forEach((name, saved) -> services.put(name.value(), OfService.of(saved)));
        return new SavedPrimariesJson(services);
    }

    Map<ServiceName, SavedPrimary> toPrimaries() {
        return services.entrySet().stream()
                .map(entry -> entry.getValue().toPrimary(new ServiceName(entry.getKey())))
                .collect(Collectors.toMap(SavedPrimary::service, saved -> saved));
    }

    record OfService(
            String source,
            Optional<Server> primary,
            long epoch,
            Instant since,
            boolean byVotes,
            String proof,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Stale> stale,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<PastFailover> failovers,
            Optional<Listed> listed) {
        static OfService of(SavedPrimary saved) {
            LastPrimaryDecision current = saved.lastDecision();
            return new OfService(
                    saved.source(),
                    current.primary().map(Server::of),
                    current.epoch().value(),
                    current.since(),
                    current.byVotes(),
                    current.proof(),
                    new TreeMap<>(current.stale())
                            .entrySet().stream()
                                    .map(entry -> new Stale(
                                            entry.getValue().value(),
                                            entry.getKey().host(),
                                            entry.getKey().port()))
                                    .toList(),
                    saved.failovers().stream().map(PastFailover::of).toList(),
                    saved.listed().map(Listed::of));
        }

        SavedPrimary toPrimary(ServiceName service) {
            Map<Endpoint, Epoch> former = new HashMap<>();
            stale.forEach(one -> former.put(new Endpoint(one.host(), one.port()), new Epoch(one.epoch())));
            return new SavedPrimary(
                    service,
                    source,
                    new LastPrimaryDecision(
                            primary.map(Server::toEndpoint), new Epoch(epoch), since, byVotes, proof, former),
                    failovers.stream().map(one -> one.toFailover(service)).toList(),
                    listed.map(Listed::toServers));
        }
    }

    record Server(String host, int port) {
        static Server of(Endpoint endpoint) {
            return new Server(endpoint.host(), endpoint.port());
        }

        Endpoint toEndpoint() {
            return new Endpoint(host, port);
        }
    }

    record Stale(long epoch, String host, int port) {}

    record Listed(Server first, List<Other> others, boolean pooled) {
        static Listed of(ListedServers known) {
            return new Listed(
                    Server.of(known.first()),
                    new TreeMap<>(known.others())
                            .entrySet().stream()
                                    .map(other -> new Other(
                                            Server.of(other.getKey()),
                                            other.getValue().word()))
                                    .toList(),
                    known.pooled());
        }

        ListedServers toServers() {
            return new ListedServers(
                    first.toEndpoint(),
                    others.stream()
                            .collect(Collectors.toMap(
                                    other -> other.server().toEndpoint(), Other::toRelation, (one, _) -> one)),
                    pooled);
        }
    }

    record Other(Server server, String relation) {
        ListedServers.Relation toRelation() {
            return LowerCaseEnum.of(ListedServers.Relation.values(), relation).orElse(ListedServers.Relation.RIVAL);
        }
    }

    record PastFailover(
            Optional<Server> from,
            Optional<Server> to,
            Optional<Long> epoch,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<PastStep> steps) {
        static PastFailover of(Failover failover) {
            return new PastFailover(
                    failover.from().map(Server::of),
                    failover.to().map(Server::of),
                    failover.epoch().map(Epoch::value),
                    failover.steps().stream()
                            .map(step -> new PastStep(step.kind().word(), step.at(), step.detail()))
                            .toList());
        }

        Failover toFailover(ServiceName service) {
            return new Failover(
                    service,
                    from.map(Server::toEndpoint),
                    to.map(Server::toEndpoint),
                    epoch.map(Epoch::new),
                    steps.stream().map(PastStep::toStep).toList());
        }
    }

    record PastStep(String step, Instant at, String detail) {
        Failover.Step toStep() {
            Failover.Kind kind = LowerCaseEnum.of(Failover.Kind.values(), step)
                    .orElseThrow(() -> new IllegalArgumentException("unknown failover step: '" + step + "'"));
            return new Failover.Step(kind, at, detail);
        }
    }
}
