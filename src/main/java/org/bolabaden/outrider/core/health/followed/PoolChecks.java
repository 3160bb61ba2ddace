package org.bolabaden.outrider.core.health.followed;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.values.BackendId;

/**
 * What the checks of a pool's other servers say, when one server has failed its own. Pure.
 *
 * @param unasked those that have had no check since that server began to fail
 */
record PoolChecks(int failing, int passing, List<BackendId> unasked) {
    static PoolChecks of(Map<BackendId, EarlyMarkDownPolicy> others, Instant since) {
        List<BackendId> unasked = new ArrayList<>();
        int failing = 0;
        for (Map.Entry<BackendId, EarlyMarkDownPolicy> other : others.entrySet()) {
            if (other.getValue().fails()) {
                failing++;
            } else if (!other.getValue().hasPassedSince(since)) {
                unasked.add(other.getKey());
            }
        }
        return new PoolChecks(failing, others.size() - failing - unasked.size(), unasked);
    }

    /** Returns true if most of them fail too, so that the fault lies in something that they share. */
    boolean shareTheFault() {
        return failing > passing + unasked.size();
    }

    /** Returns true if their next checks will tell whether they share the fault. */
    boolean areUndecided() {
        return !shareTheFault() && failing + unasked.size() > passing;
    }
}
