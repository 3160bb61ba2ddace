package org.bolabaden.outrider.core.config.load.services;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.NodeLookup;
import org.bolabaden.outrider.core.config.OneBackendRule;
import org.bolabaden.outrider.core.config.PrimaryDetectionMethod;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.load.services.RedisPrimarySchema.Choice;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.ValueWithPosition;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;
import org.bolabaden.outrider.support.secret.LoginCredentials;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;

/**
 * Resolves the keys about a service's primary, once its backends and checks are known.
 *
 * @param lookup resolves hosts to the addresses of nodes
 * @param errors collects what is wrong in the files
 */
record PrimaryDetectionSettingsParser(NodeLookup lookup, ErrorCollector errors) {
    /** Returns how the service's primary is determined, or empty if it has no primary. */
    Optional<PrimaryDetectionMethod> method(
            DecodedValuesByKey written, HealthCheckDefinition check, List<Backend> backends) {
        Optional<PrimaryDetectionMethod> sentinels = written.get(RedisPrimarySchema.SENTINEL)
                .map(sentinel ->
                        new PrimaryDetectionMethod.Sentinels(SentinelSchema.resolve(sentinel, lookup, errors)));
        return sentinels.or(() -> written.located(RedisPrimarySchema.PRIMARY)
                .flatMap(choice ->
                        choice.value().equals(Choice.ROLE) ? Optional.of(byRole(check)) : named(choice, backends)));
    }

    /** Returns the service with the primary that {@link OneBackendRule} gives it, if that applies. */
    static Service withDefault(Service service) {
        return OneBackendRule.firstOf(service)
                .map(first -> service.withPrimary(Optional.of(new PrimaryDetectionMethod.FirstListed(
                        first.id(), asking(service, first), redis(first.check()).isPresent()))))
                .orElse(service);
    }

    private static Optional<PrimaryDetectionMethod.ByRole> asking(Service service, Backend first) {
        HealthCheckDefinition check = first.check();
        if (redis(check).isPresent()) {
            return Optional.of(byRole(check));
        }
        boolean atItsPort = !check.common().elsewhere();
        boolean otherProtocol = first.protocol().proxyProtocol() > 0
                || !service.hosts().isEmpty()
                || (atItsPort && Set.of("http", "grpc", "dns").contains(check.type()));
        return otherProtocol
                ? Optional.empty()
                : Optional.of(new PrimaryDetectionMethod.ByRole(
                        Optional.empty(), check.tls().filter(_ -> atItsPort).orElse(HealthCheckTlsSettings.OFF)));
    }

    private static PrimaryDetectionMethod.ByRole byRole(HealthCheckDefinition check) {
        Optional<HealthCheckDefinition.Redis> redisCheck = redis(check);
        return new PrimaryDetectionMethod.ByRole(
                redisCheck.flatMap(HealthCheckDefinition.Redis::login),
                redisCheck.flatMap(HealthCheckDefinition.Redis::tls).orElse(HealthCheckTlsSettings.OFF));
    }

    private Optional<PrimaryDetectionMethod> named(ValueWithPosition<Choice> choice, List<Backend> backends) {
        List<BackendId> meant = backends.stream()
                .map(Backend::id)
                .filter(backend -> choice.value().names(backend.endpoint()))
                .toList();
        if (meant.size() != 1 && !backends.isEmpty()) {
            String all = backends.stream()
                    .map(backend ->
                            ConfigExcerptRedactor.part(backend.id().endpoint().toString()))
                    .collect(Collectors.joining(", "));
            errors.add(
                    choice,
                    ConfigExcerptRedactor.name(choice.value().toString()) + " is "
                            + (meant.isEmpty() ? "none" : "more than one")
                            + " of its backends, expected role or one of " + all);
        }
        return meant.size() == 1 ? Optional.of(new PrimaryDetectionMethod.Named(meant.getFirst())) : Optional.empty();
    }

    /** Builds the read pool from another service's replicas. Returns empty if that service has an error. */
    Optional<Service> readPool(DecodedServiceEntry written, Optional<Service> primary) {
        return primary.filter(parent ->
                        parent.primary().isPresent() && !parent.backends().isEmpty())
                .map(parent -> readPool(written, parent));
    }

    private static Service readPool(DecodedServiceEntry written, Service parent) {
        ServiceName name = written.name().value();
        HealthCheckDefinition check = replicaCheck(written, parent);
        return new Service(
                name,
                parent.section(),
                List.of(),
                written.boundPort(),
                parent.balance(),
                Optional.empty(),
                Optional.empty(),
                parent.dependsOn(),
                parent.maintenance(),
                parent.backends().stream()
                        .map(backend -> backend.of(name, check))
                        .toList(),
                Optional.of(parent.name()),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                parent.site().withPublicPort(false));
    }

    private static HealthCheckDefinition replicaCheck(DecodedServiceEntry written, Service parent) {
        HealthCheckDefinition own = parent.backends().getFirst().check();
        Optional<HealthCheckDefinition.Redis> redisCheck = redis(own);
        Optional<LoginCredentials> login = redisCheck.flatMap(HealthCheckDefinition.Redis::login);
        Optional<HealthCheckTlsSettings> tls = redisCheck.flatMap(HealthCheckDefinition.Redis::tls);
        if (parent.sentinel().isPresent()) {
            login = parent.sentinel().get().redis();
            tls = Optional.of(parent.sentinel().get().redisTls()).filter(HealthCheckTlsSettings::enabled);
        }
        return new HealthCheckDefinition.Redis(
                redisCheck
                        .map(HealthCheckDefinition.Redis::common)
                        .orElse(new HealthCheckDefinition.Common(own.schedule())),
                Optional.of(HealthCheckDefinition.Redis.Role.READ_POOL),
                written.readsOf().flatMap(DecodedServiceEntry.ReadsOf::maxLag),
                login,
                tls);
    }

    /**
     * Returns the Redis check, which has the login and TLS settings: the check itself, or its first part of type redis.
     */
    private static Optional<HealthCheckDefinition.Redis> redis(HealthCheckDefinition check) {
        Stream<HealthCheckDefinition> parts =
                check instanceof HealthCheckDefinition.Several several ? several.parts().stream() : Stream.of(check);
        return parts.filter(HealthCheckDefinition.Redis.class::isInstance)
                .map(HealthCheckDefinition.Redis.class::cast)
                .findFirst();
    }
}
