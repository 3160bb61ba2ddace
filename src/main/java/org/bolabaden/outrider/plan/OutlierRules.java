package org.bolabaden.outrider.plan;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.config.registry.values.ServiceName;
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

    /** Changes the backend's verdict from up to held if it was taken out for failing visitors' requests. */
    BackendSnapshot judged(BackendId backend, BackendSnapshot checked) {
        String why = outliers.ejected().get(backend);
        BackendVerdict verdict = checked.verdict();
        if (why == null || !verdict.up()) {
            return checked;
        }
        return new BackendSnapshot(
                new BackendVerdict(BackendVerdict.Status.HELD, verdict.since(), why, verdict.address()),
                checked.recovered(),
                checked.answer());
    }

    /** Returns the plan with marks on the servers of the pools that the proxies must count or spread in another way. */
    Plan applied(Plan plan) {
        Plan counted = marked(plan, outliers.countedApart(), Caveat.COUNTED_APART);
        Plan spread = marked(counted, outliers.byLoad(), Caveat.BY_LOAD);
        return marked(spread, outliers.sharedLately(), Caveat.SHARED_LATELY);
    }

    private static Plan marked(Plan plan, Set<ServiceName> names, Caveat caveat) {
        if (names.isEmpty()) {
            return plan;
        }
        Map<ServiceName, ServicePlan> services = new LinkedHashMap<>(plan.services());
        names.forEach(name -> services.computeIfPresent(
                name,
                (_, service) -> service.with(service.servers().stream()
                        .map(server -> server.with(caveat))
                        .toList())));
        return plan.with(services);
    }
}
