package org.bolabaden.outrider.core.health.verdicts;

import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.health.probe.FailureReason;

/**
 * The evidence for a verdict, as it stood when the verdict was made.
 *
 * @param checks how many checks in a row agreed; 0 if none were needed
 * @param lastFailure the reason of the last failed check; empty if none has failed
 * @param penalty the penalty for flapping
 * @param heldDownSince since when the backend is held down for flapping; empty if it is not
 */
public record Evidence(int checks, Optional<FailureReason> lastFailure, int penalty, Optional<Instant> heldDownSince) {
    /** The evidence of a verdict that needed none. */
    public static final Evidence NONE = new Evidence(0, Optional.empty(), 0, Optional.empty());
}
