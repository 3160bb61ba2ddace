package org.bolabaden.outrider.core.plan;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;

/**
 * What the {@link ServerStateRule}s must know of a whole pool. Pure.
 *
 * @param heldServe whether flapping and ejected backends serve, because no backend is up
 * @param localServes whether a local backend serves alone. One whose health check has not passed yet takes no other
 *     backend's share
 * @param peerServes whether a backend on another node can serve
 * @param activeServes whether a backend can serve that is no {@code backup} in haproxy.cfg
 * @param shared why no local backend is preferred; empty if one would be
 * @param panic why backends that are down serve too; empty if they do not
 */
record PoolAvailability(
        Service service,
        PlanInput input,
        DrainedBackends drains,
        boolean heldServe,
        boolean localServes,
        boolean peerServes,
        boolean activeServes,
        Optional<String> shared,
        Optional<String> panic) {

    static PoolAvailability of(Service service, PlanInput input) {
        DrainedBackends.Requests requests = DrainedBackends.Requests.of(service, input);
        boolean heldServe = service.backends().stream()
                .noneMatch(backend -> input.status(service, backend) == Status.UP
                        && backend.weight().value() > 0
                        && !requests.forced(backend));
        Predicate<Backend> able = backend -> isAble(input.status(service, backend), heldServe);
        DrainedBackends drains =
                requests.granted(service, able.and(backend -> backend.weight().value() > 0));
        List<Backend> expected =
                service.backends().stream().filter(one -> !drains.isAway(one)).toList();
        List<Backend> serving = expected.stream().filter(able).toList();
        Optional<String> shared = shared(service, input);
        return new PoolAvailability(
                service,
                input,
                drains,
                heldServe,
                shared.isEmpty()
                        && serving.stream().anyMatch(one -> one.local() && !input.is(one, BackendVerdict::adopted)),
                !serving.stream().allMatch(Backend::local),
                !serving.stream().allMatch(Backend::isBackup),
                shared,
                panic(service, input, expected));
    }

    private static boolean isAble(Status status, boolean heldServe) {
        return status == Status.UP || (status == Status.HELD && heldServe);
    }

    private static Optional<String> shared(Service service, PlanInput input) {
        if (!service.hasLocal()
                || service.copyPolicy().takesTurns()
                || service.primary().isPresent()) {
            return Optional.empty();
        }
        return input.rules().localFirst() || service.route().isPresent()
                ? input.shares(service).localShares().map(why -> "the local backend could not keep up: " + why)
                : Optional.of("local_first is off");
    }

    /** A service's replicas never panic, since their primary always counts as down among them. */
    private static Optional<String> panic(Service service, PlanInput input, List<Backend> expected) {
        return input.rules()
                .panic()
                .filter(_ -> service.readsOf().isEmpty() && service.primary().isEmpty())
                .flatMap(threshold -> new PanicThreshold(threshold)
                        .over(
                                expected.stream()
                                        .map(one -> input.status(service, one))
                                        .toList(),
                                input.before().panic().contains(service.name())));
    }

    List<ServerStateRuleInput> candidates() {
        return service.backends().stream()
                .map(backend -> new ServerStateRuleInput(this, backend, input.status(service, backend)))
                .toList();
    }

    boolean spillsOver() {
        return shared.isPresent() && input.shares(service).localShares().isPresent();
    }

    boolean anyIsAble() {
        return service.backends().stream().anyMatch(backend -> isAble(input.status(service, backend), heldServe));
    }
}
