package org.bolabaden.outrider.core.sidecar;

import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.health.probe.ProbeListener;
import org.bolabaden.outrider.core.health.verdicts.ReducedCheckFrequencyPolicy;

/** A feature's say in the health checks: it sees each result before the core does, and may slow a backend's checks. */
public interface CheckFilter extends ReducedCheckFrequencyPolicy {
    /** Returns false while it has no say under the configuration. Calls never overlap. */
    boolean isNeeded(Configuration running);

    /** Returns the listener that takes the results, and hands them on to the given one. */
    ProbeListener before(ProbeListener next);
}
