package org.bolabaden.outrider.core.sidecar;

import java.util.List;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.report.stages.Findings;
import org.bolabaden.outrider.support.observe.DynamicLabelMeters;
import org.bolabaden.outrider.support.observe.ScrapedSeries;

/**
 * A part of the sidecar that plugs into the core. Its class is a bean, and {@code features.FeatureList} names it.
 *
 * <p>The core guarantees that all stages are made before any starts, so a stage subscribes to the values that it reads
 * when it is made, and misses no change. Stages start in order, get each configuration one at a time, and stop in
 * reverse. A bug in a stage's thread is logged and stops no other. Causes and metrics are read from any thread.
 */
public interface Feature extends Findings.Finder {
    /** A feature that follows the event log. It is made before all stages, and stops after them, so it misses no event. */
    interface Witness extends Feature {}

    /** Returns its stages, in the order in which they start. */
    List<Stage> stages();

    /** Registers its metrics. */
    default void register(DynamicLabelMeters meters, ScrapedSeries series) {}

    /** Adds its causes, and what else it knows, to the node's overview. */
    @Override
    default void addTo(Findings findings) {}
}
