package org.bolabaden.outrider.api;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import org.bolabaden.outrider.history.Incident;
import org.bolabaden.outrider.history.Uptime;
import org.bolabaden.outrider.observe.Traffic;
import org.bolabaden.outrider.overview.Cause;
import org.bolabaden.outrider.overview.Condition;
import org.bolabaden.outrider.overview.Overview;

/**
 * The verdict on top and its causes, as JSON: public surface, changed on purpose only.
 *
 * @param causes the worst first
 * @param more how many are left out
 */
@RegisterForReflection(
        targets = {
            OverviewJson.class,
            Cause.class,
            Cause.About.class,
            Condition.class,
            Incident.class,
            Uptime.class,
            Traffic.class
        })
public record OverviewJson(Condition condition, String headline, List<Cause> causes, int more) {
    private static final int MOST = 50;

    static OverviewJson of(Overview overview) {
        List<Cause> shown = overview.causes().stream().limit(MOST).toList();
        return new OverviewJson(
                overview.condition(),
                overview.headline(),
                shown,
                overview.causes().size() - shown.size());
    }

    /** With those causes alone by which that service is down. */
    public OverviewJson takingDown(String service) {
        return new OverviewJson(
                condition,
                headline,
                causes.stream().filter(cause -> cause.down().contains(service)).toList(),
                0);
    }
}
