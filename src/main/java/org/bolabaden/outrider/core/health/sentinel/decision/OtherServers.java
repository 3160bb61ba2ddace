package org.bolabaden.outrider.core.health.sentinel.decision;

import java.util.HashMap;
import java.util.Map;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.support.names.Endpoint;

/** Says which servers beside the primary need a {@link Precaution}. Pure. */
final class OtherServers {

    private OtherServers() {}

    static Map<BackendId, Precaution> precautions(FailoverInput input, Map<Endpoint, BackendId> listed) {
        Map<BackendId, Precaution> all = new HashMap<>();
        boolean primaryAnswers =
                input.lastDecision().primary().filter(input::saysMaster).isPresent();
        listed.forEach((server, backend) -> {
            if (input.lastDecision().is(server)) {
                return;
            }
            boolean former = input.lastDecision().stale().containsKey(server);
            if (!primaryAnswers && mayHaveTakenOver(input, server, former)) {
                all.put(backend, Precaution.UNJUDGED);
            } else if (input.saysMaster(server) || (former && !input.hasRole(server))) {
                all.put(backend, Precaution.RIVAL);
            }
        });
        return Map.copyOf(all);
    }

    /** A former primary lacks later writes, so it takes the Sentinels' word to give it the benefit of the doubt. */
    private static boolean mayHaveTakenOver(FailoverInput input, Endpoint server, boolean former) {
        if (!input.quorate()) {
            return !former;
        }
        return !input.hasRole(server)
                && input.named()
                        .filter(named -> named.address().equals(server)
                                && !input.lastDecision().epoch().after(named.epoch()))
                        .isPresent();
    }
}
