package org.bolabaden.outrider.core.health.verdicts;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.BackendId;

/**
 * The verdicts on a registry's backends, in a form whose size does not grow with the healthy ones.
 *
 * @param backends the number of all backends
 * @param notUp the status of each backend that is not up
 */
public record AllBackendsHealthSummary(int backends, Map<BackendId, BackendVerdict.Status> notUp) {

    public AllBackendsHealthSummary {
        notUp = Map.copyOf(notUp);
    }

    /** Sums up the registry's backends. A backend whose health is missing counts as unverified. */
    public static AllBackendsHealthSummary of(Registry registry, Map<BackendId, BackendHealth> health) {
        List<Backend> all = registry.backends();
        Map<BackendId, BackendVerdict.Status> notUp = new HashMap<>();
        for (Backend backend : all) {
            BackendHealth known = health.get(backend.id());
            if (known == null) {
                notUp.put(backend.id(), BackendVerdict.Status.UNVERIFIED);
            } else if (!known.verdict().up()) {
                notUp.put(backend.id(), known.verdict().status());
            }
        }
        return new AllBackendsHealthSummary(all.size(), notUp);
    }
}
