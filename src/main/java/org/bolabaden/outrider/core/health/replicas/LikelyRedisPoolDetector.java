package org.bolabaden.outrider.core.health.replicas;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.OneBackendRule;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Tells from the files alone which tcp services may be pools of Redis servers. Pure.
 *
 * <p>A check of type {@code redis} is certain. Without one there are two hints, the service's name and the port 6379.
 * The backends are asked only if both agree; one hint is enough for a warning of {@code lint}.
 */
public final class LikelyRedisPoolDetector {
    private static final int REDIS_PORT = 6379;
    private static final int SENTINEL_PORT = 26379;
    private static final Pattern NAME = Pattern.compile("(?<![a-z])(redis|valkey|keydb)(?![a-z])");

    private LikelyRedisPoolDetector() {}

    /** Returns a line for each pool that looks like Redis, and whose check does not say so. */
    public static List<String> warnings(Registry registry) {
        return registry.services().values().stream()
                .filter(service -> isPool(service) && (hasName(service) || hasPort(service)))
                .filter(service -> service.backends().stream()
                        .allMatch(backend -> redisCheck(backend).isEmpty()))
                .map(
                        service -> "tcp." + service.name() + ": looks like Redis, but all its backends get"
                                + " sessions, so writes fail if one is a replica; expected '"
                                + primaryLine(service.backends().getFirst(), service) + "' with your primary's name, or"
                                + " '" + sentinelLine(service)
                                + "' with all your Sentinels, three or more; if the servers are independent, set 'check: {type: redis}'")
                .toList();
    }

    /** Returns a line for each service that looks like Redis and uses one backend by default. */
    public static List<String> failoverHints(Registry registry) {
        return registry.services().values().stream()
                .filter(service -> service.firstListed()
                        .filter(listed -> listed.isRedis() || mayBeRedis(service))
                        .isPresent())
                .map(service -> "tcp." + service.name() + ": looks like Redis, and has no failover; for that, write '"
                        + sentinelLine(service) + "' with all your Sentinels, three or more")
                .toList();
    }

    /** Returns true if anything suggests that a tcp service is a Redis, be it a pool or not. */
    public static boolean mayBeRedis(Service service) {
        return service.section() == RegistrySection.TCP
                && (hasName(service) || hasPort(service) || service.namesPrimary());
    }

    private static String sentinelLine(Service service) {
        return service.backends().stream()
                .map(backend -> "\"" + new Endpoint(backend.id().endpoint().host(), SENTINEL_PORT) + "\"")
                .distinct()
                .collect(Collectors.joining(", ", "sentinel: {master: " + service.name() + ", sentinels: [", "]}"));
    }

    /**
     * Returns the backends of a pool that may be asked for their role, each with the check that asks; none of any other
     * service.
     */
    static List<Backend> askable(Service service) {
        if (!isPool(service)) {
            return List.of();
        }
        boolean evident = hasName(service) && hasPort(service);
        return serving(service)
                .flatMap(backend -> redisCheck(backend)
                        .map(own -> roleCheck(own.common(), own))
                        .or(() -> evident ? Optional.of(roleCheck(backend.check())) : Optional.empty())
                        .map(backend::with)
                        .stream())
                .toList();
    }

    private static HealthCheckDefinition roleCheck(
            HealthCheckDefinition.Common common, HealthCheckDefinition.Redis own) {
        return new HealthCheckDefinition.Redis(
                common,
                Optional.of(HealthCheckDefinition.Redis.Role.PRIMARY),
                Optional.empty(),
                own.login(),
                own.tls());
    }

    private static HealthCheckDefinition roleCheck(HealthCheckDefinition other) {
        return new HealthCheckDefinition.Redis(
                new HealthCheckDefinition.Common(other.schedule()),
                Optional.of(HealthCheckDefinition.Redis.Role.PRIMARY),
                Optional.empty(),
                Optional.empty(),
                other.common().elsewhere() ? Optional.empty() : other.tls());
    }

    static String primaryLine(Backend backend, Service service) {
        return OneBackendRule.primaryLine(
                backend.id(), service.backends().stream().map(Backend::id).toList());
    }

    /** A check that demands a role keeps the backends of the other role out. */
    private static boolean isPool(Service service) {
        return service.section() == RegistrySection.TCP
                && service.primary().isEmpty()
                && service.readsOf().isEmpty()
                && serving(service).count() > 1
                && serving(service)
                        .allMatch(backend -> redisCheck(backend)
                                .flatMap(HealthCheckDefinition.Redis::role)
                                .isEmpty());
    }

    private static Stream<Backend> serving(Service service) {
        return service.backends().stream().filter(backend -> backend.weight().value() > 0);
    }

    private static Optional<HealthCheckDefinition.Redis> redisCheck(Backend backend) {
        return (backend.check() instanceof HealthCheckDefinition.Several several
                        ? several.parts().stream()
                        : Stream.of(backend.check()))
                .flatMap(
                        check -> check instanceof HealthCheckDefinition.Redis redis ? Stream.of(redis) : Stream.empty())
                .findFirst();
    }

    private static boolean hasName(Service service) {
        return NAME.matcher(service.name().value().toLowerCase(Locale.ROOT)).find();
    }

    private static boolean hasPort(Service service) {
        return service.port().orElse(0) == REDIS_PORT
                || service.backends().stream()
                        .allMatch(backend -> backend.address().port() == REDIS_PORT);
    }
}
