package org.bolabaden.outrider.core.plan;

import java.net.InetAddress;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.settings.LoadBalancingSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.Drain;
import org.bolabaden.outrider.core.health.drain.Drains;
import org.bolabaden.outrider.core.health.outliers.OutlierDetectionResult;
import org.bolabaden.outrider.core.health.sentinel.decision.Primary;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;
import org.bolabaden.outrider.core.health.weights.PoolWeightAdjustments;

/**
 * Everything that a plan depends on, as one value: the same input gives the same plan.
 *
 * @param rules the rules for pools beyond up and down, such as slow start and panic
 * @param health what is known of each backend; a missing backend counts as unverified
 * @param primaries the primary of each service that has one; a missing primary counts as unknown
 * @param drains the drains in force, from all nodes
 * @param outliers the ejections and weights that clients' results call for
 * @param leftToHaproxy the services whose failed servers only HAProxy's own health check takes out
 * @param before the state that the last plan left
 * @param now when the plan is made
 */
public record PlanInput(
        Registry registry,
        LoadBalancingSettings rules,
        Map<BackendId, BackendHealthForPlanning> health,
        Map<ServiceName, Primary> primaries,
        Drains drains,
        OutlierDetectionResult outliers,
        Set<ServiceName> leftToHaproxy,
        PlannerCarryOverState before,
        Instant now) {
    private static final Primary NOT_ASKED =
            new Primary.Unknown(Set.of(), "Outrider has not looked up the primary yet");

    public PlanInput {
        // Map.copyOf is avoided: numbered names have consecutive hashes, which make its linear probing slow.
        health = Collections.unmodifiableMap(new HashMap<>(health));
        primaries = Map.copyOf(primaries);
    }

    /** Returns the input of a command that plans once from verdicts alone, without an earlier plan. */
    public static PlanInput judged(
            Registry registry, LoadBalancingSettings rules, Map<BackendId, BackendVerdict> verdicts, Instant now) {
        return judged(registry, rules, verdicts, Map.of(), Drains.NONE, now);
    }

    /** Returns the input of a command that plans once from verdicts, primaries and drains, without an earlier plan. */
    public static PlanInput judged(
            Registry registry,
            LoadBalancingSettings rules,
            Map<BackendId, BackendVerdict> verdicts,
            Map<ServiceName, Primary> primaries,
            Drains drains,
            Instant now) {
        Map<BackendId, BackendHealthForPlanning> health = new HashMap<>();
        verdicts.forEach((id, verdict) -> health.put(id, BackendHealthForPlanning.of(verdict)));
        return new PlanInput(
                registry,
                rules,
                health,
                primaries,
                drains,
                OutlierDetectionResult.NONE,
                Set.of(),
                PlannerCarryOverState.NONE,
                now);
    }

    Optional<BackendHealthForPlanning> health(Backend backend) {
        return Optional.ofNullable(health.get(backend.id()));
    }

    /** Returns the backend's verdict; empty if nothing is known of it, which counts as unverified. */
    Optional<BackendVerdict> verdict(Backend backend) {
        return health(backend).map(BackendHealthForPlanning::verdict);
    }

    boolean is(Backend backend, Predicate<BackendVerdict> test) {
        return verdict(backend).filter(test).isPresent();
    }

    /** Returns the HTTP status of the backend's last health check; 0 if there was none. */
    int httpStatus(Backend backend) {
        return health(backend).map(BackendHealthForPlanning::httpStatus).orElse(0);
    }

    /** Returns why a backend that is up was ejected; empty if it was not. */
    Optional<String> ejection(Backend backend) {
        return Optional.ofNullable(outliers.ejected().get(backend.id())).filter(_ -> is(backend, BackendVerdict::up));
    }

    /** Returns the status that the rules go by. An ejected backend is held in reserve, as a flapping one is. */
    Status status(Service service, Backend backend) {
        if (isProxyItself(service, backend)) {
            return Status.DOWN;
        }
        return ejection(backend).isPresent()
                ? Status.HELD
                : verdict(backend).map(BackendVerdict::status).orElse(Status.UNVERIFIED);
    }

    /** Returns true if the backend's address is HAProxy's own bind, so that its checks have only reached HAProxy. */
    static boolean isProxyItself(Service service, Backend backend) {
        return service.section() == RegistrySection.HTTP && service.ownBinds().contains(backend.id());
    }

    /** Returns the backend's address, as far as its checks know it. */
    Optional<InetAddress> address(Backend backend) {
        return verdict(backend).flatMap(BackendVerdict::address);
    }

    /** Returns the drain that covers this backend, if there is one. */
    Optional<Drain> drain(Service service, Backend backend) {
        return drains.covering(service, backend);
    }

    Primary primary(ServiceName service) {
        return primaries.getOrDefault(service, NOT_ASKED);
    }

    boolean alive(BackendId backend) {
        BackendHealthForPlanning known = health.get(backend);
        return known != null && known.verdict().alive();
    }

    PoolWeightAdjustments shares(Service service) {
        return outliers.shares().getOrDefault(service.name(), PoolWeightAdjustments.NONE);
    }
}
