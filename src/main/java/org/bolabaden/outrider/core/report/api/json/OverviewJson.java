package org.bolabaden.outrider.core.report.api.json;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import org.bolabaden.outrider.core.report.history.Incident;
import org.bolabaden.outrider.core.report.history.Uptime;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.observe.Traffic;

/**
 * The overview and its causes, as JSON. This is public API: change it only on purpose.
 *
 * @param causes the worst first
 * @param more how many causes are left out
 */
@RegisterForReflection(
        targets = {
            OverviewJson.class,
            Cause.class,
            Cause.About.class,
            CauseKind.class,
            Condition.class,
            Incident.class,
            Uptime.class,
            Traffic.class
        })
public record OverviewJson(Condition condition, String headline, List<Cause> causes, int more) {
    private static final int MAX_CAUSES = 50;

    public static OverviewJson of(Overview overview) {
        List<Cause> shown = overview.causes().stream().limit(MAX_CAUSES).toList();
        return new OverviewJson(
                overview.condition(),
                overview.headline(),
                shown,
                overview.causes().size() - shown.size());
    }

    /** Returns this overview with only the causes that take the given service down. */
    public OverviewJson takingDown(String service) {
        return new OverviewJson(
                condition,
                headline,
                causes.stream().filter(cause -> cause.down().contains(service)).toList(),
                0);
    }
}
