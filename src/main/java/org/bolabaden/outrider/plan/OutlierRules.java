package org.bolabaden.outrider.plan;

import java.util.LinkedHashMap;
import java.util.Map;
import org.bolabaden.outrider.config.registry.BackendId;
import org.bolabaden.outrider.config.registry.ServiceName;
import org.bolabaden.outrider.config.registry.Weight;
import org.bolabaden.outrider.health.outliers.Outliers;
import org.bolabaden.outrider.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.plan.ServerPlan.Caveat;

/**
 * Changes a plan as outlier detection asks. Pure.
 *
 * <p>An ejected backend is planned like one that is held for flapping. It therefore serves whenever no other backend is
 * up, and no mistake in the detection can take the last backend out.
 */
record OutlierRules(Outliers outliers) {
    // The weight of a backend that is suspected of failing visitors' requests, while it is compared with its twins.
    // Beside one twin of weight 100, it gets a twelfth of the requests.
    private static final int TRIAL_WEIGHT = 9;

    /** Changes the backend's verdict from up to held if it was taken out for failing visitors' requests. */
    BackendSnapshot judged(BackendId backend, BackendSnapshot checked) {
        String why = outliers.ejected().get(backend);
        BackendVerdict verdict = checked.verdict();
        if (why == null || !verdict.up()) {
            return checked;
        }
        return new BackendSnapshot(
                new BackendVerdict(BackendVerdict.Status.HELD, verdict.since(), why, verdict.address()),
                checked.latency(),
                checked.recovered(),
                checked.answer());
    }

    /**
     * Returns the plan with small weights for the suspected backends, and with a mark on the servers whose requests
     * Traefik must count separately.
     */
    Plan applied(Plan plan) {
        if (outliers.onTrial().isEmpty() && outliers.countedApart().isEmpty()) {
            return plan;
        }
        Map<ServiceName, ServicePlan> services = new LinkedHashMap<>(plan.services());
        outliers.onTrial().keySet().stream()
                .map(BackendId::service)
                .distinct()
                .forEach(name -> services.computeIfPresent(name, (_, service) -> weighed(service)));
        outliers.countedApart()
                .forEach(name -> services.computeIfPresent(
                        name,
                        (_, service) -> service.with(service.servers().stream()
                                .map(server -> server.with(Caveat.COUNTED_APART))
                                .toList())));
        return plan.with(services);
    }

    /**
     * Gives a small weight to the backends that are suspected of failing visitors' requests. All weights are scaled so
     * that the heaviest unsuspected server has 100, since the user's weights may be too small to divide.
     */
    private ServicePlan weighed(ServicePlan service) {
        int heaviest = service.servers().stream()
                .filter(server -> server.serving()
                        && !outliers.onTrial().containsKey(server.backend().id()))
                .mapToInt(server -> server.weight().value())
                .max()
                .orElse(0);
        return heaviest == 0
                ? service
                : service.with(service.servers().stream()
                        .map(server -> server.serving() ? weighed(server, heaviest) : server)
                        .toList());
    }

    private ServerPlan weighed(ServerPlan server, int heaviest) {
        int scaled = Math.max(1, server.weight().value() * Weight.DEFAULT.value() / heaviest);
        String why = outliers.onTrial().get(server.backend().id());
        return why == null
                ? server.weighing(new Weight(scaled))
                : server.weighing(new Weight(Math.min(scaled, TRIAL_WEIGHT)))
                        .because("on trial with a small share: " + why);
    }
}
