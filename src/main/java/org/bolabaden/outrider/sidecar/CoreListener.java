package org.bolabaden.outrider.sidecar;

import java.util.Optional;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.health.probe.ProbeResult;
import org.bolabaden.outrider.health.verdicts.BackendVerdictChange;
import org.bolabaden.outrider.plan.PlanToApply;

/** A {@link Feature} that hears of the core's decisions, on the thread that makes them. None comes before the start. */
public interface CoreListener {
    /** A backend's verdict has changed. Must not block. */
    default void onVerdict(BackendVerdictChange change, Optional<ProbeResult> lastCheck) {}

    /** A plan is about to go to the appliers. Must not block. */
    default void onPlan(PlanToApply update) {}

    /** HAProxy was read back, and has the plan with this number. Must not block. */
    default void onApplied(long plan) {}

    /** All stages have got a new configuration. */
    default void onConfigured() {}

    /** The services or their routing may have changed, and a plan is asked for. */
    default void onRouted() {}

    /** A watched file has changed, and the user's files are about to be read again. */
    default void onFilesChanged() {}

    /** The user's files were read again, and have changed. */
    default void onReloaded(Configuration running) {}
}
