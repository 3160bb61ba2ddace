package org.bolabaden.outrider.sidecar;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.Stage;
import org.bolabaden.outrider.report.stages.Findings;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;
import org.bolabaden.outrider.support.observe.ReportSection;
import org.bolabaden.outrider.support.observe.ScrapedSeries;

/**
 * A part of the sidecar that plugs into the core. Its class is a bean, and {@code features.FeatureList} names it. It makes
 * its stages by producer methods, and has injected what it reads of the core or of other features.
 *
 * <p>A feature that has to hear of the core's decisions is also a {@link CoreListener}.
 */
public interface Feature extends Findings.Finder {
    /** A feature that follows the event log. It is made before all stages, and stops after them, so it misses no event. */
    interface Witness extends Feature {}

    /** Returns its stages, in the order in which they start. */
    default List<Stage> stages() {
        return List.of();
    }

    /** Returns its say in the health checks; empty if it has none under this configuration. Calls never overlap. */
    default Optional<CheckFilter> checkFilter(Configuration running) {
        return Optional.empty();
    }

    /** Registers its metrics. */
    default void register(DynamicLabelMeters meters, ScrapedSeries series) {}

    /** Adds its causes, and what else it knows, to the node's overview. */
    @Override
    default void addTo(Findings findings) {}

    /** Returns its section of the report that this node gives its peers. */
    default Optional<ReportSection> reportSection() {
        return Optional.empty();
    }
}
