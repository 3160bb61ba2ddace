package org.bolabaden.outrider.core.config;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.core.config.values.BackendId;

/**
 * A listed tcp service with several backends uses one of them, since each may have data of its own. The user says
 * otherwise with {@code balance}, {@code primary}, {@code sentinel} or a health check that chooses by role. Pure.
 */
public final class OneBackendRule {
    /** The line that gives sessions to all backends. */
    public static final String POOL_LINE = "balance: roundrobin";

    private OneBackendRule() {}

    /** Returns the line that makes one of a service's backends its primary. */
    public static String primaryLine(BackendId backend, Collection<BackendId> all) {
        String host = backend.endpoint().host();
        boolean alone = all.stream()
                        .filter(other -> other.endpoint().host().equals(host))
                        .count()
                == 1;
        return "primary: " + (alone ? host : backend.endpoint().toString());
    }

    /** Without a template for tcp services, the operator's own haproxy.cfg says how the servers are used. */
    public static boolean holdsOn(NodeSettings settings) {
        return settings.templates().stream()
                .anyMatch(template -> template.isBuiltinOrCopy()
                        ? template.kind().equals("builtin:haproxy-tcp")
                        : ProxyKind.of(template) == ProxyKind.HAPROXY
                                || settings.haproxy().socket().isEmpty());
    }

    /** Returns the backend at which the choice begins; empty if the rule does not apply to the listed service. */
    public static Optional<Backend> firstOf(Service service) {
        List<Backend> weighted = service.backends().stream()
                .filter(backend -> backend.weight().value() > 0)
                .toList();
        boolean applies = service.section() == RegistrySection.TCP
                && weighted.size() > 1
                && !service.namesBalance()
                && service.primary().isEmpty()
                && service.readsOf().isEmpty()
                && !isChosenByCheck(service);
        return applies ? Optional.of(weighted.getFirst()) : Optional.empty();
    }

    /** Every Redis server without a primary of its own passes a check for the role primary, so that chooses nothing. */
    private static boolean isChosenByCheck(Service service) {
        return RoleChecks.choosesByRole(service).orElse(false)
                && !(service.backends().getFirst().check() instanceof HealthCheckDefinition.Redis redis
                        && redis.role().equals(Optional.of(HealthCheckDefinition.Redis.Role.PRIMARY)));
    }
}
