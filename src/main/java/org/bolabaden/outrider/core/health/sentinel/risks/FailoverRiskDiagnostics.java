package org.bolabaden.outrider.core.health.sentinel.risks;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.support.events.Cause;

/** Makes a cause of each {@link FailoverRisk} that lasts. One thread may check; any thread may read the causes. */
public final class FailoverRiskDiagnostics {
    private Map<String, Instant> since = Map.of();
    private volatile List<Cause> causes = List.of();

    public void check(List<FailoverReadiness> services, Instant now) {
        Map<String, Instant> present = new HashMap<>();
        List<Cause> lasting = new ArrayList<>();
        for (FailoverReadiness readiness : services) {
            for (FailoverRisk risk : readiness.risks()) {
                Cause cause = risk.cause(readiness.tracked().service(), now);
                Instant first = Collections.min(List.of(since.getOrDefault(cause.key(), now), now));
                if (present.putIfAbsent(cause.key(), first) == null
                        && (isReported(cause) || !first.plus(risk.timeout()).isAfter(now))) {
                    lasting.add(cause.began(first));
                }
            }
        }
        since = present;
        causes = List.copyOf(lasting);
    }

    /** A reported fault stays reported when it takes a form that has a longer timeout. */
    private boolean isReported(Cause cause) {
        return causes.stream().anyMatch(known -> known.key().equals(cause.key()));
    }

    /** Returns true if the last check found no risk, however new. */
    public boolean isEmpty() {
        return since.isEmpty();
    }

    public List<Cause> causes() {
        return causes;
    }
}
